package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.backup.AuthenticatedStore;
import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.RefusedManifests;
import io.upm.plugin.kit.recovery.AccidentJournal;
import io.upm.records.catalog.CatalogKeys;
import io.upm.records.time.StoredTime;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoredObject;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The archived WAL of one generation. Each file is an object with a manifest, in a folder that is
 * named after the file's name and content. So no file ever replaces another, whichever server
 * archives it. Files are grouped by 4 GiB of WAL, and an index lists the groups, because all keys
 * don't fit in an agent's memory. Only {@link #file} and {@link #has} are thread-safe.
 */
public final class WalArchive {
  /** The key of a history file's content in its manifest's position. */
  static final String HISTORY = "history";

  /** The key of the time at which a history file was written, in its manifest's position. */
  static final String PROMOTED = "promoted";

  /**
   * The end of the message for a gap that no new backup closes while the primary is on a lower
   * timeline.
   */
  static final String UNKNOWN_TIMELINE =
      "was not started by UPM, and probably comes from a manual promotion";

  private static final int GROUP_DIGITS = 16;
  private static final String TIMELINES = "timelines";
  private static final String PRIMARY_TIMELINES = "opened";
  private static final String KEYS = "keys";

  // The patterns of folder names. Other folders were not written by UPM, and are ignored.
  private static final String TIMELINE = "[0-7][0-9A-F]{7}";
  private static final String GROUP = TIMELINE + "[0-9A-F]{8}";
  private static final String FILE = GROUP + "[0-9A-F]{8}[.\\w]*-.{16}";
  private static final String HISTORY_FILE = TIMELINE + "\\.history(-.{16})?";

  private final Place place;
  private final ObjectStore store;
  private @Nullable Place listedGroup;
  private List<String> listed = List.of();
  private @Nullable Place indexedGroup;
  private final Set<String> recordedKeys = new HashSet<>(Set.of(""));

  /**
   * Opens the archive of one generation of a set. It is next to the set's backups and not among
   * them, because they are listed often. The name can't collide, since no set has an underscore in
   * its name.
   *
   * @param set the location of the set's backups
   */
  public WalArchive(Place set, String generation, ObjectStore store) {
    this.place = archives(set).below(generation);
    this.store = store;
  }

  /** Returns the folder with all archives of a set. */
  static Place archives(Place set) {
    return new Place(
        set.bucket(), set.prefix().replaceFirst("/$", CatalogKeys.ARCHIVE_SUFFIX + "/"));
  }

  public Place place() {
    return place;
  }

  /**
   * Returns the WAL that continues a backup of this generation, along the timelines that were
   * {@linkplain #markPrimaryTimeline marked as a primary's}. A higher timeline with WAL is a gap,
   * because the archive doesn't show whether that one or its parent has the current state.
   */
  public WalReplayPath replayPath(BasePoint base) {
    return replayPath(base, this::countVariants);
  }

  /** Follows this archive's timelines through files that may be in other archives. */
  WalReplayPath replayPath(BasePoint base, ToIntFunction<String> variants) {
    // Read this first, so that files archived in the meantime don't appear to be beyond a gap.
    String newest = newestFile();
    long highest = highestTimeline(TIMELINES);
    long primaryTimeline = highestTimeline(PRIMARY_TIMELINES);
    listedGroup = null;
    WalReplayPath path =
        WalReplayPath.find(base, historiesAfter(base, primaryTimeline), newest, variants);
    long followed = Math.max(primaryTimeline, base.timeline());
    return highest > followed && !newest.isEmpty() && LocalWal.timeline(newest) > followed
        ? new WalReplayPath(
            base,
            path.history(),
            path.files(),
            Optional.of("timeline " + highest + " " + UNKNOWN_TIMELINE))
        : path;
  }

  /**
   * Returns the WAL that leads to a past time. That is not the current history if the data were
   * rolled back afterwards, as by a restore of volume snapshots.
   */
  public WalReplayPath replayPath(BasePoint base, Instant target) {
    return replayPath(base, target, this::countVariants);
  }

  WalReplayPath replayPath(BasePoint base, Instant target, ToIntFunction<String> variants) {
    WalReplayPath path = replayPath(base, variants);
    List<String> names = matching(PRIMARY_TIMELINES, HISTORY_FILE);
    for (int index = names.size() - 1;
        index >= 0 && LocalWal.timeline(names.get(index)) > base.timeline();
        index--) {
      BackupManifest later = manifest(place.below(PRIMARY_TIMELINES).below(names.get(index)));
      String promoted = later.position().get(PROMOTED);
      if (promoted == null || !Instant.parse(promoted).isAfter(target)) {
        break;
      }
      long previous = index == 0 ? 0 : LocalWal.timeline(names.get(index - 1));
      WalReplayPath earlier =
          WalReplayPath.find(base, historiesAfter(base, previous), /* newest= */ "", variants);
      if (earlier.isAbandonedBy(
          TimelineHistory.of(names.get(index), later.position().getOrDefault(HISTORY, "")))) {
        path = earlier;
      }
    }
    return path;
  }

  /** Returns the timelines that this set's primaries have started, in order. */
  List<Long> primaryTimelines() {
    return matching(PRIMARY_TIMELINES, HISTORY_FILE).stream().map(LocalWal::timeline).toList();
  }

  /** Returns when one of the {@link #primaryTimelines} began. */
  Instant promotionTime(long timeline) {
    BackupManifest history =
        manifest(place.below(PRIMARY_TIMELINES).below(new TimelineHistory(timeline, "").name()));
    return Instant.parse(history.position().getOrDefault(PROMOTED, history.ended()));
  }

  /** Returns the time up to which the newest file reaches, if that is recorded. */
  Optional<Instant> endTime() {
    return newestManifest()
        .flatMap(file -> StoredTime.parse(file.position().get(CatalogKeys.UNTIL)));
  }

  AccidentJournal accidents() {
    return new AccidentJournal(place, store);
  }

  Optional<BackupManifest> newestManifest() {
    return newestFolders(/* first= */ "")
        .findFirst()
        .flatMap(file -> new RefusedManifests().skipping(() -> manifest(group(file).below(file))));
  }

  int countVariants(String name) {
    return variants(name).size();
  }

  String keyId(String name) {
    return manifest(folder(name)).keyId();
  }

  /** Returns the highest name of the WAL files, or an empty string. */
  String newestFile() {
    return newestFolders(/* first= */ "").map(WalArchive::nameOf).findFirst().orElse("");
  }

  /**
   * Like {@link #newestFile}, but skips refused manifests, and reads none before the first name.
   */
  String newestVerifiedFile(String first) {
    return newestFolders(first)
        .filter(folder -> isAccepted(group(folder).below(folder), store))
        .map(WalArchive::nameOf)
        .findFirst()
        .orElse("");
  }

  private Stream<String> newestFolders(String first) {
    return groups().reversed().stream()
        .filter(group -> group.compareTo(first) >= 0 || first.startsWith(group))
        .flatMap(group -> filesOf(group).reversed().stream())
        .filter(folder -> folder.compareTo(first) >= 0);
  }

  private static String nameOf(String folder) {
    return folder.substring(0, folder.indexOf('-'));
  }

  private static boolean isAccepted(Place folder, ObjectStore store) {
    return new RefusedManifests().skipping(() -> manifest(folder, store)).isPresent();
  }

  /**
   * Returns the history of the newest timeline that a primary has started, if that is after this
   * one.
   */
  Optional<TimelineHistory> primaryHistoryAfter(long timeline) {
    long newest = highestTimeline(PRIMARY_TIMELINES);
    String name = new TimelineHistory(newest, "").name();
    return newest <= timeline
        ? Optional.empty()
        : Optional.of(
            new TimelineHistory(
                newest,
                Objects.requireNonNull(
                    manifest(place.below(PRIMARY_TIMELINES).below(name)).position().get(HISTORY))));
  }

  /** Whether the archive has exactly one version of a file. It lists each group only once. */
  boolean hasOne(String name) {
    return variants(name).size() == 1;
  }

  /**
   * Also counts the timelines of WAL files, because a lifecycle rule may expire an old history
   * file.
   */
  public long highestTimeline() {
    return Math.max(
        highestIntactTimeline(TIMELINES, HISTORY_FILE),
        highestIntactTimeline(CatalogKeys.INDEX, GROUP));
  }

  /** A timeline of 0.3.0 stays taken, although its manifests have no MAC. */
  private long highestIntactTimeline(String folder, String pattern) {
    ObjectStore lenient = AuthenticatedStore.forHousekeeping(store);
    return matching(folder, pattern).reversed().stream()
        .filter(name -> isAccepted(place.below(folder).below(name), lenient))
        .mapToLong(LocalWal::timeline)
        .findFirst()
        .orElse(0);
  }

  private long highestTimeline(String folder) {
    return matching(folder, HISTORY_FILE).stream()
        .mapToLong(name -> Long.parseLong(name, 0, 8, 16))
        .max()
        .orElse(0);
  }

  /** Returns several histories if two servers have used the same timeline number. */
  private List<TimelineHistory> historiesAfter(BasePoint base, long timeline) {
    // An earlier history isn't needed, and may be from before manifests were authenticated.
    if (timeline <= base.timeline()) {
      return List.of();
    }
    return matching(TIMELINES, HISTORY_FILE).stream()
        .filter(folder -> Long.parseLong(folder, 0, 8, 16) == timeline)
        .map(folder -> {
          String text = manifest(place.below(TIMELINES).below(folder)).position().get(HISTORY);
          return TimelineHistory.of(folder, Objects.requireNonNull(text));
        })
        .toList();
  }

  /** Returns how many later files were waiting to be archived when this file was archived. */
  public long backlog(String name) {
    return Long.parseLong(manifest(folder(name)).position().getOrDefault(CatalogKeys.BACKLOG, "0"));
  }

  /** Returns the ids of the keys that were put to use at this file or later. */
  Set<String> keyIdsSince(String name) {
    var ids = new TreeSet<String>();
    for (String id : published(place.below(KEYS), "")) {
      String lastUse =
          manifest(place.below(KEYS).below(id), AuthenticatedStore.forHousekeeping(store))
              .objects()
              .getFirst()
              .key();
      if (lastUse.compareTo(name) >= 0) {
        ids.add(id);
      }
    }
    return ids;
  }

  RecordedGaps recordedGaps() {
    return new RecordedGaps(
        place.below(CatalogKeys.GAPS), AuthenticatedStore.forHousekeeping(store));
  }

  boolean isEmpty() {
    return groups().isEmpty() && highestTimeline(TIMELINES) == 0;
  }

  /**
   * Returns when a server last archived WAL here. A write-once bucket keeps a group's first index
   * entry.
   */
  public Optional<Instant> lastWrite() {
    return groups().reversed().stream()
        .limit(1)
        .flatMap(group ->
            Stream.concat(
                Stream.of(place.below(CatalogKeys.INDEX).below(group)),
                filesOf(group).reversed().stream().limit(1).map(place.below(group)::below)))
        .map(folder -> Instant.parse(manifest(folder).ended()))
        .max(Comparator.naturalOrder());
  }

  private Place folder(String name) {
    return group(name).below(variants(name).stream().findFirst().orElseThrow(() -> removed(name)));
  }

  /** Returns a file of a replay path, as a backup with one object. */
  public FoundBackup file(String name, ActionContext context) {
    return FoundBackup.of(group(name), manifest(folder(name)), store, context);
  }

  /** Removes the groups that end before a position. */
  public void removeBefore(long lsn) {
    for (String group : groups()) {
      if (Long.parseLong(group, 8, GROUP_DIGITS, 16) < lsn >>> 32) {
        store.remove(place.below(group).prefix());
        store.remove(place.below(CatalogKeys.INDEX).below(group).prefix());
      }
    }
  }

  /** Whether the archive currently has a file of that name. */
  boolean has(String name) {
    return publishedWithObject(group(name), name).stream()
        .anyMatch(folder -> folder.startsWith(name + "-"));
  }

  /** Whether the archive has a file of that name with the content of this upload. */
  boolean hasSame(String name, StoredObject upload) {
    return published(group(name), name).contains(name + "-" + hexChecksum(upload).substring(0, 16));
  }

  /** Publishes an object that was uploaded to its group as an archived file. */
  void publish(String name, BackupManifest manifest) {
    if (!name.endsWith(TimelineHistory.SUFFIX) && !group(name).equals(indexedGroup)) {
      publishOrKeep(
          place.below(CatalogKeys.INDEX).below(name.substring(0, GROUP_DIGITS)),
          manifest,
          _ -> true);
      indexedGroup = group(name);
    }
    if (!name.endsWith(TimelineHistory.SUFFIX) && recordedKeys.add(manifest.keyId())) {
      publishOrKeep(place.below(KEYS).below(manifest.keyId()), manifest, _ -> true);
    }
    String content = hexChecksum(manifest.objects().getFirst()).substring(0, 16);
    publishOrKeep(
        group(name).below(name + "-" + content),
        manifest,
        earlier ->
            !store.list(group(name).prefix() + earlier.objects().getFirst().key()).isEmpty());
  }

  /**
   * A write-once bucket refuses to replace a manifest, and the earlier one then serves. Elsewhere
   * it is replaced, because a lifecycle rule would expire an old one.
   */
  private void publishOrKeep(
      Place folder, BackupManifest manifest, Predicate<BackupManifest> isUsable) {
    try {
      store.publish(folder.prefix(), manifest);
    } catch (PluginException e) {
      if (e.kind() != PluginException.Kind.USER
          || AuthenticatedStore.forHousekeeping(store)
              .manifest(folder.prefix())
              .filter(isUsable)
              .isEmpty()) {
        throw e;
      }
    }
  }

  /** Records that an archived history file comes from a legitimate primary. */
  void markPrimaryTimeline(String name, BackupManifest manifest) {
    publishOrKeep(place.below(PRIMARY_TIMELINES).below(name), manifest, _ -> true);
  }

  Place group(String name) {
    return place.below(
        name.endsWith(TimelineHistory.SUFFIX) ? TIMELINES : name.substring(0, GROUP_DIGITS));
  }

  private synchronized List<String> variants(String name) {
    if (!group(name).equals(listedGroup)) {
      listed = publishedWithObject(group(name), /* namePrefix= */ "");
      listedGroup = group(name);
    }
    return listed.stream().filter(folder -> folder.startsWith(name)).toList();
  }

  /** A bucket's lifecycle rule may delete an object, and leave its small manifest. */
  private List<String> publishedWithObject(Place group, String namePrefix) {
    List<String> keys = store.list(group.prefix() + namePrefix);
    Set<String> stored =
        keys.stream()
            .map(key -> key.substring(group.prefix().length()).replaceFirst("\\.\\w+$", ""))
            .collect(Collectors.toSet());
    return BaseBackups.foldersWithManifest(group, keys).stream()
        .filter(folder -> folder.matches(FILE + "|" + HISTORY_FILE))
        .filter(folder -> stored.contains(folder.replaceFirst("-.*", "")))
        .toList();
  }

  private List<String> groups() {
    return matching(CatalogKeys.INDEX, GROUP);
  }

  private List<String> filesOf(String group) {
    return matching(group, FILE).stream().filter(folder -> folder.startsWith(group)).toList();
  }

  private List<String> matching(String folder, String pattern) {
    return published(place.below(folder), "").stream()
        .filter(name -> name.matches(pattern))
        .toList();
  }

  private List<String> published(Place below, String namePrefix) {
    return BaseBackups.foldersWithManifest(below, store.list(below.prefix() + namePrefix));
  }

  private BackupManifest manifest(Place location) {
    return manifest(location, store);
  }

  private static BackupManifest manifest(Place location, ObjectStore store) {
    return store.manifest(location.prefix()).orElseThrow(() -> removed(location.toString()));
  }

  private static PluginException removed(String what) {
    return PluginException.retryable(what + " was removed from the archive in the meantime", null);
  }

  /** Returns the hexadecimal checksum of the original data, whichever its algorithm is. */
  private static String hexChecksum(StoredObject object) {
    return object.sha256().replace("xxh128:", "");
  }
}
