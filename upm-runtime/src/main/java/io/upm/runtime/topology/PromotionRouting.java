package io.upm.runtime.topology;

import io.upm.runtime.topology.routing.WriteGate.Promotion;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Updates the read-write Service while a step runs that may promote a server. Clients are routed to
 * it as soon as the step reports it writable, without waiting for the next observation.
 */
final class PromotionRouting {
  /** An old primary that is only cut off must not keep its clients during a long promotion. */
  private static final Duration MAX_NORMAL_DURATION = Duration.ofSeconds(2);

  private static final Duration CHECK_INTERVAL = Duration.ofMillis(20);

  /** Updates the routing. */
  interface Update {
    void apply(Promotion promotion) throws InterruptedException;
  }

  private final Optional<String> primary;
  private final BooleanSupplier oldPrimaryIsBack;
  private final Update update;
  private final CountDownLatch ended = new CountDownLatch(1);
  private volatile boolean writable;

  PromotionRouting(Optional<String> primary, BooleanSupplier oldPrimaryIsBack, Update update) {
    this.primary = primary;
    this.oldPrimaryIsBack = oldPrimaryIsBack;
    this.update = update;
  }

  void onWritable(String node) {
    if (primary.equals(Optional.of(node))) {
      writable = true;
      ended.countDown();
    }
  }

  void onStepEnded() {
    ended.countDown();
  }

  /** Runs beside the step, and returns when the primary is writable or the step has ended. */
  void run(Duration initialDelay) throws InterruptedException {
    long deadline = System.nanoTime() + MAX_NORMAL_DURATION.toNanos();
    var _ = endsWithin(initialDelay);
    if (!writable) {
      update.apply(Promotion.IN_PROGRESS);
    }
    while (!endsWithin(CHECK_INTERVAL)) {
      if (oldPrimaryIsBack.getAsBoolean() || System.nanoTime() > deadline) {
        update.apply(Promotion.DELAYED);
        ended.await();
      }
    }
    if (writable) {
      update.apply(Promotion.DONE);
    }
  }

  private boolean endsWithin(Duration timeout) throws InterruptedException {
    return ended.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
  }
}
