package io.upm.agent.supervise;

import io.upm.records.time.ExponentialBackoff;
import java.time.Duration;

/**
 * Exponential backoff for engine starts and failed steps. After the first crash, the engine
 * restarts immediately. Times are nanoseconds of one monotonic clock.
 *
 * @param failures consecutive failures
 * @param notBeforeNanos earliest time of the next attempt
 */
record RestartBackoff(int failures, long notBeforeNanos) {
  static final Duration INITIAL_DELAY = Duration.ofSeconds(1);
  private static final ExponentialBackoff DELAYS =
      new ExponentialBackoff(INITIAL_DELAY, Duration.ofSeconds(30));

  /** An engine that ran for this long has recovered. */
  static final Duration RESET_AFTER = Duration.ofMinutes(1);

  static RestartBackoff none(long nowNanos) {
    return new RestartBackoff(0, nowNanos);
  }

  /** Returns the backoff after the engine crashed. */
  RestartBackoff afterCrash(long nowNanos, Duration ranFor) {
    int before = ranFor.compareTo(RESET_AFTER) >= 0 ? 0 : failures;
    Duration delay = before == 0 ? Duration.ZERO : DELAYS.delayAfter(before);
    return new RestartBackoff(before + 1, nowNanos + delay.toNanos());
  }

  /** Returns the backoff after a step failed. */
  RestartBackoff afterFailure(long nowNanos) {
    return new RestartBackoff(failures + 1, nowNanos + DELAYS.delayAfter(failures + 1).toNanos());
  }

  /** Allows an immediate attempt, because an input has changed. */
  RestartBackoff withoutDelay(long nowNanos) {
    return new RestartBackoff(failures, nowNanos);
  }

  boolean isDelaying(long nowNanos) {
    return notBeforeNanos - nowNanos > 0;
  }
}
