package io.upm.agent.supervise;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Calls a plugin on a thread that the agent can do without if the call never ends. */
final class AbandonableCall {
  private static final String THREAD_NAME = "plugin-call";

  private AbandonableCall() {}

  /**
   * Returns the call's result, or throws its exception.
   *
   * @throws TimeoutException after the call has been interrupted
   */
  static <T> T run(Duration timeout, Supplier<T> call)
      throws InterruptedException, TimeoutException {
    var task = new FutureTask<>(call::get);
    Thread thread = Thread.ofVirtual().name(THREAD_NAME).start(task);
    try {
      return task.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException known
          ? known
          : new IllegalStateException(e.getCause());
    } catch (TimeoutException e) {
      // The log should show where the plugin hangs.
      e.setStackTrace(thread.getStackTrace());
      throw e;
    } finally {
      task.cancel(true);
    }
  }

  /** Whether a stuck thread neither has other work nor uses the CPU. */
  static boolean isHarmless(Thread stuck) {
    return stuck.getName().equals(THREAD_NAME) && stuck.getState() != Thread.State.RUNNABLE;
  }
}
