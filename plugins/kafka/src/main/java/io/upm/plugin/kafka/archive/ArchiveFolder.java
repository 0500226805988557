package io.upm.plugin.kafka.archive;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.WantedEncoding;
import io.upm.records.catalog.CatalogKeys;
import io.upm.records.time.StoredTime;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.Instance;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.Encoding;
import io.upm.spi.store.EncryptionKey;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoredObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * One cluster's archive in a bucket. A cluster's id is its archive generation.
 *
 * <pre>
 * SET/TIME-UNIT/                         a backup: its manifest, index and metadata
 * SET/00000000T000000Z-logs/             the recovery window, for the host
 * SET_logs/index/CLUSTER/                the hour of a cluster's oldest rounds
 * SET_logs/CLUSTER/data/TIME-UNIT/       the records that a backup has uploaded
 * SET_logs/CLUSTER/rounds/HOUR/MS-ID/    a broker's round: its manifest, index and records
 * SET_logs/CLUSTER/heads/NAME/           each broker's last round, the last backup, and the window
 * </pre>
 *
 * @param set the folder of the set's backups
 * @param context has the store's Secret
 */
public record ArchiveFolder(
    Place set, String generation, ObjectStore store, ActionContext context) {
  /** The length of the first part of a round's name, which is its time in milliseconds. */
  private static final int TIME_DIGITS = 15;

  private static final DateTimeFormatter HOUR =
      DateTimeFormatter.ofPattern("yyyyMMddHH", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final String LAST_BACKUP = "backup";
  private static final String TARGET = "target";

  /** Returns the archive that continues a backup. */
  public static ArchiveFolder of(FoundBackup backup, ActionContext context) {
    String generation = backup.manifest().position().getOrDefault(CatalogKeys.GENERATION, "");
    if (!generation.matches("[-\\w]+")) {
      throw backup.refusal("a backup of a cluster");
    }
    return new ArchiveFolder(backup.place().parent(), generation, backup.storeForLogs(), context);
  }

  private static Place generationsOf(Place set) {
    return new Place(set.bucket(), set.prefix().replaceFirst("/$", "_logs/"));
  }

  /** Returns the ids of the clusters that have had the set's name, and still have an archive. */
  public static List<String> generationsIn(Place set, ObjectStore store) {
    return published(generationsOf(set).below(CatalogKeys.INDEX), store).stream()
        .map(ArchiveFolder::nameOf)
        .toList();
  }

  private Place indexEntry() {
    return generationsOf(set).below(CatalogKeys.INDEX).below(generation);
  }

  /** Returns an hour before which there are no rounds; empty before the first backup began. */
  public Optional<Instant> oldestRounds() {
    return readHead(indexEntry()).flatMap(values -> StoredTime.parse(values.get(CatalogKeys.FROM)));
  }

  /** A listing of all rounds would be too long, so their deletion starts from this hour. */
  public void publishOldestRounds(Instant time) {
    var signed = new WantedEncoding(Encoding.Compression.NONE, Place.encryptionKey(context));
    publish(
        indexEntry(),
        Map.of(CatalogKeys.FROM, time.truncatedTo(ChronoUnit.HOURS).toString()),
        signed,
        List.of());
  }

  /** Deletes the archive, and the set's recovery window if that is of this cluster. */
  public void removeAll() {
    Place window = set.below(CatalogKeys.LOG_HEAD);
    if (readHead(window)
        .filter(values -> generation.equals(values.get(CatalogKeys.GENERATION)))
        .isPresent()) {
      store.remove(window.prefix());
    }
    store.remove(root().prefix());
    store.remove(indexEntry().prefix());
  }

  /** Returns the complete backups in a set's folder, oldest first. */
  public static List<Place> backupsIn(Place set, ObjectStore store) {
    return published(set, store).stream()
        .filter(one -> nameOf(one).matches("[1-9]\\d{7}T.*"))
        .toList();
  }

  /** Returns the folders directly below one that have a manifest, in the order of their names. */
  private static List<Place> published(Place parent, ObjectStore store) {
    return store.list(parent.prefix()).stream()
        .map(key -> key.substring(parent.prefix().length()).split("/", -1))
        .filter(path -> path.length == 2 && path[1].equals(BackupManifest.NAME))
        .map(path -> parent.below(path[0]))
        .toList();
  }

  public static String nameOf(Place folder) {
    return folder
        .prefix()
        .substring(folder.parent().prefix().length(), folder.prefix().length() - 1);
  }

  public Place root() {
    return generationsOf(set).below(generation);
  }

  public Place data() {
    return root().below("data");
  }

  public Place dataOf(String backup) {
    return data().below(backup);
  }

  /** Returns the folder of the rounds of one hour. */
  public Place hourOf(Instant time) {
    return root().below("rounds").below(HOUR.format(time));
  }

  Place round(Instant time, int broker) {
    return hourOf(time).below(String.format(Locale.ROOT, "%015d-%d", time.toEpochMilli(), broker));
  }

  public List<Place> roundsInHourOf(Instant time) {
    return published(hourOf(time), store).stream()
        .filter(one -> nameOf(one).matches("\\d{15}-\\d+"))
        .toList();
  }

  public static Instant timeOf(Place round) {
    return Instant.ofEpochMilli(Long.parseLong(nameOf(round).substring(0, TIME_DIGITS)));
  }

  Place head(String name) {
    return root().below("heads").below(name);
  }

  /** Returns the ids of the brokers that have ever published a round. */
  List<Integer> brokers() {
    return published(root().below("heads"), store).stream()
        .map(ArchiveFolder::nameOf)
        .filter(name -> name.matches("\\d{1,9}"))
        .map(Integer::valueOf)
        .toList();
  }

  Optional<Place> lastRoundOf(int broker) {
    return readHead(head(String.valueOf(broker)))
        .map(values -> values.getOrDefault(TARGET, ""))
        .filter(time -> time.matches("\\d{1,15}"))
        .map(time -> round(Instant.ofEpochMilli(Long.parseLong(time)), broker));
  }

  /** Returns the time of the last round of any broker. */
  public Optional<Instant> lastRound() {
    return brokers().stream()
        .flatMap(broker -> lastRoundOf(broker).stream())
        .map(ArchiveFolder::timeOf)
        .max(Comparator.naturalOrder());
  }

  void publishRound(int broker, ArchiveIndex index, WantedEncoding encoding, Path scratch) {
    publishIndex(round(index.time(), broker), index, encoding, scratch);
    publish(
        head(String.valueOf(broker)),
        Map.of(TARGET, String.valueOf(index.time().toEpochMilli())),
        encoding,
        List.of());
  }

  /** Returns empty also if that backup was deleted. */
  public Optional<FoundBackup> lastBackup() {
    return readHead(head(LAST_BACKUP))
        .map(values -> values.get(TARGET))
        .flatMap(name -> findTrusted(set.below(name)));
  }

  public void publishLastBackup(Place backup, WantedEncoding encoding) {
    publish(head(LAST_BACKUP), Map.of(TARGET, nameOf(backup)), encoding, List.of());
  }

  /** Uploads an index through a scratch folder, and then its manifest. */
  public void publishIndex(Place place, ArchiveIndex index, WantedEncoding encoding, Path scratch) {
    Path file = scratch.resolve(ArchiveIndex.NAME);
    FileWork.run("An index can't be written", () -> index.write(file));
    StoredObject stored =
        store.putFile(
            place.prefix() + ArchiveIndex.NAME, encoding.of(ArchiveIndex.NAME), file, _ -> {});
    publish(place, Map.of(), encoding, List.of(stored.at(ArchiveIndex.NAME)));
  }

  void publish(
      Place place,
      Map<String, String> values,
      WantedEncoding encoding,
      List<StoredObject> objects) {
    Instance instance = context.instance();
    Instance.Identity unit = instance.identity();
    String now = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
    store.publish(
        place.prefix(),
        new BackupManifest(
            BackupManifest.FORMAT,
            KafkaEngine.DESCRIPTOR.engine(),
            instance.version().toString(),
            "archive",
            unit.namespace(),
            unit.set(),
            unit.unit(),
            now,
            now,
            values,
            encoding.compression(),
            encoding.keyId(),
            objects));
  }

  /** Opens a published folder, and fails if its manifest is refused. */
  public Optional<FoundBackup> find(Place place) {
    return store
        .manifest(place.prefix())
        .map(manifest -> FoundBackup.of(place, manifest, store, context));
  }

  /** What is damaged, or lacks its key or its MAC, counts as absent, so that a new backup heals. */
  public Optional<FoundBackup> findTrusted(Place place) {
    return unlessRefused(() -> find(place));
  }

  Optional<Map<String, String>> readHead(Place place) {
    return unlessRefused(() -> store.manifest(place.prefix()).map(BackupManifest::position));
  }

  static <T> Optional<T> unlessRefused(Supplier<Optional<T>> read) {
    try {
      return read.get();
    } catch (PluginException e) {
      if (e.kind() != PluginException.Kind.USER) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /** Downloads an index through a scratch folder. */
  public static ArchiveIndex indexOf(FoundBackup published, Path scratch) {
    return FileWork.get(
        "An index can't be read",
        () -> {
          Path file = Files.createTempFile(scratch, ArchiveIndex.NAME, "");
          published.getFile(ArchiveIndex.NAME, file, _ -> {});
          ArchiveIndex index = ArchiveIndex.read(file);
          Files.delete(file);
          return index;
        });
  }

  /** Downloads and verifies an object of an index with this key. */
  public void download(Extent.DataObject object, Optional<EncryptionKey> key, Path file) {
    String name = object.stored().key();
    store.getFile(
        object.stored().at(root().prefix() + name),
        new Encoding(object.compression(), key, name),
        file,
        _ -> {});
  }
}
