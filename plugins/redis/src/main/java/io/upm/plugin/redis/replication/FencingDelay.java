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
public final class FencingDelay {
  /** The {@code min-replicas-max-lag} that UPM sets, in seconds. */
  public static final int MAX_LAG = 2;

  /**
   * The lag that older plugin versions set. A failover doesn't rely on a source with a longer one.
   */
  static final int LONGEST_SUPPORTED_LAG = 3;

  private static final int ROUNDING_SECONDS = 1;
  private static final int REFRESH_SECONDS = 1;

  /** A busy server counts its replicas slightly less often. */
  private static final Duration BUSY_MARGIN = Duration.ofMillis(500);

  private FencingDelay() {}

  /**
   * Returns the delay from the moment the last replica was detached.
   *
   * @param lag the {@code min-replicas-max-lag} in effect on the source
   */
  static Duration forLag(int lag) {
    return Duration.ofSeconds((long) lag + ROUNDING_SECONDS + REFRESH_SECONDS).plus(BUSY_MARGIN);
  }
}
