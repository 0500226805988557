package io.upm.records.time;

import java.time.Duration;

/**
 * The delay before a retry, which doubles with each failure. Has no side effects.
 *
 * @param initial the delay after the first failure
 */
public record ExponentialBackoff(Duration initial, Duration max) {
  /** More would overflow, and turn even a millisecond into weeks. */
  private static final int MAX_DOUBLINGS = 31;

  /** Returns the delay after this many failures in a row. None counts as one. */
  public Duration delayAfter(int failures) {
    Duration delay = initial.multipliedBy(1L << Math.clamp(failures - 1L, 0, MAX_DOUBLINGS));
    return delay.compareTo(max) < 0 ? delay : max;
  }
}
