package io.upm.agent.supervise;

import io.upm.agent.plugin.EngineTarget;
import io.upm.agent.report.Status;
import io.upm.agent.report.StatusHolder;
import io.upm.host.plugin.PluginDrainedException;
import io.upm.host.plugin.PluginFault;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Health;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Probes the engine every second on its own thread, independently of the supervisor. */
final class Prober {
  private static final Logger LOG = LoggerFactory.getLogger(Prober.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** The interval while the engine starts, so that it becomes ready as early as possible. */
  private static final Duration STARTUP_INTERVAL = Duration.ofMillis(200);

  private static final int QUICK_PROBES = 50;

  /** The minimum interval, even if the engine reports changes more often. */
  private static final Duration MIN_INTERVAL = Duration.ofMillis(50);

  /** A probe limits itself to 3 seconds. One that does not is cancelled after this time. */
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);

  private static final Health TIMED_OUT = Health.down("the probe timed out");

  private final Supplier<Optional<ProbeTarget>> watched;
  private final StatusHolder board;
  private final BiConsumer<ProbeTarget, Health> onResult;
  private final ProbeCrossCheck crossCheck;

  /**
   * @param onResult called for each result that is published
   */
  Prober(
      Supplier<Optional<ProbeTarget>> watched,
      StatusHolder board,
      BiConsumer<ProbeTarget, Health> onResult,
      ProbeCrossCheck crossCheck) {
    this.crossCheck = crossCheck;
    this.watched = watched;
    this.board = board;
    this.onResult = onResult;
  }

  void start() {
    Thread.ofVirtual().name("prober").start(this::run);
  }

  private void run() {
    try {
      int failures = 0;
      while (true) {
        long version = board.latest().version();
        Optional<ProbeTarget> current = watched.get();
        boolean alive = current.isPresent() && probe(current.get());
        if (alive) {
          boolean isReady =
              board.latest().value().probe().filter(last -> last.health().ready()).isPresent();
          failures = isReady ? 0 : failures + 1;
          awaitNextProbe(
              current.orElseThrow(), isReady ? INTERVAL : intervalAfterFailures(failures));
        } else if (current.isPresent()) {
          Thread.sleep(intervalAfterFailures(++failures));
        } else {
          failures = 0;
          board.awaitAfter(version, INTERVAL);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** A slow start needs the CPU more than it needs to be noticed at once. */
  private static Duration intervalAfterFailures(int failures) {
    return failures <= QUICK_PROBES ? STARTUP_INTERVAL : INTERVAL;
  }

  /** Waits until the next probe is due, or the engine reports a change. */
  private static void awaitNextProbe(ProbeTarget current, Duration interval)
      throws InterruptedException {
    long began = System.nanoTime();
    boolean notified;
    try {
      notified =
          current
              .target()
              .plugin()
              .lifecycle()
              .call(
                  "awaitNews",
                  lifecycle -> lifecycle.awaitNews(current.target().instance(), interval));
    } catch (PluginDrainedException | PluginException | PluginFault e) {
      LOG.debug("cannot wait for changes in the engine: {}", e.getMessage());
      notified = false;
    }
    Duration remaining = (notified ? MIN_INTERVAL : interval).minusNanos(System.nanoTime() - began);
    if (remaining.isPositive()) {
      Thread.sleep(remaining);
    }
  }

  private boolean probe(ProbeTarget current) throws InterruptedException {
    long begin = System.nanoTime();
    Health health;
    try {
      health = callProbe(current.target());
    } catch (PluginDrainedException e) {
      // The next probe calls the new plugin.
      return false;
    } catch (RuntimeException e) {
      if (PluginFaults.isFault(e)) {
        health = lastHealth(current, String.valueOf(e.getMessage()));
        publishResult(current, health, begin);
        return health.alive();
      }
      health = Health.down(String.valueOf(e.getMessage()));
    }
    if (crossCheck.accepts(current, health, board.latest().value())) {
      publishResult(current, health, begin);
    }
    return health.alive();
  }

  private static Health callProbe(EngineTarget target) throws InterruptedException {
    // Do not start more probes while one ignores its interrupt.
    if (target.plugin().plugin().running().contains("probe")) {
      Thread.sleep(INTERVAL);
      return TIMED_OUT;
    }
    try {
      return AbandonableCall.run(
          PROBE_TIMEOUT,
          () ->
              target
                  .plugin()
                  .lifecycle()
                  .call(
                      "probe",
                      lifecycle ->
                          Objects.requireNonNull(
                              lifecycle.probe(target.instance()), "it returned null")));
    } catch (TimeoutException e) {
      return TIMED_OUT;
    }
  }

  /** A fault of the plugin says nothing about the engine, so the same process keeps its health. */
  private Health lastHealth(ProbeTarget current, String fault) {
    Status status = board.latest().value();
    return status
        .probe()
        .filter(_ -> status.process().pid() == current.run().pid())
        .map(Status.Probe::health)
        .map(last ->
            new Health(last.alive(), last.ready(), last.role(), fault, last.facts(), Map.of()))
        .orElseGet(() -> Health.down(fault));
  }

  private void publishResult(ProbeTarget current, Health health, long begin) {
    var probe =
        new Status.Probe(
            unreadyIfJoining(health), System.currentTimeMillis(), System.nanoTime() - begin);
    onResult.accept(current, health);
    board.update(
        status -> status.process().pid() == current.run().pid() ? status.withProbe(probe) : status);
    board.markInitialized();
  }

  /** This follows the cross-check, because the previous plugin version may not know the fact. */
  private static Health unreadyIfJoining(Health health) {
    String reason = health.facts().get(Health.JOINING);
    return reason == null || !health.ready()
        ? health
        : new Health(health.alive(), false, health.role(), reason, health.facts(), health.gauges());
  }
}
