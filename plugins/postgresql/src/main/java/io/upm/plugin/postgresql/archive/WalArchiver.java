package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.Futures;
import io.upm.plugin.kit.archive.LogArchiveSettings;
import io.upm.plugin.kit.archive.LogArchiver;
import io.upm.plugin.kit.archive.RecentUploads;
import io.upm.plugin.kit.backup.ParallelTransfers;
import io.upm.plugin.kit.ownership.FolderGuard;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.records.catalog.ArchiveReport;
import io.upm.records.catalog.ArchiveReport.Gap;
import io.upm.records.catalog.ArchiveReport.State;
import io.upm.records.catalog.ArchiveReportCodec;
import io.upm.spi.PluginException;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.store.StoredObject;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Archives a unit's WAL on its own thread, also while the server is stopped. It periodically checks
 * that the archive still leads from the newest base backup to the current state.
 */
public final class WalArchiver implements AutoCloseable {
  /** The health fact that says what is wrong with archiving, and what to do. */
  public static final String FACT = Health.ADVICE + "walArchive";

  private static final Logger LOG = LoggerFactory.getLogger(WalArchiver.class);
  private static final String UNREADABLE = "a file in pg_wal can't be read";
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
  private static final Duration RETRY_INTERVAL = LogArchiver.RETRY_INTERVAL;
  private static final Duration AUDIT_WAIT = Duration.ofSeconds(1);
  private static final Duration AUDIT_INTERVAL = Duration.ofMinutes(10);
  private static final Duration AUDIT_RETRY_INTERVAL = Duration.ofMinutes(1);

  /** A new set's warning must end soon after its first backup. Such an audit is two listings. */
  private static final Duration FIRST_BACKUP_INTERVAL = Duration.ofSeconds(5);

  /** Half of the time that a Pod's grace period leaves after the server has stopped. */
  private static final Duration FINAL_UPLOAD_TIMEOUT = Duration.ofSeconds(10);

  /** Archiving is behind once a segment has waited for this long. */
  private static final Duration MAX_DELAY = Duration.ofMinutes(1);

  private final AgentContext agent;
  private final ArchivedTimeline archivedTimeline;
  private final RollbackGuard rollback;
  private final ExecutorService auditor = Executors.newVirtualThreadPerTaskExecutor();
  private final LocalAccidents accidents = new LocalAccidents();
  private final FolderGuard guard = new FolderGuard();
  private final LogArchiver archiver = new LogArchiver(this::archiveAndAudit);
  private final RecentUploads<StoredObject> recentUploads = new RecentUploads<>(StoredObject::key);
  private volatile @Nullable Instance instance;

  /** The result of the last audit; null before the first one, and on a standby. */
  private volatile @Nullable String auditResult;

  private volatile List<Gap> earlierGaps = List.of();
  private volatile ArchiveReport.@Nullable Start oldestBackup;
  private final KnownBaseBackups knownBackups = new KnownBaseBackups();

  /** Whether the last round failed before its audit. */
  private volatile boolean hasUploadFailed;

  /** When the segment that is being uploaded was completed; null if there is none. */
  private volatile @Nullable Instant pendingSince;

  private @Nullable Future<ArchiveAudit.Result> runningAudit;
  private @Nullable RuntimeException auditFailure;
  private Instant nextAudit = Instant.MIN;
  private Instant nextChangeCheck = Instant.MIN;
  private String auditedKey = "";

  /** The newest segment that this agent has released, or that was released at the last audit. */
  private String knownRelease = "";

  public WalArchiver(AgentContext agent) {
    this.agent = agent;
    this.archivedTimeline = new ArchivedTimeline(agent);
    this.rollback = new RollbackGuard(agent);
  }

  /** Records the current instance, and starts archiving if it is enabled. */
  public void update(Instance current) {
    instance = current;
    archiver.update(ArchiveSettings.of(current));
  }

  LocalAccidents accidents() {
    return accidents;
  }

  private Duration archiveAndAudit(LogArchiveSettings settings) {
    ReadyWal ready = ReadyWal.of(settings.instance());
    boolean complete = true;
    try {
      if (ready.isStandby()) {
        archivedTimeline.readOnce(settings, ready.data());
      }
      for (ReadyWal each : ReadyWal.all(settings.instance())) {
        complete &= uploadAll(settings, each);
      }
    } catch (RuntimeException e) {
      hasUploadFailed = true;
      throw e;
    }
    hasUploadFailed = false;
    pendingSince = null;
    if (ready.isStandby() || !PostgresLayout.of(settings.instance()).exchange().hasData()) {
      forgetAudit();
    } else if (agent.clock().instant().isAfter(nextAudit) || needsEarlyAudit(settings, ready)) {
      continueAudit(settings, ready);
    }
    return complete ? POLL_INTERVAL : RETRY_INTERVAL;
  }

