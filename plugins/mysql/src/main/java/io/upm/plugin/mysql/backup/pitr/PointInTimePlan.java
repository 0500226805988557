package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.ParallelTransfers;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.RefusedManifests;
import io.upm.plugin.mysql.backup.MysqlRestoreRules;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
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

  /** The last backup that is replayed completely. */
  private ArchivedBackup tip;

  private Optional<ArchivedBackup> partial = Optional.empty();

  /** One object of a backup. */
  record LogFile(Place backup, String name, long bytes) {}

  private PointInTimePlan(FoundBackup full, BinlogRecoveryTarget until, ActionContext context) {
    this.until = until;
    this.archive = archiveOf(full);
    this.context = context;
    this.tip = ArchivedBackup.of(full);
  }

  private static BinlogArchive archiveOf(FoundBackup full) {
    return new BinlogArchive(full.place().parent(), full.storeForLogs());
  }

  /** Returns the end of the archived logs, or empty if none is newer than the backup. */
  public static Optional<BinlogRecoveryTarget> findLatest(FoundBackup full) {
    return Stream.of(
            archiveOf(full).head(),
            BackupArchive.open(full.place().parent(), full.store())
                .newest()
                .filter(ArchivedBackup::isBinlogBackup))
        .flatMap(Optional::stream)
        .map(ArchivedBackup::until)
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
      FoundBackup full, BinlogRecoveryTarget until, String text, ActionContext context) {
    ArchivedBackup base = ArchivedBackup.of(full);
    var ends = new ArrayList<ArchivedBackup>();
    var refused = new RefusedManifests();
    for (ArchivedBackup head : archiveOf(full).headsFor(until, refused)) {
      var plan = new PointInTimePlan(full, until, context);
      if (plan.followGeneration(base, head, refused)) {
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
   * Adds links until the target is reached, and returns whether it was. Refused links are skipped,
   * and the GTID sets show whether one was needed.
   */
  private boolean followGeneration(
      ArchivedBackup full, ArchivedBackup head, RefusedManifests refused) {
    boolean isAfterBackup =
        switch (until) {
          case BinlogRecoveryTarget.Time(var time) -> !time.isBefore(full.until());
          case BinlogRecoveryTarget.Transaction(var gtid) -> !full.maxGtids().contains(gtid);
        };
    List<Place> links = archive.linksAfter(full, head);
    try (var manifests = new ParallelTransfers<>(links.iterator(), PARALLEL_READS, archive::read)) {
      for (int done = 0; done < links.size(); done++) {
        context.progress(new ActionContext.Progress(done, links.size(), "finding the binary logs"));
        ArchivedBackup link = refused.skipping(manifests::next).orElse(null);
        // A source that was being replaced may have added a link that its successor doesn't
        // continue.
        if (link == null
            || !head.gtids().contains(link.gtids())
            || !tip.gtids().contains(link.baseGtids())
            || !link.gtids().contains(tip.gtids())
            || refused.skipping(() -> open(link)).isEmpty()) {
          continue;
        }
        addFilesOf(link);
        if (isAfterBackup && BackupArchive.passesTarget(link, until)) {
          partial = Optional.of(link);
          return true;
        }
        tip = link;
        if (isAfterBackup && hasReachedTime()) {
          return true;
        }
      }
    }
    // An idle source advances only the head.
    if (head.gtids().equals(tip.gtids()) && head.until().isAfter(tip.until())) {
      tip = head;
    }
    return isAfterBackup && hasReachedTime();
  }

  private boolean hasReachedTime() {
    return until instanceof BinlogRecoveryTarget.Time(var time) && !time.isAfter(tip.until());
  }

  private void add(BackupChain.Route route) {
    for (ArchivedBackup link : route.links()) {
      boolean isNeeded = !route.full().gtids().contains(link.gtids());
      if (isNeeded || new RefusedManifests().skipping(() -> open(link)).isPresent()) {
        addFilesOf(link);
      }
    }
    tip = route.whole().isEmpty() ? route.full() : route.whole().getLast();
    partial = route.cut();
  }

  private void addFilesOf(ArchivedBackup link) {
    MysqlRestoreRules.checkVersion(link.manifest().version(), context.instance().version());
    open(link)
        .manifest()
        .objects()
        .forEach(object -> files.add(new LogFile(link.place(), object.key(), object.bytes())));
  }

  private FoundBackup open(ArchivedBackup link) {
    return FoundBackup.of(link.place(), link.manifest(), archive.store(), context);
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
    return tip.gtids();
  }

  /** Returns the last backup, if it may be replayed only in part. */
  Optional<ArchivedBackup> partial() {
    return partial;
  }
}
