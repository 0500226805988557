package io.upm.plugin.mysql.event;

import java.time.Duration;

/**
 * Lets an action that altered events wait until the probe has read them again. Otherwise the
 * topology would see the finished action with the old state, and call it again. Thread-safe.
 */
public final class EventRefresh {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private long completedChecks;
  private long requiredChecks;

  synchronized boolean isRequested() {
    return completedChecks < requiredChecks;
  }

  synchronized void markChecked() {
    completedChecks++;
    notifyAll();
  }

  /** Waits for two checks, because the next one may have started before the change. */
  public synchronized void awaitRefresh() {
    requiredChecks = completedChecks + 2;
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    try {
      for (long remainingMillis = TIMEOUT.toMillis();
          isRequested() && remainingMillis > 0;
          remainingMillis = (deadline - System.nanoTime()) / 1_000_000) {
        wait(remainingMillis);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
