package io.upm.plugin.mysql.event;

import java.time.Duration;

/**
 * Lets an action that altered events wait until the probe has read them again. Otherwise the
 * topology would see the finished action with the old state, and call it again. Thread-safe.
 */
public final class EventNews {
  private static final Duration LIMIT = Duration.ofSeconds(3);

  private long looks;
  private long wanted;

  synchronized boolean isWanted() {
    return looks < wanted;
  }

  synchronized void looked() {
    looks++;
    notifyAll();
  }

  /** Waits for two checks, because the next one may have started before the change. */
  synchronized void awaitLook() {
    wanted = looks + 2;
    long end = System.nanoTime() + LIMIT.toNanos();
    try {
      for (long left = LIMIT.toMillis();
          isWanted() && left > 0;
          left = (end - System.nanoTime()) / 1_000_000) {
        wait(left);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
