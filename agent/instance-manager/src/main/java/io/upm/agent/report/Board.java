package io.upm.agent.report;

import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** A value whose changes other threads can wait for. Thread-safe. */
public final class Board<T> {
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final BiPredicate<T, T> isNews;
  private T value;
  private long version = 1;

  /**
   * A value with its version.
   *
   * @param version increases with each significant change
   */
  public record Posted<T>(T value, long version) {}

  /**
   * Starts with an initial value.
   *
   * @param isSignificant whether a change from its first argument to its second wakes waiting
   *     threads
   */
  public Board(T value, BiPredicate<T, T> isNews) {
    this.value = value;
    this.isNews = isNews;
  }

  /** Updates the value. The function runs under the lock and must be fast. */
  public void update(UnaryOperator<T> change) {
    lock.lock();
    try {
      T next = change.apply(value);
      boolean news = isNews.test(value, next);
      value = next;
      if (news) {
        version++;
        changed.signalAll();
      }
    } finally {
      lock.unlock();
    }
  }

  public Posted<T> latest() {
    lock.lock();
    try {
      return new Posted<>(value, version);
    } finally {
      lock.unlock();
    }
  }

  /** Waits for a version newer than the given one, up to the limit. */
  public void awaitAfter(long seen, Duration limit) throws InterruptedException {
    await(posted -> posted.version() > seen, limit);
  }

  /** Waits until the condition holds, up to the limit. */
  public void await(Predicate<Posted<T>> wanted, Duration limit) throws InterruptedException {
    long left = limit.toNanos();
    lock.lockInterruptibly();
    try {
      while (!wanted.test(new Posted<>(value, version)) && left > 0) {
        left = changed.awaitNanos(left);
      }
    } finally {
      lock.unlock();
    }
  }
}