  /**
   * Uploads files in parallel, but publishes them in order, so that the archive never has a gap.
   */
  private boolean uploadAll(LogArchiveSettings settings, ReadyWal ready) {
    rollback.checkEndOfArchive(settings, ready);
    List<String> names = ready.names();
    if (names.isEmpty()) {
      return true;
    }
    var uploader = new WalUploader(settings, ready, agent, recentUploads, guard);
    try (var uploads =
        new ParallelTransfers<>(
            names.iterator(),
            ParallelTransfers.parallelismOf(settings.instance()),
            name -> FileWork.get(UNREADABLE, () -> uploader.upload(name)))) {
      for (String name : names) {
        Instant now = agent.clock().instant();
        Instant completed = now.minus(ready.waitingTime(name, now));
        pendingSince = completed;
        Optional<WalUploader.Upload> upload = uploads.next();
        if (upload.isEmpty() || !rollback.allows(settings, ready, upload.get())) {
          return false;
        }
        FileWork.run(UNREADABLE, () -> uploader.publishAndRelease(upload.get(), accidents));
        archiver.clearFailure();
        if (name.matches(LocalWal.SEGMENT) && ready.equals(ReadyWal.of(settings.instance()))) {
          knownRelease = name;
          new ArchivedTime(settings.instance()).record(completed);
        }
      }
    }
    return true;
  }

  /** A changed key, or a segment that something else has released, requires an immediate audit. */
  private boolean needsEarlyAudit(LogArchiveSettings settings, ReadyWal ready) {
    Instant now = agent.clock().instant();
    if (!"".equals(auditResult) || now.isBefore(nextChangeCheck)) {
      return false;
    }
    nextChangeCheck = now.plus(RETRY_INTERVAL);
    return !settings.encoding(agent).keyId().equals(auditedKey)
        || new LocalWal(ready.data()).newestDone().compareTo(knownRelease) > 0;
  }

  private Future<ArchiveAudit.Result> startAudit(LogArchiveSettings settings, ReadyWal ready) {
    auditedKey = settings.encoding(agent).keyId();
    knownRelease = new LocalWal(ready.data()).newestDone();
    nextAudit = Instant.MIN;
    return auditor.submit(() -> {
      // An audit records the gaps that it finds.
      guard.checkArchiving(settings, agent);
      return new ArchiveAudit(settings, agent, knownBackups).run(ready);
    });
  }

  /** An audit lists all WAL since the newest backup, so the uploads don't wait for a slow one. */
  private void continueAudit(LogArchiveSettings settings, ReadyWal ready) {
    Future<ArchiveAudit.Result> audit =
        runningAudit == null ? startAudit(settings, ready) : runningAudit;
    runningAudit = null;
    try {
      ArchiveAudit.Result result = Futures.await("the archive's audit", audit, AUDIT_WAIT);
      // A promoted set may not have recorded its predecessor before its first audit.
      boolean isFirst = auditResult == null;
      earlierGaps = result.earlierGaps();
      oldestBackup = result.start();
      auditResult = result.advice();
      auditFailure = null;
      nextAudit =
          agent
              .clock()
              .instant()
              .plus(
                  result.advice().isEmpty()
                      ? AUDIT_INTERVAL
                      : result.hasBaseBackup() && !isFirst
                          ? AUDIT_RETRY_INTERVAL
                          : FIRST_BACKUP_INTERVAL);
    } catch (TimeoutException stillRunning) {
      runningAudit = audit;
    } catch (RuntimeException e) {
      auditFailure = e;
    }
    // A failure stays in the status until another audit has succeeded.
    if (auditFailure != null) {
      throw auditFailure;
    }
  }

  private void forgetAudit() {
    if (runningAudit != null) {
      runningAudit.cancel(true);
    }
    runningAudit = null;
    auditFailure = null;
    auditResult = null;
    oldestBackup = null;
    nextAudit = Instant.MIN;
  }

  /** Returns why the last attempt failed; empty if it didn't. */
  String lastFailure() {
    String reason = archiver.lastFailure();
    if (reason.isEmpty()) {
      return "";
    }
    return hasUploadFailed
        ? "WAL can't be archived, and is filling the volume: " + reason
        : "The WAL archive can't be checked: " + reason;
  }

