package io.upm.host.plugin;

import java.util.concurrent.TimeUnit;

/** A token bucket that limits how many bytes a plugin may log. */
final class LogRateLimiter {
  /** How long after the last dropped output the drop is still reported. */
  private static final long REPORT_DROPS_NANOS = TimeUnit.MINUTES.toNanos(10);

  private final long burst;
  private final long perSecond;
  private double tokens;
  private long refilled = System.nanoTime();
  private boolean dropped;
  private long lastDrop;

  LogRateLimiter(long burst, long perSecond) {
    this.burst = burst;
    this.perSecond = perSecond;
    this.tokens = burst;
  }

  /** Returns whether this many bytes may be written now. Otherwise they must be dropped. */
  synchronized boolean tryAcquire(int bytes) {
    long now = System.nanoTime();
    tokens = Math.min(burst, tokens + (now - refilled) * 1e-9 * perSecond);
    refilled = now;
    if (bytes > tokens) {
      dropped = true;
      lastDrop = now;
      return false;
    }
    tokens -= bytes;
    return true;
  }

  synchronized boolean hasDroppedRecently() {
    dropped &= System.nanoTime() - lastDrop < REPORT_DROPS_NANOS;
    return dropped;
  }
}
