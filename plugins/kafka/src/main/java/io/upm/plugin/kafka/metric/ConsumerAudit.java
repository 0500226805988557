package io.upm.plugin.kafka.metric;

import io.upm.plugin.kafka.client.LocalNode;
import io.upm.plugin.kit.PeriodicAdvice;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;

/**
 * Watches the consumer groups that this broker coordinates, and warns about stuck ones. The warning
 * doesn't affect readiness.
 */
public final class ConsumerAudit implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final StuckConsumers stuck = new StuckConsumers();
  private final InstantSource clock;
  private final PeriodicAdvice advice;

  public ConsumerAudit(InstantSource clock) {
    this.clock = clock;
    this.advice = new PeriodicAdvice(clock);
  }

  /** Adds the last warning, and starts a check in the background if one is due. */
  public Health addTo(Health health, LocalNode node) {
    return advice.addTo(health, () -> check(node));
  }

  boolean isStuck(PartitionLag lag) {
    return stuck.isStuck(lag);
  }

  private Map<String, String> check(LocalNode node) {
    List<PartitionLag> lags = new GroupLags(node, TIMEOUT).read();
    stuck.observe(lags, clock.instant());
    Instance.Identity unit = node.instance().identity();
    return stuck
        .describe(lags)
        .map(names ->
            ("Consumers are connected, but their offsets have not advanced for %d minutes"
                    + ": %s. Check their logs. To see the lag, run: upm top %s"
                    + " -n %s")
                .formatted(
                    StuckConsumers.STUCK_AFTER.toMinutes(), names, unit.set(), unit.namespace()))
        .map(message -> Map.of("consumers", message))
        .orElse(Map.of());
  }

  @Override
  public void close() {
    advice.close();
  }
}
