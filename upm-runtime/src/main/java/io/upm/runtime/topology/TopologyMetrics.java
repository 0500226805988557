package io.upm.runtime.topology;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import java.time.Duration;

/** The metrics of the topology reconcilers. No series is per object, so cardinality is bounded. */
final class TopologyMetrics {
  private final CompositeMeterRegistry registry = new CompositeMeterRegistry();

  void add(MeterRegistry target) {
    registry.add(target);
  }

  /**
   * Records one observation, excluding the time to update Services.
   *
   * @param outcome {@code ready}, {@code not-ready} or {@code failed}
   */
  void recordObservation(String kind, String outcome, Duration duration) {
    Timer.builder("upm_topology_look")
        .description("Observations of topologies")
        .tag("kind", kind)
        .tag("outcome", outcome)
        .register(registry)
        .record(duration);
  }

  /**
   * Counts one step.
   *
   * @param step the kind of step, of which each plugin has a small number
   */
  void countStep(String kind, String step, boolean succeeded) {
    registry
        .counter(
            "upm_topology_steps",
            "kind",
            kind,
            "step",
            step,
            "outcome",
            succeeded ? "done" : "failed")
        .increment();
  }
}