  /** Adds how far the data can be restored, and {@link #FACT} if something is wrong. */
  public Health report(Health health) {
    String failure = lastFailure();
    String problem = failure.isEmpty() ? Objects.requireNonNullElse(auditResult, "") : failure;
    Optional<ArchiveReport> end = archiveReport();
    if (problem.isEmpty() && end.isPresent() && isDelayed()) {
      problem =
          "Archiving of WAL is more than a minute behind. Check the BackupStore's status and the network.";
    }
    Health reported = end.map(report -> ArchiveReportCodec.addTo(health, report)).orElse(health);
    Instance current = instance;
    if (current != null
        && ArchiveSettings.of(current).isEnabled()
        && ReadyWal.of(current).isStandby()) {
      reported = archivedTimeline.addTo(reported, current);
    }
    return problem.isEmpty() ? reported : reported.withFact(FACT, problem);
  }

  private boolean isDelayed() {
    Instant pending = pendingSince;
    return pending != null && pending.plus(MAX_DELAY).isBefore(agent.clock().instant());
  }

  /** Returns empty on a standby, and before the first contact with the object store has ended. */
  private Optional<ArchiveReport> archiveReport() {
    Instance current = instance;
    String audit = auditResult;
    boolean isBehind = !lastFailure().isEmpty() || isDelayed();
    if (current == null || (audit == null && !isBehind) || ReadyWal.of(current).isStandby()) {
      return Optional.empty();
    }
    boolean isComplete = "".equals(audit);
    State state =
        audit == null ? State.UNCHECKED : isComplete && !isBehind ? State.CURRENT : State.FAILING;
    Instant end = isComplete && isBehind ? new ArchivedTime(current).read().orElse(null) : null;
    return Optional.of(new ArchiveReport(state, end, earlierGaps).startingAt(oldestBackup));
  }

  /**
   * Returns the values for metrics, or none if archiving is off. They keep changing while the
   * object store hangs.
   */
  public Map<String, String> metricValues(Instance current) {
    if (!ArchiveSettings.of(current).isEnabled()) {
      return Map.of();
    }
    int pending = 0;
    long waited = 0;
    for (ReadyWal ready : ReadyWal.all(current)) {
      List<String> names = ready.names();
      pending += names.size();
      if (!names.isEmpty()) {
        waited =
            Math.max(
                waited, ready.waitingTime(names.getFirst(), agent.clock().instant()).toSeconds());
      }
    }
    var metricValues = new HashMap<String, String>();
    metricValues.put("pending", String.valueOf(pending));
    metricValues.put("waited", String.valueOf(waited));
    metricValues.put("failures", String.valueOf(archiver.failureCount()));
    String found = auditResult;
    if (found != null) {
      metricValues.put("restorable", found.isEmpty() ? "1" : "0");
    }
    return metricValues;
  }

  /**
   * A server completes its last WAL file when it shuts down, and the volume may be deleted next. So
   * the files of a stopped server get a last attempt. Files that aren't uploaded stay marked as
   * ready.
   */
  @Override
  public void close() {
    Optional.ofNullable(instance).ifPresent(this::uploadAfterShutdown);
    archiver.close();
    auditor.shutdownNow();
    auditor.close();
  }

  /**
   * Archives all WAL of a cleanly stopped primary, including the incomplete file with its shutdown
   * checkpoint. A successor that forks after that record can be followed without a rewind.
   *
   * @return the position of that record
   */
  public String finishWithShutdownCheckpoint(Instance stopped, Duration timeout) {
    ReadyWal ready = ReadyWal.of(stopped);
    Map<String, String> control =
        PostgresPrograms.of(stopped).controlData(agent.processes(), ready.data());
    ShutdownPoint.requireCleanShutdown(control);
    FileWork.run(
        UNREADABLE,
        () ->
            ready.markReady(
                Objects.requireNonNull(control.get("Latest checkpoint's REDO WAL file"))));
    update(stopped);
    if (!archiver.runBetweenRounds(settings -> uploadAll(settings, ready), timeout)) {
      throw PluginException.retryable("the last WAL files were not archived", null);
    }
    return Objects.requireNonNull(control.get(ShutdownPoint.CHECKPOINT));
  }

  private void uploadAfterShutdown(Instance stopped) {
    ReadyWal ready = ReadyWal.of(stopped);
    if (!ArchiveSettings.of(stopped).isEnabled()
        || Files.exists(ready.data().resolve("postmaster.pid"))) {
      return;
    }
    try {
      archiver.runBetweenRounds(settings -> uploadAll(settings, ready), FINAL_UPLOAD_TIMEOUT);
    } catch (PluginException e) {
      LOG.warn("the last WAL files were not archived, and stay on the volume: {}", e.toString());
    }
  }
}
