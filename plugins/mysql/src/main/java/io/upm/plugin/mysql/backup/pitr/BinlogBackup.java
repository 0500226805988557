package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.kit.backup.NewBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.WantedEncoding;
import io.upm.plugin.kit.ownership.GuardedBackupAction;
import io.upm.plugin.kit.recovery.AccidentJournal;
import io.upm.plugin.kit.recovery.AccidentRecorder;
import io.upm.plugin.mysql.MysqlActions;
import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.LocalMysql;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.records.catalog.ArchiveReport.Gap;
import io.upm.records.catalog.ArchiveReportCodec;
import io.upm.records.catalog.CatalogKeys;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.BackupDescriptor;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Archives the binary logs since the set's last backup, whichever unit took it. Each closed file
 * becomes an object, and the manifest records the GTID sets before and after them. They allow a
 * point-in-time recovery from a full backup.
 */
public final class BinlogBackup extends GuardedBackupAction<BackupParameters> {
  public static final String NAME = "binlog-backup";

  /** The position key for the location of the backup that this one continues. */
  static final String BASE = BackupDescriptor.BASE;

  /** The pattern of its object names, which are the server's file names. */
  static final Pattern FILE = Pattern.compile("binlog\\.\\d{6,10}");

  /**
   * The logs that are not archived yet.
   *
   * @param files the files that hold them
   * @param since the GTID set that they continue from
   * @param reached the archived GTID set afterwards
   * @param until the time up to which every commit is then archived
   */
  private record Pending(List<BinlogFile> files, GtidSet since, GtidSet reached, Instant until) {
    long count() {
      return reached.minus(since).count();
    }
  }

  public BinlogBackup(InstantSource clock) {
    super(MysqlEngine.DESCRIPTOR, NAME, BackupParameters.class, clock);
  }

  @Override
  protected boolean isLogBackup() {
    return true;
  }

  @Override
  public String description() {
    return "Stores the binary logs since the last backup at the same destination, for"
        + " point-in-time recovery.";
  }

  @Override
  public ActionResult run(BackupParameters parameters, ActionContext context) {
    try (NewBackup backup = begin(parameters, context)) {
      Place set = backup.place().parent();
      BackupArchive archive = BackupArchive.open(set, backup.store());
      ArchivedBackup base =
          archive
              .newest()
              .orElseThrow(() ->
                  PluginException.user(
                      "there is no backup in %s to continue from: take a %s or %s first"
                          .formatted(
                              set, MysqlActions.LOGICAL_BACKUP, MysqlActions.PHYSICAL_BACKUP)));
      GtidSet archived = archive.archivedGtids(base);
      Pending pending =
          LocalMysql.query(
              context,
              session ->
                  findPending(
                      base,
                      archived,
                      session,
                      MysqlDataLayout.of(context.instance()).binaryLogs()));
      Map<String, String> position = position(base, pending, upload(backup, pending, context));
      position.putAll(describeGap(archive, base, pending));
      var stored = new HashMap<>(position);
      String keyId =
          WantedEncoding.of(parameters.compression(), parameters.encryption(), context).keyId();
      stored.putAll(
          recordAccidents(
              pending,
              archive,
              new BinlogArchive(set, backup.store()).accidents(),
              keyId,
              context));
      backup.publish(stored);
      return backup.result(
          "%d transactions are archived in %s; any time from %s to %s can be restored"
              .formatted(
                  pending.count(),
                  backup.place(),
                  position.get(CatalogKeys.FROM),
                  position.get(CatalogKeys.UNTIL)),
          position);
    }
  }

  /** Returns the position values that report the logs which are missing before this backup. */
  private static Map<String, String> describeGap(
      BackupArchive archive, ArchivedBackup base, Pending pending) {
    if (!base.isFull()) {
      return Map.of();
    }
    // Only the source advances the time. A replica may lack transactions because it lags.
    boolean isSource = pending.until().isAfter(base.until());
    if (archive.hasGapBefore(pending.since(), base)
        || (isSource && archive.hasDivergedFrom(pending.reached(), base))) {
      return Map.of(BackupDescriptor.LOG_GAP, "true");
    }
    List<Gap> gaps = archive.gapBeforeArchiving(pending.since());
    return gaps.isEmpty()
        ? Map.of()
        : Map.of(CatalogKeys.GAPS, ArchiveReportCodec.formatGaps(gaps));
  }

