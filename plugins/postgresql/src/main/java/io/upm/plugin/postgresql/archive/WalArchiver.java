package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.spi.PluginException;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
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
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);
  private static final Duration AUDIT_INTERVAL = Duration.ofMinutes(10);
  private static final Duration AUDIT_RETRY_INTERVAL = Duration.ofMinutes(1);

  /** Half of the time that a Pod's grace period leaves after the server has stopped. */
  private static final Duration FINAL_UPLOAD_TIMEOUT = Duration.ofSeconds(10);

  /** Archiving is behind once a segment has waited for this long. */
  private static final Duration MAX_DELAY = Duration.ofMinutes(1);

  private final AgentContext agent;
  private final AtomicLong failures = new AtomicLong();
  private @Nullable ScheduledExecutorService thread;
  private boolean closed;
  private volatile @Nullable Instance instance;
  private volatile String failure = "";

  /** The result of the last audit; null before the first one, and on a standby. */
  private volatile @Nullable String auditResult;

  /** When the segment that is being uploaded was completed; null if there is none. */
  private volatile @Nullable Instant pendingSince;

  private Instant nextAttempt = Instant.MIN;
  private Instant nextAudit = Instant.MIN;
  private Instant nextChangeCheck = Instant.MIN;
  private String auditedKey = "";

  /** The newest segment that this agent has released, or that was released at the last audit. */
  private String knownRelease = "";

  public WalArchiver(AgentContext agent) {
    this.agent = agent;
  }

  /** Records the current instance, and starts archiving if it is enabled. */
  public synchronized void update(Instance current) {
    instance = current;
    if (thread == null && !closed && new ArchiveSettings(current).isEnabled()) {
      thread = Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().name("wal").factory());
      var _ =
          thread.scheduleWithFixedDelay(
              this::archiveAndAudit, 0, POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  private void archiveAndAudit() {
    var settings = new ArchiveSettings(Objects.requireNonNull(instance));
    if (!settings.isEnabled() || agent.clock().instant().isBefore(nextAttempt)) {
      return;
    }
    try {
      ReadyWal ready = ReadyWal.of(settings.instance());
      for (ReadyWal each : ReadyWal.all(settings.instance())) {
        if (!uploadAll(settings, each)) {
          nextAttempt = agent.clock().instant().plus(RETRY_INTERVAL);
        }
      }
      pendingSince = null;
      if (ready.isStandby() || !PostgresLayout.of(settings.instance()).exchange().hasData()) {
        auditResult = null;
        nextAudit = Instant.MIN;
      } else if (agent.clock().instant().isAfter(nextAudit) || needsEarlyAudit(settings, ready)) {
        audit(settings, ready);
      }
      failure = "";
    } catch (RuntimeException e) {
      failures.incrementAndGet();
      String reason = e instanceof PluginException ? String.valueOf(e.getMessage()) : e.toString();
      failure =
          "WAL can't be archived, and is filling the volume: "
              + ArchiveSettings.withEnvFieldName(reason);
      nextAttempt = agent.clock().instant().plus(RETRY_INTERVAL);
    }
  }

  private boolean uploadAll(ArchiveSettings settings, ReadyWal ready) {
    List<String> names = ready.names();
    if (names.isEmpty()) {
      return true;
    }
    var uploader = new WalUploader(settings, ready, agent);
    for (String name : names) {
      Instant now = agent.clock().instant();
      Instant completed = now.minus(ready.waitingTime(name, now));
      pendingSince = completed;
      if (!FileWork.get("a file in pg_wal can't be read", () -> uploader.archiveFile(name))) {
        return false;
      }
      failure = "";
      if (name.matches(LocalWal.SEGMENT) && ready.equals(ReadyWal.of(settings.instance()))) {
        knownRelease = name;
        new ArchivedTime(settings.instance()).record(completed);
      }
    }
    return true;
  }

  /** A changed key, or a segment that something else has released, requires an immediate audit. */
  private boolean needsEarlyAudit(ArchiveSettings settings, ReadyWal ready) {
    Instant now = agent.clock().instant();
    if (!"".equals(auditResult) || now.isBefore(nextChangeCheck)) {
      return false;
    }
    nextChangeCheck = now.plus(RETRY_INTERVAL);
    return !settings.encoding(agent).keyId().equals(auditedKey)
        || new LocalWal(ready.data()).newestDone().compareTo(knownRelease) > 0;
  }

  private void audit(ArchiveSettings settings, ReadyWal ready) {
    String key = settings.encoding(agent).keyId();
    String released = new LocalWal(ready.data()).newestDone();
    String found = new ArchiveAudit(settings, agent).run(ready);
    auditedKey = key;
    knownRelease = released;
    nextAudit =
        agent.clock().instant().plus(found.isEmpty() ? AUDIT_INTERVAL : AUDIT_RETRY_INTERVAL);
    auditResult = found;
  }

  /** Returns why the last attempt failed; empty if it didn't. */
  String lastFailure() {
    return failure;
  }

  /** Adds how far the data can be restored, and {@link #FACT} if something is wrong. */
  public Health report(Health health) {
    String problem = failure.isEmpty() ? Objects.requireNonNullElse(auditResult, "") : failure;
    Health reported =
        restorableUntil().map(end -> health.withFact(Health.RESTORABLE_UNTIL, end)).orElse(health);
    return problem.isEmpty() ? reported : reported.withFact(FACT, problem);
  }

  /** Returns empty on a standby, and before the first contact with the object store has ended. */
  private Optional<String> restorableUntil() {
    Instance current = instance;
    String audit = auditResult;
    Instant pending = pendingSince;
    boolean isBehind =
        !failure.isEmpty()
            || (pending != null && pending.plus(MAX_DELAY).isBefore(agent.clock().instant()));
    if (current == null || (audit == null && !isBehind) || ReadyWal.of(current).isStandby()) {
      return Optional.empty();
    }
    if (audit != null && !audit.isEmpty()) {
      return Optional.of("backup");
    }
    return Optional.of(
        isBehind
            ? new ArchivedTime(current).read().map(Instant::toString).orElse("backup")
            : "now");
  }

  /**
   * Returns the values for metrics, or none if archiving is off. They keep changing while the
   * object store hangs.
   */
  public Map<String, String> metricValues(Instance current) {
    if (!new ArchiveSettings(current).isEnabled()) {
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
    metricValues.put("failures", String.valueOf(failures.get()));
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
  public synchronized void close() {
    if (thread != null && !closed) {
      uploadAfterShutdown(thread, new ArchiveSettings(Objects.requireNonNull(instance)));
      thread.shutdownNow();
      thread.close();
    }
    closed = true;
  }

  private void uploadAfterShutdown(ScheduledExecutorService executor, ArchiveSettings settings) {
    ReadyWal ready = ReadyWal.of(settings.instance());
    if (!settings.isEnabled() || Files.exists(ready.data().resolve("postmaster.pid"))) {
      return;
    }
    try {
      executor
          .submit(() -> uploadAll(settings, ready))
          .get(FINAL_UPLOAD_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      LOG.warn("the last WAL files were not archived, and stay on the volume: {}", e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
