package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.kit.archive.LogArchiveSettings;
import io.upm.plugin.kit.backup.AuthenticatedStore;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.RefusedManifests;
import io.upm.plugin.kit.recovery.AccidentJournal;
import io.upm.plugin.kit.standby.SetHistories;
import io.upm.plugin.kit.standby.StandbyRecords;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.records.catalog.ArchiveReport.Gap;
import io.upm.records.catalog.ArchiveReportCodec;
import io.upm.records.catalog.CatalogKeys;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Instance;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.ObjectStore;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The binary logs that a set's agents archive continuously. They are in {@code <set>_logs/}, and
 * not among the backups, which are listed often.
 *
 * <p>A generation is one history without gaps, which starts at a full backup. It consists of
 * numbered links, each with one file. After each link, its position becomes the head. The head is
 * written twice: into an index of generations and days, and among the set's backups, where it shows
 * the end of the recovery window. An archiver continues from there, so a link that the head doesn't
 * cover is uploaded again.
 *
 * @param set the location of the set's backups
 */
record BinlogArchive(Place set, ObjectStore store) {
  static final String METHOD = "binlog-archive";
  static final String GENERATION = "generation";
  static final String SEQUENCE = "sequence";

  static final int MAX_RECORDED_GAPS = 20;

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final int DAY_DIGITS = 8;
  private static final Comparator<Place> LINK_ORDER =
      Comparator.comparingLong(BinlogArchive::sequenceOf).thenComparing(Place::prefix);

  /**
   * A full backup may come from a lagging replica, so links from before its start may continue it.
   */
  private static final Duration MAX_REPLICA_LAG = Duration.ofHours(1);

  /** Even an idle source writes the head every few minutes. */
  private static final Duration ABANDONED_AFTER = Duration.ofHours(1);

  /** An entry of the index. */
  private record Day(String generation, String date) {
    String folder() {
      return generation + "/" + date;
    }

    boolean beginsBy(Instant time) {
      return time.equals(Instant.MAX) || date.compareTo(dateOf(time)) <= 0;
    }
  }

  static String generationFrom(Instant start) {
    return TIME.format(start);
  }

  /** Scheduled log backups record their accidents here too. */
  AccidentJournal accidents() {
    return new AccidentJournal(root(), store);
  }

  Optional<ArchivedBackup> head() {
    return find(set.below(CatalogKeys.LOG_HEAD));
  }

