package io.upm.agent.report;

import io.upm.agent.report.WatchedValue.Versioned;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * Holds the latest status and lets threads wait for changes. A change of gauges alone wakes no one.
 * Thread-safe.
 */
public final class StatusHolder {
  private final WatchedValue<Status> status =
      new WatchedValue<>(
          Status.NONE,
          (before, next) -> !next.withoutVolatileFields().equals(before.withoutVolatileFields()));

  private final CountDownLatch initialized = new CountDownLatch(1);

  /** Updates the status. The function runs under a lock and must be fast. */
  public void update(UnaryOperator<Status> change) {
    status.update(change);
  }

  public Versioned<Status> latest() {
    return status.latest();
  }

  /** Waits for a version newer than the given one, up to the limit. */
  public void awaitAfter(long seen, Duration limit) throws InterruptedException {
    status.awaitAfter(seen, limit);
  }

  /**
   * Marks the status as reliable: the process has been checked and, if it exists, probed. Without
   * this, a new agent could report a healthy engine as down.
   */
  public void markInitialized() {
    initialized.countDown();
  }

  /**
   * Waits until the status is reliable, up to the limit.
   *
   * @return whether it is
   */
  public boolean awaitInitialized(Duration limit) throws InterruptedException {
    return initialized.await(limit.toNanos(), TimeUnit.NANOSECONDS);
  }
}
