package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.kit.archive.LogArchiveSettings;
import io.upm.plugin.kit.archive.LogArchiver;
import io.upm.plugin.kit.backup.NewBackup;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.engine.BackgroundWork;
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
import java.util.Map;
import java.util.Optional;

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

  private final AgentContext agent;
  private final LogArchiver archiver = new LogArchiver(this::runRound);
  private volatile Optional<ArchivedBackup> head = Optional.empty();

  /**
   * When the archive last had all commits, or this unit became the source; empty on other units.
   */
  private volatile Optional<Instant> caughtUp = Optional.empty();

  private volatile String auditFinding = "";

  /** Whether an upload and an audit have ended since this agent found its unit to be the source. */
  private volatile boolean isVerified;

  private boolean isUploadUnfinished;
  private Instant nextAudit = Instant.MIN;
  private Instant nextPurge = Instant.MIN;

  public BinlogArchiver(AgentContext agent) {
    this.agent = agent;
  }

  static LogArchiveSettings settingsOf(Instance instance) {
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
    return "Take a full backup: upm backup %s -n %s"
        .formatted(instance.identity().set(), instance.identity().namespace());
  }

  private Duration runRound(LogArchiveSettings settings) {
    try (var logs = new ServerLogs(settings.instance(), agent.accounts())) {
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
      if (now.isAfter(nextPurge)) {
        nextPurge = now.plus(ROTATION_INTERVAL);
        new BinlogPurge(settings.instance(), agent.accounts())
            .run(
                logs,
                () ->
                    head.or(() -> openArchive(settings).head())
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

  private void archiveIfDue(LogArchiveSettings settings, ServerLogs logs, Instant now)
      throws SQLException {
    boolean isIdle = head.map(ArchivedBackup::gtids).equals(Optional.of(logs.executed()));
    if (isIdle) {
      caughtUp = Optional.of(now);
    }
    boolean isDue =
        head.map(last ->
                Duration.between(last.until(), now)
                        .abs()
                        .compareTo(isIdle ? IDLE_INTERVAL : ROTATION_INTERVAL)
                    >= 0)
            .orElse(true);
    if (isDue || isUploadUnfinished) {
      upload(settings, logs);
    }
    if (head.isPresent() && now.isAfter(nextAudit)) {
      auditFinding =
          isRestorable(settings, head.get(), logs)
              ? ""
              : "The archived binary logs don't lead from the newest backup to the current state. "
                  + backupAdvice(settings.instance());
      isVerified = true;
      nextAudit = now.plus(auditFinding.isEmpty() ? AUDIT_INTERVAL : ROTATION_INTERVAL);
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
    Optional<ArchivedBackup> full = BackupArchive.open(archive.set(), archive.store()).newestFull();
    if (full.isEmpty()) {
      return false;
    }
    Map<String, String> position = archive.audit(full.get(), current, logs.executed());
    if (!position.equals(current.manifest().position()) && logs.isWritable()) {
      uploader(settings).publishHead(position, agent.clock().instant());
    }
    return !position.containsKey(BinlogArchive.INCOMPLETE_SINCE);
  }

  private BinlogUploader uploader(LogArchiveSettings settings) {
    return new BinlogUploader(
        settings, agent, openArchive(settings), found -> head = Optional.of(found));
  }

  private BinlogArchive openArchive(LogArchiveSettings settings) {
    ObjectStore store = settings.store(agent);
    return new BinlogArchive(settings.backupLocation(store), store);
  }

  /** Archives every commit up to now, and returns the end of the recovery window. */
  Instant flush(Instance instance) {
    archiver.update(settingsOf(instance));
    return archiver.runBetweenRounds(
        settings -> {
          try (var logs = new ServerLogs(instance, agent.accounts())) {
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

  @Override
  public Health onProbe(Instance instance, Health health) {
    archiver.update(settingsOf(instance));
    Optional<Instant> since = caughtUp;
    if (since.isEmpty()) {
      return health;
    }
    String failure = archiver.lastFailure();
    if (!failure.isEmpty() || since.get().plus(RPO).isBefore(agent.clock().instant())) {
      String end =
          head.filter(_ -> auditFinding.isEmpty())
              .map(last -> last.until().toString())
              .orElse("backup");
      return withProblem(
          health,
          end,
          failure.isEmpty()
              ? "Archiving of binary logs is more than a minute behind. Check the BackupStore's status and the network."
              : "Binary logs can't be archived: " + failure);
    }
    if (head.isEmpty() || !isVerified) {
      return health;
    }
    return auditFinding.isEmpty()
        ? withEnd(health, "now")
        : withProblem(health, "backup", auditFinding);
  }

  private Health withProblem(Health health, String end, String problem) {
    return withEnd(health, end).withFact(Health.ADVICE + "binlogArchive", problem);
  }

  private Health withEnd(Health health, String end) {
    return health.withFact(
        Health.RESTORABLE_UNTIL,
        end + head.map(last -> last.position(BinlogArchive.GAPS)).orElse(""));
  }

  @Override
  public void close() {
    archiver.close();
  }
}
