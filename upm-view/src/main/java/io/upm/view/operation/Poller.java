package io.upm.view.operation;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.function.Supplier;

/** Polls until a check reports that it is done, and prints each new progress message. */
public final class Poller {
  /**
   * The result of one check.
   *
   * @param value the observed state
   * @param done whether the awaited state is reached
   * @param message a short progress message, which is printed once; empty for none
   */
  public record Result<T>(T value, boolean done, String message) {}

  /** Blocks between two checks. */
  @FunctionalInterface
  public interface Pause {
    void await() throws InterruptedException;

    /** A pause that may be long overrides this, to end in time for the last check. */
    default void awaitAtMost(Duration limit) throws InterruptedException {
      await();
    }
  }

  private final Pause pause;
  private final PrintWriter progress;

  public Poller(Pause pause, PrintWriter progress) {
    this.pause = pause;
    this.progress = progress;
  }

  /**
   * Polls until the check is done or the timeout expires.
   *
   * @return the last result
   */
  public <T> Result<T> pollUntilDone(Duration timeout, Supplier<Result<T>> check)
      throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    String message = "";
    while (true) {
      Result<T> result = check.get();
      if (!result.message().equals(message) && !result.message().isEmpty()) {
        progress.println((result.done() ? "" : "waiting: ") + result.message());
        progress.flush();
        message = result.message();
      }
      if (result.done() || System.nanoTime() >= deadline) {
        return result;
      }
      pause.awaitAtMost(Duration.ofNanos(deadline - System.nanoTime()));
    }
  }
}
