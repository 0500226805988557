package io.upm.host.plugin;

import java.util.concurrent.TimeUnit;

/** A token bucket that limits how many bytes a plugin may log. */
final class LogAllowance {
  /** How long after the last dropped output the drop is still reported. */
  private static final long REMEMBERED_NANOS = TimeUnit.MINUTES.toNanos(10);

  private final long burst;
  private final long perSecond;
  private double left;
  private long refilled = System.nanoTime();
  private boolean dropped;
  private long lastDrop;

  LogAllowance(long burst, long perSecond) {
    this.burst = burst;
    this.perSecond = perSecond;
    this.left = burst;
  }

  /** Returns whether this many bytes may be written now. Otherwise they must be dropped. */
  synchronized boolean take(int bytes) {
    long now = System.nanoTime();
    left = Math.min(burst, left + (now - refilled) * 1e-9 * perSecond);
    refilled = now;
    if (bytes > left) {
      dropped = true;
      lastDrop = now;
      return false;
    }
    left -= bytes;
    return true;
  }

  synchronized boolean dropped() {
    dropped &= System.nanoTime() - lastDrop < REMEMBERED_NANOS;
    return dropped;
  }
}
