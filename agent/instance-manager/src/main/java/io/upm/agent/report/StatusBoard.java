package io.upm.agent.report;

import io.upm.agent.report.Board.Posted;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * Holds the latest status and lets threads wait for changes. A change of gauges alone wakes no one.
 * Thread-safe.
 */
public final class StatusBoard {
  private final Board<Status> status =
      new Board<>(Status.NONE, (before, next) -> !next.essence().equals(before.essence()));

  private final CountDownLatch settled = new CountDownLatch(1);

  /** Updates the status. The function runs under a lock and must be fast. */
  public void update(UnaryOperator<Status> change) {
    status.update(change);
  }

  public Posted<Status> latest() {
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
  public void settle() {
    settled.countDown();
  }

  /**
   * Waits until the status is reliable, up to the limit.
   *
   * @return whether it is
   */
  public boolean awaitSettled(Duration limit) throws InterruptedException {
    return settled.await(limit.toNanos(), TimeUnit.NANOSECONDS);
  }
}
