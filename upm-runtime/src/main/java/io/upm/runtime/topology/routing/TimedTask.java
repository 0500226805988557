package io.upm.runtime.topology.routing;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A task that runs on its own virtual thread and is interrupted when it times out. */
public final class TimedTask<T> {
  private final FutureTask<T> task;
  private final Thread thread;

  private TimedTask(FutureTask<T> task, Thread thread) {
    this.task = task;
    this.thread = thread;
  }

  public static <T> TimedTask<T> start(String name, Callable<T> work) {
    var task = new FutureTask<>(work);
    return new TimedTask<>(task, Thread.ofVirtual().name(name).start(task));
  }

  /**
   * Waits for the result. On a timeout, or if the caller is interrupted, the task's thread is
   * interrupted but not waited for.
   */
  public T awaitResult(Duration timeout)
      throws ExecutionException, TimeoutException, InterruptedException {
    boolean finished = false;
    try {
      T result = task.get(Math.max(timeout.toNanos(), 0), TimeUnit.NANOSECONDS);
      finished = true;
      return result;
    } catch (ExecutionException e) {
      finished = true;
      throw e;
    } finally {
      if (!finished) {
        thread.interrupt();
      }
    }
  }

  /** Waits for the task to finish. A timeout doesn't interrupt it. */
  public boolean finishesWithin(Duration timeout) throws InterruptedException {
    return thread.join(timeout);
  }

  /** Whether the task is still running, which it may be after a timeout. */
  boolean isRunning() {
    return thread.isAlive();
  }
}
