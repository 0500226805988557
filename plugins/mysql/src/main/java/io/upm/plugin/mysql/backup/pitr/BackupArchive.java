package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.kit.backup.DiscardBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.RefusedManifests;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.records.catalog.ArchiveReport.Gap;
import io.upm.spi.PluginException;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.ObjectStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The stored backups of one UnitSet. The object store's listing is the only catalog. */
public final class BackupArchive {
  private static final String MANIFEST = "/" + BackupManifest.NAME;

  private final ObjectStore store;
  private final Set<String> keys;
  private final List<Place> locations;

  private BackupArchive(ObjectStore store, Set<String> keys, List<Place> locations) {
    this.store = store;
    this.keys = keys;
    this.locations = locations;
  }

  /**
   * Lists the backups.
   *
   * @param set the folder with all backups of the set
   */
  static BackupArchive open(Place set, ObjectStore store) {
    List<String> keys = store.list(set.prefix());
    return new BackupArchive(
        store,
        Set.copyOf(keys),
        keys.stream()
            .map(key -> key.substring(set.prefix().length()))
            .filter(key -> key.endsWith(MANIFEST))
            .filter(key -> key.indexOf('/') == key.length() - MANIFEST.length())
            .map(key -> key.substring(0, key.indexOf('/')))
            .sorted()
            .map(set::below)
            .toList());
  }

  /** Returns the action that deletes a backup unless binary log backups depend on it. */
  public static DiscardBackup discardAction() {
    return new DiscardBackup(
        BackupArchive::isBackupObject,
        (place, store) -> open(place.parent(), store).dependent(place).map(ArchivedBackup::place));
  }

  /** Whether one of the backup methods creates objects with this name. */
  public static boolean isBackupObject(String name) {
    return name.equals(ArchivedBackup.DUMP_OBJECT)
        || name.equals(ArchivedBackup.CLONE_OBJECT)
        || BinlogBackup.FILE.matcher(name).matches();
  }

  Optional<ArchivedBackup> newestFull() {
    return fullNewestFirst().findFirst();
  }

  /** Manifests are read lazily. */
  Stream<ArchivedBackup> fullNewestFirst() {
    return fullAmong(locations.reversed());
  }

  /** Returns no backup or two, which may be the same. */
  List<ArchivedBackup> oldestAndNewestFull() {
    return newestFull()
        .map(newest -> List.of(usableFulls().findFirst().orElse(newest), newest))
        .orElse(List.of());
  }

  Optional<ArchivedBackup> oldestFull() {
    return fullAmong(locations).findFirst();
  }

  /** Returns the full backups whose manifests are accepted, oldest first. It reads them lazily. */
  Stream<ArchivedBackup> usableFulls() {
    return locations.stream()
        .filter(this::hasFullData)
        .flatMap(place -> new RefusedManifests().skipping(() -> read(place)).stream())
        .filter(ArchivedBackup::isFull);
  }

  private Stream<ArchivedBackup> fullAmong(List<Place> places) {
    return places.stream().filter(this::hasFullData).map(this::read).filter(ArchivedBackup::isFull);
  }

  /** The listing shows which manifests are worth reading. */
  private boolean hasFullData(Place place) {
    return keys.contains(place.prefix() + ArchivedBackup.DUMP_OBJECT)
        || keys.contains(place.prefix() + ArchivedBackup.CLONE_OBJECT);
  }

  Optional<ArchivedBackup> newestBinlogBackup() {
    return locations.reversed().stream()
        .filter(place -> !hasFullData(place))
        .flatMap(place -> new RefusedManifests().skipping(() -> read(place)).stream())
        .filter(ArchivedBackup::isBinlogBackup)
        .findFirst();
  }

  /** Returns the newest full or binary log backup. Names start with the time. */
  Optional<ArchivedBackup> newest() {
    return locations.reversed().stream()
        .map(this::read)
        .filter(one -> one.isFull() || one.isBinlogBackup())
        .findFirst();
  }

  /**
   * Returns the GTID set from which the next binary log backup should continue. After a full
   * backup, that is the end of the previous binary log backup, so that no time between the two
   * becomes unrecoverable. The first one of a history continues from the previous full backup
   * instead.
   */
  GtidSet archivedGtids(ArchivedBackup newest) {
    if (newest.isBinlogBackup()) {
      return newest.gtids();
    }
    return lastBefore(newest, ArchivedBackup::isBinlogBackup)
        .filter(previous -> newest.gtids().contains(previous.gtids()))
        .or(() -> lastBefore(newest, ArchivedBackup::isFull))
        .map(ArchivedBackup::gtids)
        .filter(newest.gtids()::contains)
        .orElse(newest.gtids());
  }

  /**
   * Whether transactions are missing between the previous backups and logs that start after these.
   */
  boolean hasGapBefore(GtidSet start, ArchivedBackup newest) {
    return gtidsBeforeFull(newest).filter(previous -> !previous.contains(start)).isPresent();
  }

  /**
   * Whether the previous backups have transactions that the source lacks, as after the set was
   * recreated, or restored to an earlier time.
   */
  boolean hasDivergedFrom(GtidSet source, ArchivedBackup newest) {
    return gtidsBeforeFull(newest).filter(previous -> !source.contains(previous)).isPresent();
  }

