package io.upm.plugin.postgresql.replication;

import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Remember;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Times the shutdown of the primary. Its standbys stay connected until the very end, although it
 * refuses all clients, so after a grace period their connection no longer prevents a failover. Has
 * no side effects.
 */
record SlowShutdown(PostgresSituation situation) {

  /** Key of the fact with the time when the primary was first seen shutting down. */
  private static final String SINCE = "shutdownSince";

  /** A primary that exits in time sends all its WAL to the standbys, and needs no rewind. */
  private static final Duration GRACE_PERIOD = Duration.ofSeconds(10);

  /** Starts the clock. Call it only while a standby still streams from the primary. */
  Optional<Decision> recordStart() {
    return isStopping() && situation.memory().fact(SINCE).isEmpty()
        ? Optional.of(
            new Remember(
                situation.memory().with(SINCE, situation.at().toString()),
                situation.primaryName() + " is shutting down"))
        : Optional.empty();
  }

  /** Resets the clock. Call it while the primary is writable. */
  Optional<Decision> recordEnd() {
    return situation
        .memory()
        .fact(SINCE)
        .map(_ ->
            new Remember(
                situation.memory().without(SINCE), situation.primaryName() + " is writable"));
  }

  boolean isOverdue() {
    return isStopping()
        && situation
            .memory()
            .fact(SINCE)
            .filter(since -> !situation.at().isBefore(Instant.parse(since).plus(GRACE_PERIOD)))
            .isPresent();
  }

  private boolean isStopping() {
    return situation
        .refusal(situation.primaryName())
        .filter(LoginRefusal::isStartingOrStopping)
        .isPresent();
  }
}
