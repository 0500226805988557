package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.kit.archive.LogArchiveSettings;
import io.upm.plugin.kit.archive.LogArchiver;
import io.upm.plugin.kit.backup.NewBackup;
import io.upm.plugin.kit.ownership.FolderGuard;
import io.upm.plugin.kit.standby.SetHistories;
import io.upm.plugin.mysql.client.BackgroundWork;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlHealthFacts;
import io.upm.records.catalog.ArchiveReport;
import io.upm.records.catalog.ArchiveReport.State;
import io.upm.records.catalog.ArchiveReportCodec;
import io.upm.records.catalog.CatalogKeys;
import io.upm.records.standby.SetHistory;
import io.upm.spi.PluginException;
import io.upm.spi.action.BackupDescriptor;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.store.ObjectStore;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Archives the binary logs while this unit is the source, checks the archive, and purges archived
 * logs on every unit.
 */
public final class BinlogArchiver implements BackgroundWork {

  public static final Map<String, String> VARIABLES =
      Map.of(
          "destination",
          "BINLOG_ARCHIVE_DESTINATION",
          "endpoint",
          "BINLOG_ARCHIVE_ENDPOINT",
          "region",
          "BINLOG_ARCHIVE_REGION",
          "compression",
          "BINLOG_ARCHIVE_COMPRESSION",
          "encryption",
          "BINLOG_ARCHIVE_ENCRYPTION",
          "secretMount",
          "BINLOG_ARCHIVE_SECRET_MOUNT");

  /** Together with the pause between rounds, this leaves half of the RPO for the upload. */
  private static final Duration ROTATION_INTERVAL = Duration.ofSeconds(25);

  private static final Duration RPO = Duration.ofMinutes(1);

  /** How often an idle source confirms that the archive is still current. */
  private static final Duration IDLE_INTERVAL = Duration.ofMinutes(5);

  private static final Duration AUDIT_INTERVAL = Duration.ofMinutes(10);

  /** A new agent or source doesn't know for how long archiving has already been failing. */
  private static final Duration FIRST_ROUND_TIMEOUT = Duration.ofSeconds(20);

  private final AgentContext agent;
  private final Server server;
  private final FolderGuard guard = new FolderGuard();
  private final LogArchiver archiver = new LogArchiver(this::runRound);
  private final BinlogUploader.Attempts attempts = new BinlogUploader.Attempts();
  private volatile Optional<ArchivedBackup> head = Optional.empty();

  /**
   * When the archive last had all commits, or this unit became the source; empty on other units.
   */
  private volatile Optional<Instant> caughtUp = Optional.empty();

  private volatile String auditFinding = "";
  private volatile ArchiveReport.@Nullable Start oldestBackup;

  /** Whether an upload and an audit have ended since this agent found its unit to be the source. */
  private volatile boolean isVerified;

  /** The last probe's {@code super_read_only}; empty if it didn't read that. */
  private volatile Optional<Boolean> probedReadOnly = Optional.empty();

  /** Whether the archive had all of the source's commits at the last check. */
  private boolean isIdle;

  private boolean isUploadUnfinished;
  private Instant nextAudit = Instant.MIN;
  private Instant lastPurge = Instant.EPOCH;

  /** Opens a session with the unit's server. */
  interface Server {
    ServerLogs open(Instance instance) throws SQLException;
  }

  public BinlogArchiver(AgentContext agent) {
    this(agent, instance -> new ServerLogs(instance, agent.accounts()));
  }

  BinlogArchiver(AgentContext agent, Server server) {
    this.agent = agent;
    this.server = server;
  }

  public static LogArchiveSettings settingsOf(Instance instance) {
    return new LogArchiveSettings(VARIABLES, instance);
  }

  /** Adds to a full backup's result that this archiver continues it, if it does. */
  public static Map<String, String> markIfContinued(
      Map<String, String> values, NewBackup backup, Instance instance) {
    var marked = new HashMap<>(values);
    LogArchiveSettings settings = settingsOf(instance);
    if (settings.isEnabled() && settings.backupLocation().equals(backup.place().parent())) {
      marked.put(BackupDescriptor.LOG_ARCHIVE, "true");
    }
    return marked;
  }

