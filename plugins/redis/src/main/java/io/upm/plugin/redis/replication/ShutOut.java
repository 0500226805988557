package io.upm.plugin.redis.replication;

import java.time.Duration;

/**
 * Computes how long a source may still accept writes after its replicas were detached.
 *
 * <p>Redis records the second of each replica's last acknowledgement, and once a second counts the
 * replicas within {@code min-replicas-max-lag} ({@code refreshGoodSlavesCount} in {@code
 * replication.c}, unchanged from 7.0 to 8.8). Rounding adds up to one second to the lag, and the
 * periodic count adds up to another.
 */
final class ShutOut {
  /** The {@code min-replicas-max-lag} that UPM sets, in seconds. */
  static final int LAG = 2;

  /**
   * The lag that older plugin versions set. A failover doesn't rely on a source with a longer one.
   */
  static final int LONGEST_LAG = 3;

  private static final int WHOLE_SECONDS = 1;
  private static final int BETWEEN_COUNTS = 1;

  /** A busy server counts its replicas slightly less often. */
  private static final Duration LATE = Duration.ofMillis(500);

  private ShutOut() {}

  /**
   * Returns the delay from the moment the last replica was detached.
   *
   * @param lag the {@code min-replicas-max-lag} in effect on the source
   */
  static Duration after(int lag) {
    return Duration.ofSeconds((long) lag + WHOLE_SECONDS + BETWEEN_COUNTS).plus(LATE);
  }
}
