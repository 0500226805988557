package io.upm.agent.scrape;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Shares one execution of a call that may hang among concurrent callers. No caller waits longer
 * than the limit, and none gets the result of an execution that ended before it asked.
 */
final class SharedCall<T> {
  private final String name;
  private final Callable<T> call;
  private final Duration limit;
  private @Nullable Run<T> last;

  private record Run<T>(FutureTask<T> task, Thread thread) {}

  SharedCall(String name, Callable<T> call, Duration limit) {
    this.name = name;
    this.call = call;
    this.limit = limit;
  }

  /**
   * Returns the result of the running execution, or of a new one.
   *
   * @throws TimeoutException if it times out, or an execution that timed out is still running
   * @throws ExecutionException with what the call threw
   */
  T get() throws ExecutionException, TimeoutException, InterruptedException {
    FutureTask<T> task = startOrJoin();
    try {
      return task.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      task.cancel(true);
      throw timeoutException();
    } catch (CancellationException e) {
      throw timeoutException();
    }
  }

  private synchronized FutureTask<T> startOrJoin() throws TimeoutException {
    Run<T> run = last;
    if (run != null && run.thread.isAlive()) {
      if (run.task.isCancelled()) {
        throw timeoutException();
      }
      if (!run.task.isDone()) {
        return run.task;
      }
    }
    var task = new FutureTask<>(call);
    last = new Run<>(task, Thread.ofVirtual().name(name).start(task));
    return task;
  }

  private TimeoutException timeoutException() {
    return new TimeoutException("no answer within %d ms".formatted(limit.toMillis()));
  }
}
