package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.spi.PluginException;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.store.ObjectStore;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Archives a unit's WAL on a thread of its own, also while the server is stopped, and looks now and
 * then whether the archive still leads from the newest base backup to the present.
 */
public final class WalArchiver implements AutoCloseable {
  /** Fact of a unit's health: what is wrong with archiving, and what to do. */
  public static final String FACT = Health.ADVICE + "walArchive";

  private static final Duration PAUSE = Duration.ofMillis(250);
  private static final Duration RETRY = Duration.ofSeconds(5);
  private static final Duration AUDIT = Duration.ofMinutes(10);
  private static final Duration AUDIT_AGAIN = Duration.ofMinutes(1);

  private final AgentContext agent;
  private final AtomicLong failures = new AtomicLong();
  private @Nullable ScheduledExecutorService thread;
  private boolean closed;
  private volatile @Nullable Instance instance;
  private volatile String failure = "";

  /** What the last audit has found; null before the first, and on a replica. */
  private volatile @Nullable String finding;

  private Instant nextAttempt = Instant.MIN;
  private Instant nextAudit = Instant.MIN;

  public WalArchiver(AgentContext agent) {
    this.agent = agent;
  }

  /** Says what the instance is now, and begins if it wants its WAL archived. */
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
      } else if (agent.clock().instant().isAfter(nextAudit)) {
        String found = audit(settings, DatabaseLife.of(ready.data()));
        nextAudit = agent.clock().instant().plus(found.isEmpty() ? AUDIT : AUDIT_AGAIN);
        finding = found;
      }
      failure = "";
    } catch (RuntimeException e) {
      failures.incrementAndGet();
      String why = e instanceof PluginException ? String.valueOf(e.getMessage()) : e.toString();
      failure = "WAL can't be archived, and fills the volume: " + ArchiveSettings.reworded(why);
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
      if (!FileWork.get("a file of pg_wal can't be read", () -> shipment.ship(name))) {
        return false;
      }
      failure = "";
    }
    return true;
  }

  private String audit(ArchiveSettings settings, String life) {
    ObjectStore store = settings.store(agent);
    var shelf = new WalShelf(settings.set(), life, store);
    return BaseBackups.of(settings.set(), life, store)
        .findFirst()
        .map(newest -> shelf.route(newest.point()).gap())
        .orElseGet(
            () -> Optional.of("%s has no base backup of these data".formatted(settings.set())))
        .map(why ->
            "the present can't be restored, as %s: make %sa physical-backup"
                .formatted(why, why.endsWith(WalShelf.STRAY) ? "a switchover, and then " : ""))
        .orElse("");
  }

  /** With {@link #FACT} where something is wrong. */
  public Health tell(Health health) {
    String wrong = failure.isEmpty() ? Objects.requireNonNullElse(finding, "") : failure;
    return wrong.isEmpty() ? health : health.withFact(FACT, wrong);
  }

  /** For monitoring; none where nothing is archived. They move also while the store hangs. */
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

  /** What is under way is given up; its file stays ready. */
  @Override
  public synchronized void close() {
    closed = true;
    if (thread != null) {
      thread.shutdownNow();
      thread.close();
    }
  }
}
