package io.upm.agent.supervise;

import java.time.Duration;

/**
 * Exponential backoff for engine starts and failed steps. After the first crash, the engine
 * restarts immediately. Times are nanoseconds of one monotonic clock.
 *
 * @param failures consecutive failures
 * @param notBeforeNanos earliest time of the next attempt
 */
record RestartBackoff(int failures, long notBeforeNanos) {
  static final Duration FIRST = Duration.ofSeconds(1);
  static final Duration LONGEST = Duration.ofSeconds(30);

  /** An engine that ran for this long has recovered. */
  static final Duration RECOVERED = Duration.ofMinutes(1);

  static RestartBackoff none(long nowNanos) {
    return new RestartBackoff(0, nowNanos);
  }

  /** Returns the backoff after the engine crashed. */
  RestartBackoff died(long nowNanos, Duration ranFor) {
    int before = ranFor.compareTo(RECOVERED) >= 0 ? 0 : failures;
    Duration pause = before == 0 ? Duration.ZERO : pauseAfter(before);
    return new RestartBackoff(before + 1, nowNanos + pause.toNanos());
  }

  /** Returns the backoff after a step failed. */
  RestartBackoff failed(long nowNanos) {
    return new RestartBackoff(failures + 1, nowNanos + pauseAfter(failures + 1).toNanos());
  }

  /** Allows an immediate attempt, because an input has changed. */
  RestartBackoff hurried(long nowNanos) {
    return new RestartBackoff(failures, nowNanos);
  }

  boolean pausing(long nowNanos) {
    return notBeforeNanos - nowNanos > 0;
  }

  private static Duration pauseAfter(int failures) {
    int doublings = Math.min(failures - 1, 16);
    Duration pause = FIRST.multipliedBy(1L << doublings);
    return pause.compareTo(LONGEST) > 0 ? LONGEST : pause;
  }
}
