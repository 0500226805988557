package io.upm.agent.supervise;

import io.upm.agent.report.Status;
import io.upm.agent.report.StatusHolder;
import io.upm.host.plugin.PluginDrainedException;
import io.upm.host.plugin.PluginFault;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Health;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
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

  private final Supplier<Optional<ProbeTarget>> watched;
  private final StatusHolder board;
  private final Consumer<ProbeTarget> onAnswer;

  /**
   * @param onAnswer called for each probe that the engine answered
   */
  Prober(
      Supplier<Optional<ProbeTarget>> watched, StatusHolder board, Consumer<ProbeTarget> onAnswer) {
    this.watched = watched;
    this.board = board;
    this.onAnswer = onAnswer;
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
          failures = 0;
          awaitNextProbe(current.orElseThrow());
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
  private static void awaitNextProbe(ProbeTarget current) throws InterruptedException {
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
                  lifecycle -> lifecycle.awaitNews(current.target().instance(), INTERVAL));
    } catch (PluginDrainedException | PluginException | PluginFault e) {
      LOG.debug("cannot wait for changes in the engine: {}", e.getMessage());
      notified = false;
    }
    Duration remaining = (notified ? MIN_INTERVAL : INTERVAL).minusNanos(System.nanoTime() - began);
    if (remaining.isPositive()) {
      Thread.sleep(remaining);
    }
  }

  private boolean probe(ProbeTarget current) throws InterruptedException {
    long begin = System.nanoTime();
    var call = new FutureTask<>(() -> callProbe(current));
    Thread thread = Thread.ofVirtual().name("probe").start(call);
    Optional<Health> found;
    try {
      found = call.get(PROBE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      call.cancel(true);
      publishResult(current, Health.down("the probe timed out"), begin);
      // Do not start more probes while one ignores the interrupt.
      thread.join();
      return true;
    } catch (ExecutionException e) {
      LOG.error("probe", e);
      found = Optional.of(Health.down("the probe failed: " + e.getCause()));
    }
    found.ifPresent(health -> publishResult(current, health, begin));
    return found.map(Health::alive).orElse(false);
  }

  private static Optional<Health> callProbe(ProbeTarget current) {
    EngineTarget target = current.target();
    try {
      return Optional.of(
          target
              .plugin()
              .lifecycle()
              .call("probe", lifecycle -> lifecycle.probe(target.instance())));
    } catch (PluginDrainedException e) {
      // The next probe calls the new plugin.
      return Optional.empty();
    } catch (PluginException | PluginFault e) {
      return Optional.of(Health.down(String.valueOf(e.getMessage())));
    }
  }

  private void publishResult(ProbeTarget current, Health health, long begin) {
    var probe = new Status.Probe(health, System.currentTimeMillis(), System.nanoTime() - begin);
    if (health.alive()) {
      onAnswer.accept(current);
    }
    board.update(status ->
        status.process().pid() == current.run().pid()
            ? new Status(
                status.plugin(),
                status.revision(),
                status.process(),
                Optional.of(probe),
                status.config(),
                status.accounts(),
                status.fullVolumes(),
                status.container())
            : status);
    board.markInitialized();
  }
}