  private Map<String, String> recordAccidents(
      Pending pending,
      BackupArchive archive,
      AccidentJournal journal,
      String keyId,
      ActionContext context) {
    Instance unit = context.instance();
    var log =
        new AccidentRecorder.Log(
            pending.since().count(),
            pending.reached().count(),
            BinlogAccidentScan.of(pending.files(), unit, context.accounts()),
            () -> archive.newestBinlogBackup().map(ArchivedBackup::manifest));
    var author = new AccidentJournal.Author(MysqlEngine.DESCRIPTOR.engine(), unit, NAME, keyId);
    return new AccidentRecorder().record(log, journal, author, clock().instant());
  }

  private Pending findPending(
      ArchivedBackup base, GtidSet archived, MysqlSession session, Path directory)
      throws SQLException {
    GtidSet known = base.gtids();
    var logs = new ServerLogs(session);
    if (logs.hasReusedGtids(base, directory)) {
      throw PluginException.user(
          "This unit's data were reset to a state before %s, so take a %s or %s"
              .formatted(base.place(), MysqlActions.LOGICAL_BACKUP, MysqlActions.PHYSICAL_BACKUP));
    }
    // Every commit that was acknowledged before this time is in the following query's result.
    Instant now = clock().instant();
    GtidSet executed = logs.executed();
    boolean same = executed.equals(known);
    if (known.contains(executed) && (!same || archived.equals(known))) {
      // A lagging replica doesn't know what it is missing, so it can't extend the window.
      boolean all = same && !logs.isReplica();
      return new Pending(List.of(), known, known, all ? notBeforeBase(base, now) : base.until());
    }
    GtidSet unknown = known.minus(executed);
    if (!unknown.isEmpty()) {
      throw PluginException.user(
          ("%s is archived, but this unit doesn't have it. Its history has diverged,"
                      + " so take a")
                  .formatted(unknown)
              + " %s or %s".formatted(MysqlActions.LOGICAL_BACKUP, MysqlActions.PHYSICAL_BACKUP));
    }
    boolean isReplica = logs.isReplica();
    BinlogSelection files = logs.flush(archived);
    GtidSet since = files.continuesFrom(archived) ? archived : known;
    return new Pending(
        files.filesAfter(since),
        since,
        files.reached().plus(known),
        isReplica ? Instant.EPOCH : notBeforeBase(base, now));
  }

  private static Instant notBeforeBase(ArchivedBackup base, Instant time) {
    return time.isAfter(base.until()) ? time : base.until();
  }

  /** Uploads the files and returns the commit times of their transactions. */
  private static CommitTimeRange upload(NewBackup backup, Pending pending, ActionContext context) {
    Path directory = MysqlDataLayout.of(context.instance()).binaryLogs();
    long total = pending.files().stream().mapToLong(BinlogFile::bytes).sum();
    var times = new CommitTimeRange(pending.since());
    long before = 0;
    for (BinlogFile file : pending.files()) {
      if (context.cancelled()) {
        throw PluginException.retryable("the backup was cancelled", null);
      }
      long sum = before;
      scan(directory.resolve(file.name()), times);
      backup.putFile(
          file.name(),
          directory.resolve(file.name()),
          bytes -> context.progress(new ActionContext.Progress(sum + bytes, total, "archiving")));
      before += file.bytes();
    }
    return times;
  }

  static void scan(Path file, CommitTimeRange times) {
    try {
      LogScan.read(file, times);
    } catch (IOException e) {
      throw PluginException.user(
          "binary log %s can't be archived: %s".formatted(file.getFileName(), e.getMessage()), e);
    }
  }

  private static Map<String, String> position(
      ArchivedBackup base, Pending pending, CommitTimeRange times) {
    var position = new LinkedHashMap<String, String>();
    position.put(BASE, base.place().toString());
    position.put(ArchivedBackup.GTID_BASE, pending.since().toString());
    position.put(ArchivedBackup.GTID_SET, pending.reached().toString());
    times.first().ifPresent(time -> position.put("firstTransaction", time.toString()));
    times.last().ifPresent(time -> position.put(ArchivedBackup.LAST, time.toString()));
    position.put(CatalogKeys.FROM, base.from().toString());
    Instant last = notBeforeBase(base, times.last().orElse(Instant.EPOCH));
    position.put(
        CatalogKeys.UNTIL, (pending.until().isAfter(last) ? pending.until() : last).toString());
    return position;
  }
}
