package io.upm.host.plugin;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** Counts the calls in flight in a plugin, and rejects new ones once it is closed. */
final class CallGate {
  /** The kind of a call, which decides whether a closed gate admits it. */
  enum Entry {
    /** An independent call, which is rejected. */
    NEW,
    /** Part of a running call, which is admitted while any call is in flight. */
    NESTED,
    /** Cleanup by the host, which is always admitted. */
    CLEANUP
  }

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition empty = lock.newCondition();
  private final Map<String, Integer> running = new TreeMap<>();
  private int inFlight;
  private boolean open = true;

  /**
   * Returns whether the call is admitted. Each admitted call must be followed by {@link #leave}.
   */
  boolean enter(String operation, Entry entry) {
    lock.lock();
    try {
      boolean admitted =
          switch (entry) {
            case NEW -> open;
            case NESTED -> open || inFlight > 0;
            case CLEANUP -> true;
          };
      if (admitted) {
        running.merge(operation, 1, Integer::sum);
        inFlight++;
      }
      return admitted;
    } finally {
      lock.unlock();
    }
  }

  void leave(String operation) {
    lock.lock();
    try {
      running.computeIfPresent(operation, (name, count) -> count == 1 ? null : count - 1);
      inFlight--;
      if (inFlight == 0) {
        empty.signalAll();
      }
    } finally {
      lock.unlock();
    }
  }

  void close() {
    lock.lock();
    try {
      open = false;
    } finally {
      lock.unlock();
    }
  }

  /** Waits until no call is in flight, up to the limit, and returns whether that is so. */
  boolean awaitEmpty(Duration limit) throws InterruptedException {
    long remainingNanos = limit.toNanos();
    lock.lockInterruptibly();
    try {
      while (inFlight > 0 && remainingNanos > 0) {
        remainingNanos = empty.awaitNanos(remainingNanos);
      }
      return inFlight == 0;
    } finally {
      lock.unlock();
    }
  }

  int inFlight() {
    lock.lock();
    try {
      return inFlight;
    } finally {
      lock.unlock();
    }
  }

  List<String> running() {
    lock.lock();
    try {
      return List.copyOf(running.keySet());
    } finally {
      lock.unlock();
    }
  }
}
