package io.upm.runtime.topology;

import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The followers that have not reacted yet to one change of a topology. Thread-safe. */
final class AwaitedFollowers {
  private final Set<ReportRegistry.Subscription> followers = new HashSet<>();

  synchronized void expect(Collection<ReportRegistry.Subscription> notified) {
    followers.addAll(notified);
  }

  synchronized void release(ReportRegistry.Subscription follower) {
    followers.remove(follower);
    notifyAll();
  }

  synchronized boolean isEmpty() {
    return followers.isEmpty();
  }

  synchronized void clear() {
    followers.clear();
  }

  /**
   * Waits until all have reacted. A follower that misses the timeout isn't waited for again.
   *
   * @return how long it waited
   */
  synchronized Duration await(Duration timeout) throws InterruptedException {
    long startNanos = System.nanoTime();
    long left = timeout.toNanos();
    while (!followers.isEmpty() && left > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, left);
      left = timeout.toNanos() - (System.nanoTime() - startNanos);
    }
    followers.clear();
    return timeout.minusNanos(left);
  }
}
