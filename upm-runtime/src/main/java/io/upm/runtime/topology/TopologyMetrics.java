package io.upm.runtime.topology;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.upm.runtime.topology.catalog.ObjectKey;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/** The metrics of the topology reconcilers. No series is per object, so cardinality is bounded. */
final class TopologyMetrics {
  private final CompositeMeterRegistry registry = new CompositeMeterRegistry();
  private final Map<ObjectKey, StandbyLag> standbys = new ConcurrentHashMap<>();
  private final Map<ObjectKey, Gauge> refusals = new ConcurrentHashMap<>();

  private record StandbyLag(AtomicReference<Instant> currentUntil, Gauge gauge) {}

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

  /** The lag keeps growing while no unit reports how current it is. */
  void recordStandby(ObjectKey key, Optional<Instant> currentUntil, InstantSource clock) {
    StandbyLag lag =
        standbys.computeIfAbsent(
            key,
            _ -> {
              var until = new AtomicReference<>(clock.instant());
              return new StandbyLag(
                  until,
                  Gauge.builder(
                          "upm_standby_lag_seconds",
                          () ->
                              Math.max(
                                  0, Duration.between(until.get(), clock.instant()).toSeconds()))
                      .description("How far a standby is behind its source, beyond its delay")
                      .tags("set_namespace", key.namespace(), "set", key.name())
                      .register(registry));
            });
    currentUntil.ifPresent(lag.currentUntil()::set);
  }

  void forgetStandby(ObjectKey key) {
    Optional.ofNullable(standbys.remove(key)).ifPresent(lag -> registry.remove(lag.gauge()));
  }

  /** The series exists only while the set ignores a record. */
  void recordRefusal(ObjectKey key, boolean isRefusing) {
    if (isRefusing) {
      refusals.computeIfAbsent(
          key,
          _ ->
              Gauge.builder("upm_standby_record_refused", () -> 1)
                  .description(
                      "The set ignores an unauthenticated or damaged record of a standby or source")
                  .tags("set_namespace", key.namespace(), "set", key.name())
                  .register(registry));
    } else {
      Optional.ofNullable(refusals.remove(key)).ifPresent(registry::remove);
    }
  }
}
