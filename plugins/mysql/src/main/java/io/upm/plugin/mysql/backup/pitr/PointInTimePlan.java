package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.ParallelTransfers;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.RefusedManifests;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.records.standby.SetHistory;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The binary logs to replay after a full backup. The Secret can decrypt all of them. There may be
 * tens of thousands, so their manifests are not kept.
 */
public final class PointInTimePlan {
  private static final int PARALLEL_READS = 16;
  private static final long PREFETCH_BYTES = 256L << 20;

  private final BinlogRecoveryTarget until;
  private final BinlogArchive archive;
  private final ActionContext context;
  private final List<LogFile> files = new ArrayList<>();

  /** The last backup that was added. */
  private ArchivedBackup tip;

  /** The GTID set before the first file in which the recovery may stop. */
  private Optional<GtidSet> beforePartial = Optional.empty();

  /**
   * One object of a backup.
   *
   * @param gtids the GTID set at the end of that backup
   * @param mayPassTarget whether the recovery may stop in it
   * @param fork the GTID set at which the history leaves it, if that is before its end
   */
  record LogFile(
      Place backup,
      String name,
      long bytes,
      GtidSet gtids,
      boolean mayPassTarget,
      Optional<GtidSet> fork) {
    boolean isBeforeFork(CommittedTransaction next) {
      return fork.map(kept -> kept.contains(GtidSet.parse(next.gtid()))).orElse(true);
    }
  }

  private PointInTimePlan(FoundBackup full, BinlogRecoveryTarget until, ActionContext context) {
    this(archiveOf(full), ArchivedBackup.of(full), until, context);
  }

  private PointInTimePlan(
      BinlogArchive archive,
      ArchivedBackup tip,
      BinlogRecoveryTarget until,
      ActionContext context) {
    this.until = until;
    this.archive = archive;
    this.context = context;
    this.tip = tip;
  }

  private static BinlogArchive archiveOf(FoundBackup full) {
    return new BinlogArchive(full.place().parent(), full.storeForLogs());
  }

  /** Returns the end of the archived logs, or empty if none is newer than the backup. */
  public static Optional<BinlogRecoveryTarget> findLatest(FoundBackup full, SetHistory history) {
    Place folder = full.place().parent();
    return Stream.of(
            new BinlogHistory(history, full.storeForLogs()).end(),
            BackupArchive.open(folder, full.store())
                .newest()
                .filter(ArchivedBackup::isBinlogBackup)
                .map(ArchivedBackup::until)
                .filter(time -> history.includes(folder.toString(), time)))
        .flatMap(Optional::stream)
        .max(Comparator.naturalOrder())
        .filter(ArchivedBackup.of(full).until()::isBefore)
        .map(BinlogRecoveryTarget.Time::new);
  }

  /**
   * Plans the recovery from the continuous archive, or else from scheduled binary log backups.
   *
   * @param text the target as the user wrote it
   * @throws PluginException of kind USER if the target can't be reached on this unit
   */
  public static PointInTimePlan find(
      FoundBackup full,
      SetHistory history,
      BinlogRecoveryTarget until,
      String text,
      ActionContext context) {
    ArchivedBackup base = ArchivedBackup.of(full);
    var ends = new ArrayList<ArchivedBackup>();
    var refused = new RefusedManifests();
    for (List<BinlogHistory.Generation> route :
        new BinlogHistory(history, full.storeForLogs()).routesTo(until, refused)) {
      var plan = new PointInTimePlan(full, until, context);
      if (plan.follow(base, route, refused)) {
        return plan;
      }
      ends.add(plan.tip);
    }
    var plan = new PointInTimePlan(full, until, context);
    try {
      plan.add(
          BackupArchive.open(full.place().parent(), full.store())
              .route(base, until, text, ends.stream().findFirst()));
    } catch (PluginException e) {
      if (e.kind() != PluginException.Kind.USER || refused.last().isEmpty()) {
        throw e;
      }
      throw PluginException.user(
          "%s (%s)".formatted(refused.last().get().getMessage(), e.getMessage()), e);
    }
    return plan;
  }

  /**
   * Adds the links of these generations until the target is reached, and returns whether it was.
   */
  private boolean follow(
      ArchivedBackup full, List<BinlogHistory.Generation> route, RefusedManifests refused) {
    ArchivedBackup head = route.getLast().head();
    for (BinlogHistory.Generation earlier : route.subList(0, route.size() - 1)) {
      if (!tip.gtids().contains(earlier.head().gtidsWithin(head.gtids()))
          && followLinks(full, earlier, refused, link -> addInherited(link, full, head.gtids()))) {
        return true;
      }
    }
    if (followLinks(full, route.getLast(), refused, link -> addLink(link, full))) {
      return true;
    }
    // An idle source advances only the head.
    if (head.gtids().equals(tip.gtids()) && head.until().isAfter(tip.until())) {
      tip = head;
    }
    return isTargetAfter(full) && hasReachedTime();
  }

