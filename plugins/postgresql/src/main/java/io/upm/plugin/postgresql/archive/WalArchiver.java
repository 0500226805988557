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
  private static final Duration PAUSE = Duration.ofMillis(250);
  private static final Duration RETRY = Duration.ofSeconds(5);
  private static final Duration AUDIT = Duration.ofMinutes(10);
  private static final Duration AUDIT_AGAIN = Duration.ofMinutes(1);

  /** Half of the time that a Pod's grace period leaves after the server has stopped. */
  private static final Duration FINAL_SHIPMENT = Duration.ofSeconds(10);

  private final AgentContext agent;
  private final AtomicLong failures = new AtomicLong();
  private @Nullable ScheduledExecutorService thread;
  private boolean closed;
  private volatile @Nullable Instance instance;
  private volatile String failure = "";

  /** The result of the last audit; null before the first one, and on a standby. */
  private volatile @Nullable String finding;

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
  public synchronized void follow(Instance current) {
    instance = current;
    if (thread == null && !closed && new ArchiveSettings(current).isOn()) {
      thread = Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().name("wal").factory());
      var _ = thread.scheduleWithFixedDelay(this::work, 0, PAUSE.toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  private void work() {
    var settings = new ArchiveSettings(Objects.requireNonNull(instance));
    if (!settings.isOn() || agent.clock().instant().isBefore(nextAttempt)) {
      return;
    }
    try {
      ReadyWal ready = ReadyWal.of(settings.instance());
      for (ReadyWal each : ReadyWal.all(settings.instance())) {
        if (!ship(settings, each)) {
          nextAttempt = agent.clock().instant().plus(RETRY);
        }
      }
      if (ready.isStandby() || !PostgresLayout.of(settings.instance()).exchange().hasData()) {
        finding = null;
        nextAudit = Instant.MIN;
      } else if (agent.clock().instant().isAfter(nextAudit) || hasChanged(settings, ready)) {
        audit(settings, ready);
      }
      failure = "";
    } catch (RuntimeException e) {
      failures.incrementAndGet();
      String why = e instanceof PluginException ? String.valueOf(e.getMessage()) : e.toString();
      failure =
          "WAL can't be archived, and is filling the volume: " + ArchiveSettings.reworded(why);
      nextAttempt = agent.clock().instant().plus(RETRY);
    }
  }

  private boolean ship(ArchiveSettings settings, ReadyWal ready) {
    List<String> names = ready.names();
    if (names.isEmpty()) {
      return true;
    }
    var shipment = new WalShipment(settings, ready, agent);
    for (String name : names) {
      if (!FileWork.get("a file in pg_wal can't be read", () -> shipment.ship(name))) {
        return false;
      }
      failure = "";
      if (name.matches(LocalWal.SEGMENT) && ready.equals(ReadyWal.of(settings.instance()))) {
        knownRelease = name;
      }
    }
    return true;
  }

  /** A changed key, or a segment that something else has released, requires an immediate audit. */
  private boolean hasChanged(ArchiveSettings settings, ReadyWal ready) {
    Instant now = agent.clock().instant();
    if (!"".equals(finding) || now.isBefore(nextChangeCheck)) {
      return false;
    }
    nextChangeCheck = now.plus(RETRY);
    return !settings.encoding(agent).keyId().equals(auditedKey)
        || new LocalWal(ready.data()).newestDone().compareTo(knownRelease) > 0;
  }

  private void audit(ArchiveSettings settings, ReadyWal ready) {
    String key = settings.encoding(agent).keyId();
    String released = new LocalWal(ready.data()).newestDone();
    String found = new ArchiveAudit(settings, agent).run(ready);
    auditedKey = key;
    knownRelease = released;
    nextAudit = agent.clock().instant().plus(found.isEmpty() ? AUDIT : AUDIT_AGAIN);
    finding = found;
  }

  /** Adds {@link #FACT} if something is wrong. */
  public Health tell(Health health) {
    String wrong = failure.isEmpty() ? Objects.requireNonNullElse(finding, "") : failure;
    return wrong.isEmpty() ? health : health.withFact(FACT, wrong);
  }

  /**
   * Returns the values for metrics, or none if archiving is off. They keep changing while the
   * object store hangs.
   */
  public Map<String, String> figures(Instance current) {
    if (!new ArchiveSettings(current).isOn()) {
      return Map.of();
    }
    int pending = 0;
    long waited = 0;
    for (ReadyWal ready : ReadyWal.all(current)) {
      List<String> names = ready.names();
      pending += names.size();
      if (!names.isEmpty()) {
        waited =
            Math.max(waited, ready.waited(names.getFirst(), agent.clock().instant()).toSeconds());
      }
    }
    var figures = new HashMap<String, String>();
    figures.put("pending", String.valueOf(pending));
    figures.put("waited", String.valueOf(waited));
    figures.put("failures", String.valueOf(failures.get()));
    String found = finding;
    if (found != null) {
      figures.put("restorable", found.isEmpty() ? "1" : "0");
    }
    return figures;
  }

  /**
   * A server completes its last WAL file when it shuts down, and the volume may be deleted next. So
   * the files of a stopped server get a last attempt. Files that aren't uploaded stay marked as
   * ready.
   */
  @Override
  public synchronized void close() {
    if (thread != null && !closed) {
      shipAfterShutdown(thread, new ArchiveSettings(Objects.requireNonNull(instance)));
      thread.shutdownNow();
      thread.close();
    }
    closed = true;
  }

  private void shipAfterShutdown(ScheduledExecutorService executor, ArchiveSettings settings) {
    ReadyWal ready = ReadyWal.of(settings.instance());
    if (!settings.isOn() || Files.exists(ready.data().resolve("postmaster.pid"))) {
      return;
    }
    try {
      executor
          .submit(() -> ship(settings, ready))
          .get(FINAL_SHIPMENT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      LOG.warn("the last WAL files were not archived, and stay on the volume: {}", e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