  static String backupAdvice(Instance instance) {
    return "Take a full backup, unless one is in progress: upm backup %s -n %s"
        .formatted(instance.identity().set(), instance.identity().namespace());
  }

  Duration runRound(LogArchiveSettings settings) {
    if (!needsSession(agent.clock().instant())) {
      return LogArchiver.RETRY_INTERVAL;
    }
    try (var logs = server.open(settings.instance())) {
      Instant now = agent.clock().instant();
      if (!logs.isWritable()) {
        isVerified = false;
        caughtUp = Optional.empty();
        head = Optional.empty();
        nextAudit = Instant.MIN;
      } else if (caughtUp.isEmpty()) {
        caughtUp = Optional.of(now);
      }
      // This comes first, so that a failing upload doesn't keep older logs on the volume.
      if (hasElapsed(ROTATION_INTERVAL, lastPurge, now)) {
        lastPurge = now;
        new BinlogPurge(settings.instance(), agent.accounts())
            .run(
                logs,
                () ->
                    head.or(() -> openArchive(settings).trustedHead())
                        .map(ArchivedBackup::gtids)
                        .orElse(GtidSet.EMPTY));
      }
      if (caughtUp.isPresent()) {
        archiveIfDue(settings, logs, now);
      }
      return LogArchiver.RETRY_INTERVAL;
    } catch (SQLException e) {
      throw MysqlFailure.queryFailed(e);
    }
  }

  /**
   * An idle source finds new commits in the session of the next purge, which is as often as a busy
   * one uploads them.
   */
  private boolean needsSession(Instant now) {
    boolean isSource = caughtUp.isPresent();
    boolean hasSameRole = probedReadOnly.equals(Optional.of(!isSource));
    return !hasSameRole
        || !archiver.lastFailure().isEmpty()
        || hasElapsed(ROTATION_INTERVAL, lastPurge, now)
        || (isSource && (isUploadDue(now) || now.isAfter(nextAudit)));
  }

  private boolean isUploadDue(Instant now) {
    Duration interval = isIdle ? IDLE_INTERVAL : ROTATION_INTERVAL;
    return isUploadUnfinished
        || head.map(last -> hasElapsed(interval, last.until(), now)).orElse(true);
  }

  /** A clock that was set back must not suspend archiving. */
  private static boolean hasElapsed(Duration interval, Instant since, Instant now) {
    return Duration.between(since, now).abs().compareTo(interval) >= 0;
  }

  private void archiveIfDue(LogArchiveSettings settings, ServerLogs logs, Instant now)
      throws SQLException {
    isIdle = head.map(ArchivedBackup::gtids).equals(Optional.of(logs.executed()));
    if (isIdle) {
      caughtUp = Optional.of(now);
    }
    if (isUploadDue(now)) {
      upload(settings, logs);
    }
    if (head.isPresent() && now.isAfter(nextAudit)) {
      auditFinding =
          isRestorable(settings, head.get(), logs)
              ? ""
              : "The archived binary logs don't lead from the newest backup to the current state. "
                  + backupAdvice(settings.instance());
      // A promoted set may not have recorded its predecessor before its first audit.
      Duration retry = isVerified ? ROTATION_INTERVAL : Duration.ZERO;
      isVerified = true;
      nextAudit = now.plus(auditFinding.isEmpty() ? AUDIT_INTERVAL : retry);
    }
  }

  private void upload(LogArchiveSettings settings, ServerLogs logs) throws SQLException {
    Instant began = agent.clock().instant();
    isUploadUnfinished = true;
    head = uploader(settings).run(logs);
    isUploadUnfinished = false;
    caughtUp = Optional.of(began);
  }

