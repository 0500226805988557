package io.upm.plugin.postgresql.replication;

import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Remember;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Times the shutdown of the primary. Its standbys stay connected until the very end, although it
 * refuses all clients, so after a grace period their connection no longer prevents a failover.
 * Pure.
 */
record SlowShutdown(PostgresSight sight) {

  /** Key of the fact with the time when the primary was first seen shutting down. */
  private static final String SINCE = "shutdownSince";

  /** A primary that exits in time sends all its WAL to the standbys, and needs no rewind. */
  private static final Duration GRACE = Duration.ofSeconds(10);

  /** Starts the clock. Call it only while a standby still streams from the primary. */
  Optional<Decision> noteStart() {
    return isStopping() && sight.memory().fact(SINCE).isEmpty()
        ? Optional.of(
            new Remember(
                sight.memory().with(SINCE, sight.at().toString()),
                sight.source() + " is shutting down"))
        : Optional.empty();
  }

  /** Resets the clock. Call it while the primary is writable. */
  Optional<Decision> noteEnd() {
    return sight
        .memory()
        .fact(SINCE)
        .map(_ -> new Remember(sight.memory().without(SINCE), sight.source() + " is writable"));
  }

  boolean isOverdue() {
    return isStopping()
        && sight
            .memory()
            .fact(SINCE)
            .filter(since -> !sight.at().isBefore(Instant.parse(since).plus(GRACE)))
            .isPresent();
  }

  private boolean isStopping() {
    return sight.refusal(sight.source()).filter(LoginRefusal::isStartingOrStopping).isPresent();
  }
}
