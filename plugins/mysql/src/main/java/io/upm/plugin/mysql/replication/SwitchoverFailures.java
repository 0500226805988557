package io.upm.plugin.mysql.replication;

import io.upm.spi.topology.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Remembers switchover steps that keep failing, so that clients aren't held until the deadline. A
 * new runtime only notices them later. Thread-safe.
 */
final class SwitchoverFailures {
  /** A prepared XA transaction or a rollback may end within this time. */
  private static final Duration TOLERANCE = Duration.ofSeconds(SwitchoverObstacles.WRITE_SECONDS);

  private record Series(Instant began, Instant ended, String message) {}

  private final Map<String, Series> bySourceUuid = new HashMap<>();

  /** Ignores steps that aren't part of a switchover. */
  synchronized void add(Step step, Instant began, Instant ended, String message) {
    String source = step.arguments().getOrDefault(MysqlSteps.OLD_SOURCE_UUID, "");
    if (source.isEmpty()) {
      return;
    }
    bySourceUuid.values().removeIf(series -> series.ended().plus(TOLERANCE).isBefore(began));
    bySourceUuid.merge(
        source,
        new Series(began, ended, message),
        (earlier, _) -> new Series(earlier.began(), ended, message));
  }

  synchronized Optional<MysqlObservation.StepFailure> lasting(String sourceUuid) {
    return Optional.ofNullable(bySourceUuid.get(sourceUuid))
        .filter(series -> !series.began().plus(TOLERANCE).isAfter(series.ended()))
        .map(series -> new MysqlObservation.StepFailure(series.ended(), series.message()));
  }
}