  /**
   * Returns the head that an archiver may continue. One that the BackupStore refuses only for a
   * missing MAC or key counts as absent. A damaged or changed one throws.
   */
  Optional<ArchivedBackup> trustedHead() {
    try {
      return head();
    } catch (PluginException e) {
      if (e.kind() != PluginException.Kind.USER || unverifiedHead().isEmpty()) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /** Returns the head, even if the BackupStore requires a MAC that it lacks. */
  Optional<ArchivedBackup> unverifiedHead() {
    return new BinlogArchive(set, AuthenticatedStore.forHousekeeping(store)).head();
  }

  Place newLink(String generation, long sequence, Instant now) {
    return root()
        .below(generation)
        .below(
            "%s-%010d-%s"
                .formatted(
                    TIME.format(now), sequence, UUID.randomUUID().toString().substring(0, 8)));
  }

  /** Writes a manifest twice where nothing reads it, because the head needs overwrites. */
  void requireOverwrites(BackupManifest manifest, Instance.Identity unit) {
    String prefix = root().below("overwrite-check").prefix();
    try {
      store.publish(prefix, manifest);
      store.publish(prefix, manifest);
    } catch (PluginException e) {
      if (e.kind() != PluginException.Kind.USER || store.list(prefix).isEmpty()) {
        throw e;
      }
      throw PluginException.user(
          ("the bucket refuses overwrites, which continuous archiving needs. For a write-once bucket, schedule log backups:"
                  + " kubectl patch unitset %s -n %s --type merge -p '{\"spec\":{\"backup\":{\"logSchedule\":\"*/5 * * * *\"}}}' (%s)")
              .formatted(unit.set(), unit.namespace(), e.getMessage()),
          e);
    }
    try {
      store.remove(prefix);
    } catch (PluginException e) {
      // Archiving needs no permission to delete.
    }
  }

  ArchivedBackup publishHead(BackupManifest manifest) {
    var head = new ArchivedBackup(set.below(CatalogKeys.LOG_HEAD), manifest);
    // A link that was started before midnight needs the entry of its own day.
    Stream.of(manifest.began(), manifest.ended())
        .map(time -> new Day(head.position(GENERATION), dateOf(Instant.parse(time))))
        .distinct()
        .forEach(day -> store.publish(index().below(day.folder()).prefix(), manifest));
    store.publish(head.place().prefix(), manifest);
    return head;
  }

  /**
   * Returns the heads of the generations that may contain a target, newest first. A time belongs to
   * only one.
   */
  List<ArchivedBackup> headsFor(BinlogRecoveryTarget target, RefusedManifests refused) {
    var lastDays = new TreeMap<String, Day>();
    days().forEach(day -> lastDays.put(day.generation(), day));
    Stream<Day> candidates =
        target instanceof BinlogRecoveryTarget.Time(var time)
            ? Stream.ofNullable(lastDays.floorEntry(generationFrom(time))).map(Map.Entry::getValue)
            : lastDays.reversed().values().stream();
    return candidates
        .flatMap(day -> refused.skipping(() -> read(index().below(day.folder()))).stream())
        .toList();
  }

  /** Returns the head that each generation had at the end of a time's day, oldest first. */
  List<ArchivedBackup> headsAsOf(Instant time, RefusedManifests refused) {
    var lastDays = new TreeMap<String, Day>();
    days().stream()
        .filter(day -> day.beginsBy(time))
        .forEach(day -> lastDays.put(day.generation(), day));
    return lastDays.values().stream()
        .flatMap(day -> refused.skipping(() -> read(index().below(day.folder()))).stream())
        .toList();
  }

  /**
   * Returns the complete links of a head's generation that may continue a full backup, in order.
   */
  List<Place> linksAfter(ArchivedBackup full, ArchivedBackup head) {
    return linksAfter(full, head, Instant.MAX);
  }

  private List<Place> linksAfter(ArchivedBackup full, ArchivedBackup head, Instant asOf) {
    Place folder = root().below(head.position(GENERATION));
    String first = folder.prefix() + TIME.format(earliestLink(full));
    var links = new ArrayList<Place>();
    for (Day day : days()) {
      if (day.generation().equals(head.position(GENERATION))
          && day.beginsBy(asOf)
          && day.date().compareTo(dateOf(earliestLink(full))) >= 0) {
        linksOf(day).stream()
            .filter(link -> link.prefix().compareTo(first) >= 0)
            .forEach(links::add);
      }
    }
    links.sort(LINK_ORDER);
    return links;
  }

  /** Returns a day's complete links in order. A link has two objects: the file and the manifest. */
  private List<Place> linksOf(Day day) {
    String prefix = root().prefix() + day.folder();
    return store.list(prefix).stream()
        .filter(key -> key.indexOf('/', prefix.length()) == key.lastIndexOf('/'))
        .collect(
            Collectors.groupingBy(
                key -> key.substring(0, key.lastIndexOf('/') + 1), Collectors.counting()))
        .entrySet()
        .stream()
        .filter(objects -> objects.getValue() > 1)
        .map(objects -> new Place(set.bucket(), objects.getKey()))
        .sorted(LINK_ORDER)
        .toList();
  }

  /** Returns the links from the first one that a server lacks to the end of that link's day. */
  List<Place> nextLinks(GtidSet executed, ArchivedBackup head) {
    var unapplied = new ArrayDeque<Day>();
    var refused = new RefusedManifests();
    for (Day day : days().reversed()) {
      GtidSet reached = gtidsOrNone(index().below(day.folder()), refused);
      if (executed.contains(reached)) {
        break;
      }
      if (day.generation().equals(head.position(GENERATION)) || head.gtids().contains(reached)) {
        unapplied.addFirst(day);
      }
    }
    List<Place> next =
        unapplied.stream()
            .map(day -> withoutApplied(linksOf(day), executed, refused))
            .filter(links -> !links.isEmpty())
            .findFirst()
            .orElse(List.of());
    if (refused.last().isPresent()
        && (next.isEmpty() || !executed.contains(read(next.getFirst()).baseGtids()))) {
      throw refused.last().get();
    }
    return next;
  }

  /** A search towards older links ends at a refused manifest. */
  private GtidSet gtidsOrNone(Place place, RefusedManifests refused) {
    return refused.skipping(() -> read(place).gtids()).orElse(GtidSet.EMPTY);
  }

  /**
   * Searches from the end in growing steps, because a standby usually lacks only the last link. The
   * result may start with applied ones.
   */
  private List<Place> withoutApplied(
      List<Place> links, GtidSet executed, RefusedManifests refused) {
    int distance = 1;
    while (distance <= links.size()
        && !executed.contains(gtidsOrNone(links.get(links.size() - distance), refused))) {
      distance *= 2;
    }
    List<Place> rest = links.subList(Math.max(0, links.size() - distance + 1), links.size());
    return refused.last().isEmpty()
        ? rest
        : rest.stream().dropWhile(link -> executed.contains(gtidsOrNone(link, refused))).toList();
  }

  /**
   * Whether the links lead from a full backup to the head. Reads only the manifests next to missing
   * numbers. A refused one counts as missing.
   */
  boolean isComplete(ArchivedBackup full, ArchivedBackup head) {
    return isComplete(full, head, Instant.MAX);
  }

  /** Does the same for one of the {@link #headsAsOf} a time, and lists no later days. */
  boolean isComplete(ArchivedBackup full, ArchivedBackup head, Instant asOf) {
    if (full.gtids().contains(head.gtids())) {
      return true;
    }
    long previous = -1;
    for (Place link : linksAfter(full, head, asOf)) {
      if (sequenceOf(link) > previous + 1) {
        Optional<ArchivedBackup> found = new RefusedManifests().skipping(() -> read(link));
        if (found.isEmpty()) {
          continue;
        }
        if (!full.gtids().contains(found.get().baseGtids())) {
          return false;
        }
      }
      previous = sequenceOf(link);
    }
    return previous >= Long.parseLong(head.position(SEQUENCE))
        && head.gtids().contains(full.gtids());
  }

  /**
   * Returns a head's gaps with one more, which starts earlier if the archive was already
   * incomplete.
   */
  static String withGap(ArchivedBackup head, Instant until) {
    String from =
        head.manifest()
            .position()
            .getOrDefault(CatalogKeys.INCOMPLETE_SINCE, head.until().toString());
    var gaps = new ArrayList<>(head.gaps());
    gaps.add(new Gap(Instant.parse(from), until));
    return ArchiveReportCodec.formatGaps(
        gaps.subList(Math.max(0, gaps.size() - MAX_RECORDED_GAPS), gaps.size()));
  }

  /**
   * Checks that the newest full backup leads to the current state, and returns the head's position
   * with the result. A failure opens a gap, which ends at the next good backup.
   *
   * @param executed the source's transactions. A backup has others if a failover has lost them
   */
  Map<String, String> audit(ArchivedBackup full, ArchivedBackup head, GtidSet executed) {
    var position = new HashMap<>(head.manifest().position());
    if (!executed.contains(full.maxGtids()) || !isComplete(full, head)) {
      position.putIfAbsent(CatalogKeys.INCOMPLETE_SINCE, full.until().toString());
    } else if (position.remove(CatalogKeys.INCOMPLETE_SINCE) instanceof String since
        && full.until().isAfter(Instant.parse(since))) {
      position.put(CatalogKeys.GAPS, withGap(head, full.until()));
    }
    return position;
  }

  /** Keeps the logs since a switchover for as long as the first backup after it. */
  void pruneAfterRemoving(Place backup, Instance unit, Instant now) {
    if (!SetHistories.mayContinueOtherSet(set, store)
        || BackupArchive.open(set, store)
            .oldestFull()
            .filter(oldest ->
                isBefore(oldest.place(), backup) || hasGenerationBetween(backup, oldest.place()))
            .isEmpty()) {
      prune(unit, now);
    }
  }

  /**
   * A backup of an earlier generation, such as a drill's, is not the first after the switchover.
   */
  private boolean hasGenerationBetween(Place earlier, Place later) {
    return days().stream()
        .map(day -> set.below(day.generation()))
        .anyMatch(start -> isBefore(earlier, start) && isBefore(start, later));
  }

  /** The names of backups and generations start with their time. */
  private static boolean isBefore(Place one, Place other) {
    return one.prefix().compareTo(other.prefix()) < 0;
  }

  /**
   * Deletes the days that no full backup and no standby needs. Without any full backup that is the
   * whole archive, unless it is still in use: a running backup needs the logs since its snapshot,
   * and the servers may have purged them.
   *
   * @param unit the unit that runs this, which may belong to another set
   */
  void prune(Instance unit, Instant now) {
    List<Day> days = days();
    if (days.isEmpty() && accidents().isEmpty()) {
      return;
    }
    Optional<ArchivedBackup> oldest = BackupArchive.open(set, store).oldestFull();
    if (oldest.isEmpty()) {
      // A running backup may have been published since the first listing.
      if (isInUse(unit, now) || BackupArchive.open(set, store).oldestFull().isPresent()) {
        return;
      }
      store.remove(set.below(CatalogKeys.LOG_HEAD).prefix());
    }
    accidents()
        .removeBefore(oldest.map(BinlogArchive::earliestLink).orElse(now.plus(Duration.ofDays(1))));
    Optional<String> firstKept = oldest.map(full -> dateOf(earliestNeeded(full, now)));
    for (Day day : days) {
      if (firstKept.isEmpty() || day.date().compareTo(firstKept.get()) < 0) {
        store.remove(root().prefix() + day.folder());
        store.remove(index().below(day.folder()).prefix());
      }
    }
  }

  /** A standby that is being seeded may need all logs. */
  private Instant earliestNeeded(ArchivedBackup oldest, Instant now) {
    return Stream.concat(
            Stream.of(earliestLink(oldest)),
            new StandbyRecords(set, store)
                .retainedStandbys(now).stream()
                    .map(standby ->
                        standby.position().isEmpty()
                            ? Instant.EPOCH
                            : standby.dataUntil().minus(MAX_REPLICA_LAG)))
        .min(Comparator.naturalOrder())
        .orElseThrow();
  }

  private boolean isInUse(Instance unit, Instant now) {
    LogArchiveSettings settings = BinlogArchiver.settingsOf(unit);
    return (settings.isEnabled() && settings.backupLocation().equals(set))
        || head()
            .filter(
                last -> Instant.parse(last.manifest().ended()).plus(ABANDONED_AFTER).isAfter(now))
            .isPresent();
  }

  ArchivedBackup read(Place place) {
    return find(place)
        .orElseThrow(() -> PluginException.retryable(place + " was deleted in the meantime", null));
  }

  private Optional<ArchivedBackup> find(Place place) {
    return store.manifest(place.prefix()).map(manifest -> new ArchivedBackup(place, manifest));
  }

  private List<Day> days() {
    return store.list(index().prefix()).stream()
        .map(key -> key.substring(index().prefix().length()))
        .filter(key -> key.matches("\\w+/\\d{8}/.+"))
        .map(key -> key.split("/", 3))
        .map(parts -> new Day(parts[0], parts[1]))
        .toList();
  }

  private static long sequenceOf(Place link) {
    int end = link.prefix().lastIndexOf('-');
    return Long.parseLong(link.prefix(), link.prefix().lastIndexOf('-', end - 1) + 1, end, 10);
  }

  static Instant earliestLink(ArchivedBackup full) {
    return Instant.parse(full.manifest().began()).minus(MAX_REPLICA_LAG);
  }

  private static String dateOf(Instant time) {
    return TIME.format(time).substring(0, DAY_DIGITS);
  }

  private Place index() {
    return root().below("index");
  }

  private Place root() {
    return new Place(set.bucket(), set.prefix().replaceFirst("/$", "_logs/"));
  }
}
