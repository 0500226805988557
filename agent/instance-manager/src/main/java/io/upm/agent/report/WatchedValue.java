package io.upm.agent.report;

import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** A value whose changes other threads can wait for. Thread-safe. */
public final class WatchedValue<T> {
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final BiPredicate<T, T> isSignificant;
  private T value;
  private long version = 1;

  /**
   * A value with its version.
   *
   * @param version increases with each significant change
   */
  public record Versioned<T>(T value, long version) {}

  /**
   * Starts with an initial value.
   *
   * @param isSignificant whether a change from its first argument to its second wakes waiting
   *     threads
   */
  public WatchedValue(T value, BiPredicate<T, T> isSignificant) {
    this.value = value;
    this.isSignificant = isSignificant;
  }

  /** Updates the value. The function runs under the lock and must be fast. */
  public void update(UnaryOperator<T> change) {
    lock.lock();
    try {
      T next = change.apply(value);
      boolean significant = isSignificant.test(value, next);
      value = next;
      if (significant) {
        version++;
        changed.signalAll();
      }
    } finally {
      lock.unlock();
    }
  }

  public Versioned<T> latest() {
    lock.lock();
    try {
      return new Versioned<>(value, version);
    } finally {
      lock.unlock();
    }
  }

  /** Waits for a version newer than the given one, up to the limit. */
  public void awaitAfter(long seen, Duration limit) throws InterruptedException {
    await(versioned -> versioned.version() > seen, limit);
  }

  /** Waits until the condition holds, up to the limit. */
  public void await(Predicate<Versioned<T>> condition, Duration limit) throws InterruptedException {
    long remainingNanos = limit.toNanos();
    lock.lockInterruptibly();
    try {
      while (!condition.test(new Versioned<>(value, version)) && remainingNanos > 0) {
        remainingNanos = changed.awaitNanos(remainingNanos);
      }
    } finally {
      lock.unlock();
    }
  }
}