  /**
   * Returns the period that no logs cover if archiving starts with the transactions after {@code
   * start}. It is empty unless earlier backups lack some of them.
   */
  List<Gap> gapBeforeArchiving(GtidSet start) {
    return newestBinlogBackup()
        .or(() -> usableFulls().findFirst())
        .filter(covered -> !covered.gtids().contains(start))
        .flatMap(covered ->
            usableFulls()
                .filter(full -> !full.until().isBefore(covered.until()))
                .filter(full -> full.gtids().contains(start))
                .findFirst()
                .map(full -> new Gap(covered.until(), full.until())))
        .stream()
        .toList();
  }

  /** Returns how far the backups before a full one reach, and empty for a binary log backup. */
  private Optional<GtidSet> gtidsBeforeFull(ArchivedBackup newest) {
    return newest.isFull()
        ? lastBefore(newest, ArchivedBackup::isBinlogBackup)
            .or(() -> lastBefore(newest, ArchivedBackup::isFull))
            .map(ArchivedBackup::gtids)
        : Optional.empty();
  }

  /** A refused backup can't be restored, so it counts as missing. */
  private Optional<ArchivedBackup> lastBefore(
      ArchivedBackup backup, Predicate<ArchivedBackup> kind) {
    return locations.reversed().stream()
        .filter(place -> place.prefix().compareTo(backup.place().prefix()) < 0)
        .flatMap(place -> new RefusedManifests().skipping(() -> read(place)).stream())
        .filter(kind)
        .findFirst();
  }

  /** Returns a binary log backup that continues from this backup, and is useless without it. */
  Optional<ArchivedBackup> dependent(Place base) {
    return locations.stream()
        .filter(place -> place.prefix().compareTo(base.prefix()) > 0)
        .map(this::read)
        .filter(ArchivedBackup::isBinlogBackup)
        .findFirst()
        .filter(link -> base.toString().equals(link.manifest().position().get(BinlogBackup.BASE)));
  }

  /**
   * Finds the backups that lead from a full backup to a recovery target.
   *
   * @param text the target as the user wrote it
   * @param archiveEnd how far the continuous archive leads, for the message
   * @throws PluginException of kind USER if the target can't be reached or an object is missing
   */
  BackupChain.Route route(
      ArchivedBackup full,
      BinlogRecoveryTarget until,
      String text,
      Optional<ArchivedBackup> archiveEnd) {
    List<ArchivedBackup> later = new ArrayList<>();
    // A chain checks its transactions itself, so only a restore that needs a refused backup fails.
    var refused = new RefusedManifests();
    List<ArchivedBackup> earlier = earlierBinlogBackups(full, refused);
    for (Place place : locations) {
      if (place.prefix().compareTo(full.place().prefix()) <= 0) {
        continue;
      }
      ArchivedBackup one = refused.skipping(() -> read(place)).orElse(null);
      if (one == null) {
        continue;
      }
      later.add(one);
      if (passesTarget(one, until)) {
        Optional<BackupChain.Route> route = chain(full, later, earlier).routeTo(until);
        if (route.isPresent()) {
          return requireAllObjects(route.get());
        }
      }
    }
    BackupChain chain = chain(full, later, earlier);
    if (refused.last().isPresent() && chain.routeTo(until).isEmpty()) {
      throw refused.last().get();
    }
    BackupChain longest =
        archiveEnd
            .filter(end -> end.until().isAfter(chain.tip().until()))
            .map(end -> new BackupChain(full, List.of(end)))
            .orElse(chain);
    return requireAllObjects(
        chain
            .routeTo(until)
            .orElseThrow(() ->
                Place.wrong(
                    "until",
                    text,
                    longest.describeRecoveryWindow(
                        later.stream().filter(ArchivedBackup::isFull).toList()))));
  }

  private static BackupChain chain(
      ArchivedBackup full, List<ArchivedBackup> later, List<ArchivedBackup> earlier) {
    var candidates = new ArrayList<>(later);
    candidates.addAll(earlier);
    return BackupChain.of(full, candidates);
  }

  /**
   * A full backup may come from a lagging replica, so binary logs archived shortly before it may
   * contain later transactions.
   */
  private List<ArchivedBackup> earlierBinlogBackups(ArchivedBackup full, RefusedManifests refused) {
    var found = new ArrayList<ArchivedBackup>();
    for (Place place : locations.reversed()) {
      if (place.prefix().compareTo(full.place().prefix()) >= 0) {
        continue;
      }
      ArchivedBackup one = refused.skipping(() -> read(place)).orElse(null);
      if (one == null) {
        continue;
      }
      if (!one.isBinlogBackup()) {
        break;
      }
      found.addFirst(one);
      if (full.gtids().contains(one.gtids())) {
        break;
      }
    }
    return found;
  }

  static boolean passesTarget(ArchivedBackup one, BinlogRecoveryTarget until) {
    return one.isBinlogBackup()
        && switch (until) {
          case BinlogRecoveryTarget.Time(var time) ->
              one.lastCommit().filter(time::isBefore).isPresent();
          case BinlogRecoveryTarget.Transaction(var gtid, _) -> one.gtids().contains(gtid);
        };
  }

  private BackupChain.Route requireAllObjects(BackupChain.Route route) {
    for (ArchivedBackup link : route.links()) {
      link.manifest().objects().stream()
          .map(object -> link.place().prefix() + object.key())
          .filter(key -> !keys.contains(key))
          .findFirst()
          .ifPresent(key -> {
            throw PluginException.user(
                "%s of the backup %s is missing in the object store".formatted(key, link.place()));
          });
    }
    return route;
  }

  private ArchivedBackup read(Place place) {
    return new ArchivedBackup(
        place,
        store
            .manifest(place.prefix())
            .orElseThrow(() ->
                PluginException.retryable(
                    "backup %s was deleted in the meantime".formatted(place), null)));
  }
}
