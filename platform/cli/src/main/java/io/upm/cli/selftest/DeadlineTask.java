package io.upm.cli.selftest;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs work in its own thread, so that a timeout or Ctrl-C can end it wherever it blocks. */
final class DeadlineTask<T> {
  /** How long interrupted work gets to end, so that it creates nothing after the cleanup. */
  private static final Duration GRACE_PERIOD = Duration.ofSeconds(10);

  private final FutureTask<T> task;

  DeadlineTask(Callable<T> work) {
    this.task = new FutureTask<>(work);
  }

  /**
   * Returns the work's result; empty after the timeout.
   *
   * @throws StepFailure if the work fails or is cancelled
   */
  Optional<T> run(Duration timeout) throws InterruptedException {
    Thread thread = Thread.ofPlatform().daemon().start(task);
    try {
      return Optional.of(task.get(timeout.toMillis(), TimeUnit.MILLISECONDS));
    } catch (TimeoutException e) {
      return Optional.empty();
    } catch (CancellationException e) {
      throw new StepFailure(SelfTestSteps.INTERRUPTED);
    } catch (ExecutionException e) {
      throw new StepFailure(StepFailure.describe(Objects.requireNonNullElse(e.getCause(), e)));
    } finally {
      cancel();
      thread.join(GRACE_PERIOD);
    }
  }

  void cancel() {
    task.cancel(/* mayInterruptIfRunning= */ true);
  }
}
