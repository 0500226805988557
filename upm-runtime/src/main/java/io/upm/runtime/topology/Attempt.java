package io.upm.runtime.topology;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A task that runs on its own virtual thread and is interrupted when it times out. */
final class Attempt<T> {
  private final FutureTask<T> task;
  private final Thread thread;

  private Attempt(FutureTask<T> task, Thread thread) {
    this.task = task;
    this.thread = thread;
  }

  static <T> Attempt<T> start(String name, Callable<T> work) {
    var task = new FutureTask<>(work);
    return new Attempt<>(task, Thread.ofVirtual().name(name).start(task));
  }

  /**
   * Waits for the result. On a timeout, or if the caller is interrupted, the task's thread is
   * interrupted but not waited for.
   */
  T within(Duration limit) throws ExecutionException, TimeoutException, InterruptedException {
    boolean ended = false;
    try {
      T result = task.get(Math.max(limit.toNanos(), 0), TimeUnit.NANOSECONDS);
      ended = true;
      return result;
    } catch (ExecutionException e) {
      ended = true;
      throw e;
    } finally {
      if (!ended) {
        thread.interrupt();
      }
    }
  }

  /** Waits for the task to finish. A timeout doesn't interrupt it. */
  boolean endsWithin(Duration limit) throws InterruptedException {
    return thread.join(limit);
  }

  /** Whether the task is still running, which it may be after a timeout. */
  boolean running() {
    return thread.isAlive();
  }
}
