package io.upm.operations.operation;

import java.io.PrintWriter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;

/** Polls until a check reports that it is done, and prints each new progress message. */
public final class Poller {
  /**
   * The result of one check.
   *
   * @param value the observed state
   * @param done whether the awaited state is reached
   * @param message a short progress message, which is printed once after "waiting: "; empty for
   *     none
   * @param step what is printed instead while the message reports a problem that may be transient
   */
  public record Result<T>(T value, boolean done, String message, String step) {
    /** Creates a result whose message is printed at once. */
    public Result(T value, boolean done, String message) {
      this(value, done, message, message);
    }

    /** Creates a result whose problem is printed once it has lasted, or at the timeout. */
    public static <T> Result<T> blocked(T value, String step, String problem) {
      return new Result<>(value, /* done= */ false, problem, step);
    }
  }

  /** Blocks between two checks. */
  @FunctionalInterface
  public interface Pause {
    void await() throws InterruptedException;

    /** A pause that may be long overrides this, to end in time for the last check. */
    default void awaitAtMost(Duration limit) throws InterruptedException {
      await();
    }
  }

  /** How long a problem must last before it is printed. */
  public static final Duration LASTING = Duration.ofSeconds(10);

  private final InstantSource clock;
  private final Pause pause;
  private final PrintWriter progress;

  public Poller(Pause pause, PrintWriter progress) {
    this(pause, progress, InstantSource.system());
  }

  Poller(Pause pause, PrintWriter progress, InstantSource clock) {
    this.clock = clock;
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
    var problems = new ProblemTimer(LASTING);
    String printed = "";
    while (true) {
      Result<T> result = check.get();
      boolean isLast = result.done() || System.nanoTime() >= deadline;
      problems.observe(List.of(result.message()), clock.instant());
      String line =
          isLast || problems.hasLasted(result.message()) ? result.message() : result.step();
      if (!line.equals(printed) && !line.isEmpty()) {
        progress.println((result.done() ? "" : "waiting: ") + line);
        progress.flush();
        printed = line;
      }
      if (isLast) {
        return result;
      }
      pause.awaitAtMost(Duration.ofNanos(deadline - System.nanoTime()));
    }
  }
}