  /**
   * Offers each link that continues the plan, until one reaches the target. Refused links are
   * skipped, and the GTID sets show whether one was needed.
   */
  private boolean followLinks(
      ArchivedBackup full,
      BinlogHistory.Generation generation,
      RefusedManifests refused,
      Predicate<ArchivedBackup> addAndCheckTarget) {
    List<Place> links = generation.archive().linksAfter(full, generation.head());
    try (var manifests = new ParallelTransfers<>(links.iterator(), PARALLEL_READS, archive::read)) {
      for (int done = 0; done < links.size(); done++) {
        context.progress(new ActionContext.Progress(done, links.size(), "finding the binary logs"));
        ArchivedBackup link = refused.skipping(manifests::next).orElse(null);
        // A source that was being replaced may have added a link that its successor doesn't
        // continue.
        if (link != null
            && generation.head().gtids().contains(link.gtids())
            && tip.gtids().contains(link.baseGtids())
            && link.gtids().contains(tip.gtids())
            && refused.skipping(() -> open(link)).isPresent()
            && addAndCheckTarget.test(link)) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean addLink(ArchivedBackup link, ArchivedBackup full) {
    boolean passesTarget = isTargetAfter(full) && BackupArchive.passesTarget(link, until);
    if (passesTarget) {
      beginPartial();
    }
    addFilesOf(link, /* fork= */ Optional.empty());
    tip = link;
    return passesTarget || (isTargetAfter(full) && hasReachedTime());
  }

  /**
   * Adds what a later source has of an earlier one's link. The link's end time proves nothing,
   * because both may have been writable then.
   */
  private boolean addInherited(ArchivedBackup link, ArchivedBackup full, GtidSet history) {
    ArchivedBackup kept = link.endingAt(link.gtidsWithin(history), link.baseUntil());
    if (history.contains(link.gtids())) {
      return addLink(kept, full);
    }
    if (tip.gtids().contains(kept.gtids()) || !history.contains(tip.gtids())) {
      return false;
    }
    // Only the file itself shows whether a time is before the fork.
    boolean mayPassTarget = isTargetAfter(full) && BackupArchive.passesTarget(kept, until);
    if (mayPassTarget) {
      beginPartial();
    }
    addFilesOf(link, Optional.of(kept.gtids()));
    tip = kept;
    return mayPassTarget && until instanceof BinlogRecoveryTarget.Transaction;
  }

  private void beginPartial() {
    beforePartial = Optional.of(gtidsBeforePartial());
  }

  private boolean isTargetAfter(ArchivedBackup full) {
    return switch (until) {
      case BinlogRecoveryTarget.Time(var time) -> !time.isBefore(full.until());
      case BinlogRecoveryTarget.Transaction(var gtid, _) -> !full.maxGtids().contains(gtid);
    };
  }

  private boolean hasReachedTime() {
    return until instanceof BinlogRecoveryTarget.Time(var time) && !time.isAfter(tip.until());
  }

  private void add(BackupChain.Route route) {
    for (ArchivedBackup link : route.links()) {
      if (route.cut().equals(Optional.of(link))) {
        beginPartial();
      }
      boolean isNeeded = !route.full().gtids().contains(link.gtids());
      if (isNeeded || new RefusedManifests().skipping(() -> open(link)).isPresent()) {
        addFilesOf(link, /* fork= */ Optional.empty());
      }
      tip = link;
    }
  }

  private void addFilesOf(ArchivedBackup link, Optional<GtidSet> fork) {
    // The first link after an upgrade's full backup may be from the previous release series.
    MysqlRestoreRules.checkNotOlder(link.manifest().version(), context.instance().version());
    open(link)
        .manifest()
        .objects()
        .forEach(object ->
            files.add(
                new LogFile(
                    link.place(),
                    object.key(),
                    object.bytes(),
                    link.gtids(),
                    beforePartial.isPresent(),
                    fork)));
  }

  private FoundBackup open(ArchivedBackup link) {
    return FoundBackup.of(link.place(), link.manifest(), archive.store(), context);
  }

  /** Leaves out the files before the target whose transactions a server has already. */
  public void skipReplayed(GtidSet executed) {
    files.removeIf(file -> !file.mayPassTarget() && executed.contains(file.gtids()));
  }

  /**
   * Returns the plan for a server with these transactions, unless it is known to have some that the
   * target lacks. Only the {@link BinlogReplay} shows that for sure.
   */
  public Optional<PointInTimePlan> continuing(GtidSet executed) {
    if (!gtidsAtEnd().contains(executed)) {
      return Optional.empty();
    }
    var rest = new PointInTimePlan(archive, tip, until, context);
    rest.files.addAll(files);
    rest.beforePartial = beforePartial;
    rest.skipReplayed(executed);
    return Optional.of(rest);
  }

  public BinlogRecoveryTarget until() {
    return until;
  }

  /** Returns the total size of the binary logs. */
  public long bytes() {
    return files.stream().mapToLong(LogFile::bytes).sum();
  }

  /** Returns the disk space for the file that is being replayed, and those that are prefetched. */
  public long stagingBytes() {
    return Math.min(bytes(), (prefetchedFiles() + 1) * largestFile());
  }

  private long largestFile() {
    return files.stream().mapToLong(LogFile::bytes).max().orElse(1);
  }

  /** Small files are limited by the latency, and large ones by the replay. */
  private int prefetchedFiles() {
    return Math.clamp(
        PREFETCH_BYTES / largestFile(), 1, ParallelTransfers.parallelismOf(context.instance()));
  }

  List<LogFile> files() {
    return List.copyOf(files);
  }

  /** Downloads the {@link #files} into a directory. */
  ParallelTransfers<LogFile, Path> downloadInto(Path directory) {
    return new ParallelTransfers<>(
        files.iterator(),
        prefetchedFiles(),
        file -> {
          Path target = directory.resolve(UUID.randomUUID().toString());
          open(archive.read(file.backup())).getFile(file.name(), target, _ -> {});
          return target;
        });
  }

  /** Returns the GTID set after the completely replayed backups. */
  GtidSet gtidsBeforePartial() {
    return beforePartial.orElse(tip.gtids());
  }

  /** Returns the GTID set if the recovery stops in none of the files. */
  GtidSet gtidsAtEnd() {
    return tip.gtids();
  }
}
