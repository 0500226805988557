package io.upm.plugin.kit;

import io.upm.spi.PluginException;
import io.upm.spi.instance.Health;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a slow check of a ready engine in the background, and adds its findings to the engine's
 * health. A probe never waits for the check, because it must report a hanging engine at once.
 */
public final class PeriodicAdvice implements AutoCloseable {
  private static final Duration INTERVAL = Duration.ofSeconds(30);

  /** A finding is checked more often, so that it disappears soon after the user has fixed it. */
  private static final Duration INTERVAL_WITH_FINDINGS = Duration.ofSeconds(10);

  private final InstantSource clock;
  private volatile Map<String, String> findings = Map.of();
  private @Nullable Thread running;
  private Instant lastStart = Instant.MIN;
  private boolean closed;

  public PeriodicAdvice(InstantSource clock) {
    this.clock = clock;
  }

  /**
   * Adds the last findings, and starts the check if it is due.
   *
   * @param check returns messages by topic. It must time out by itself. If it throws a {@link
   *     PluginException}, the previous findings stay.
   */
  public synchronized Health addTo(Health health, Supplier<Map<String, String>> check) {
    if (!health.ready() || closed) {
      return health;
    }
    Instant due = lastStart.plus(findings.isEmpty() ? INTERVAL : INTERVAL_WITH_FINDINGS);
    if ((running == null || !running.isAlive()) && !clock.instant().isBefore(due)) {
      lastStart = clock.instant();
      running = Thread.ofVirtual().name("periodic-advice").start(() -> run(check));
    }
    Health advised = health;
    for (var finding : findings.entrySet()) {
      advised = advised.withFact(Health.ADVICE + finding.getKey(), finding.getValue());
    }
    return advised;
  }

  private void run(Supplier<Map<String, String>> check) {
    try {
      findings = Map.copyOf(check.get());
    } catch (PluginException e) {
      // The probe itself reports an engine that doesn't answer.
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (running != null) {
      running.interrupt();
    }
  }
}
