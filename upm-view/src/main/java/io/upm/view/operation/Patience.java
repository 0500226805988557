package io.upm.view.operation;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.function.Supplier;

/** Polls until a check reports that it is done, and prints each new progress message. */
public final class Patience {
  /**
   * The result of one check.
   *
   * @param value the observed state
   * @param done whether the awaited state is reached
   * @param message a short progress message, which is printed once; empty for none
   */
  public record Look<T>(T found, boolean done, String told) {}

  /** Blocks between two checks. */
  @FunctionalInterface
  public interface Pause {
    void await() throws InterruptedException;
  }

  private final Pause pause;
  private final PrintWriter progress;

  public Patience(Pause pause, PrintWriter progress) {
    this.pause = pause;
    this.progress = progress;
  }

  /**
   * Polls until the check is done or the timeout expires.
   *
   * @return the last result
   */
  public <T> Look<T> until(Duration limit, Supplier<Look<T>> looks) throws InterruptedException {
    long end = System.nanoTime() + limit.toNanos();
    String told = "";
    while (true) {
      Look<T> look = looks.get();
      if (!look.told().equals(told) && !look.told().isEmpty()) {
        progress.println((look.done() ? "" : "waiting: ") + look.told());
        progress.flush();
        told = look.told();
      }
      if (look.done() || System.nanoTime() >= end) {
        return look;
      }
      pause.await();
    }
  }
}