  private boolean isRestorable(LogArchiveSettings settings, ArchivedBackup current, ServerLogs logs)
      throws SQLException {
    BinlogArchive archive = openArchive(settings);
    SetHistory history =
        new SetHistories(archive.store(), settings.mountedSecret(agent)).read(archive.set());
    var allLogs = new BinlogHistory(history, archive.store());
    List<ArchivedBackup> fulls =
        history.differsFromFolder()
            ? allLogs.fullBackups()
            : BackupArchive.open(archive.set(), archive.store()).oldestAndNewestFull();
    if (fulls.isEmpty()) {
      oldestBackup = ArchiveReport.Start.NONE;
      return false;
    }
    oldestBackup =
        ArchiveReport.Start.of(
            fulls.getFirst().until(), fulls.getFirst().place().parent().toString(), history);
    Map<String, String> position =
        history.crossesFolders()
            ? allLogs.audit(fulls, current, logs.executed())
            : archive.audit(fulls.getLast(), current, logs.executed());
    if (!position.equals(current.manifest().position())
        && logs.isWritable()
        && !history.endsInOtherSet()) {
      uploader(settings).publishHead(position, agent.clock().instant());
    }
    return !position.containsKey(CatalogKeys.INCOMPLETE_SINCE);
  }

  private BinlogUploader uploader(LogArchiveSettings settings) {
    guard.checkArchiving(settings, agent);
    return new BinlogUploader(
        settings, agent, openArchive(settings), attempts, found -> head = Optional.of(found));
  }

  private BinlogArchive openArchive(LogArchiveSettings settings) {
    ObjectStore store = settings.store(agent);
    return new BinlogArchive(settings.backupLocation(store), store);
  }

  /** Archives every commit up to now, and returns the end of the recovery window. */
  public Instant flush(Instance instance) {
    archiver.update(settingsOf(instance));
    return archiver.runBetweenRounds(
        settings -> {
          try (var logs = server.open(instance)) {
            if (!logs.isWritable()) {
              throw PluginException.user(
                  "this unit is not the source: run the action on the source");
            }
            upload(settings, logs);
            nextAudit = Instant.MIN;
            return head.orElseThrow(() ->
                    PluginException.user(
                        "There is no backup to continue from. " + backupAdvice(instance)))
                .until();
          } catch (SQLException e) {
            throw MysqlFailure.queryFailed(e);
          }
        },
        RPO);
  }

  /**
   * Archives the last commits of a source that has become read-only, and returns all its
   * transactions.
   */
  public GtidSet finish(Instance instance, Duration timeout) {
    return archiver.runBetweenRounds(
        settings -> {
          try (var logs = server.open(instance)) {
            Optional<GtidSet> archived = uploader(settings).finish(logs).map(ArchivedBackup::gtids);
            if (logs.isWritable() || !archived.equals(Optional.of(logs.executed()))) {
              throw PluginException.retryable(
                  "the archive lacks some of the source's transactions", null);
            }
            return archived.orElseThrow();
          } catch (SQLException e) {
            throw MysqlFailure.queryFailed(e);
          }
        },
        timeout);
  }

  @Override
  public Health onProbe(Instance instance, Health health) {
    probedReadOnly =
        Optional.ofNullable(health.facts().get(MysqlHealthFacts.SUPER_READ_ONLY))
            .map(Boolean::valueOf);
    archiver.update(settingsOf(instance));
    Optional<Instant> since = caughtUp;
    if (since.isEmpty()) {
      return health;
    }
    String failure = archiver.lastFailure();
    Duration allowedDelay = isVerified ? RPO : FIRST_ROUND_TIMEOUT;
    if (!failure.isEmpty() || since.get().plus(allowedDelay).isBefore(agent.clock().instant())) {
      return withProblem(
          health,
          isVerified && head.isPresent() ? State.FAILING : State.UNCHECKED,
          failure.isEmpty()
              ? "Archiving of binary logs is behind. Check the BackupStore's status and the network."
              : "Binary logs can't be archived: " + failure);
    }
    if (head.isEmpty() || !isVerified) {
      return health;
    }
    return auditFinding.isEmpty()
        ? withReport(health, State.CURRENT)
        : withProblem(health, State.FAILING, auditFinding);
  }

  private Health withProblem(Health health, State state, String problem) {
    return withReport(health, state).withFact(Health.ADVICE + "binlogArchive", problem);
  }

  private Health withReport(Health health, State state) {
    Instant end = head.filter(_ -> auditFinding.isEmpty()).map(ArchivedBackup::until).orElse(null);
    return ArchiveReportCodec.addTo(
        health,
        new ArchiveReport(state, end, head.map(ArchivedBackup::gaps).orElse(List.of()))
            .startingAt(isVerified ? oldestBackup : null));
  }

  @Override
  public void close() {
    archiver.close();
  }
}
