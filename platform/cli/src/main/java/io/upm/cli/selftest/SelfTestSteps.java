package io.upm.cli.selftest;

import io.upm.cli.support.Printable;
import io.upm.cli.text.SelfTestReport.Outcome;
import io.upm.cli.text.SelfTestReport.StepResult;
import io.upm.operations.DurationText;
import io.upm.operations.operation.Poller;
import io.upm.operations.operation.ProblemTimer;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;

/** Runs steps with a timeout, and prints their progress. */
final class SelfTestSteps {
  static final String INTERRUPTED = "The self-test was interrupted.";
  private static final Duration MINIMUM_CLEANUP_TIMEOUT = Duration.ofMinutes(5);

  private final Duration timeout;
  private final PrintWriter terminal;
  private volatile String lastProgress = "";
  private volatile String lastPrinted = "";
  private volatile ProblemTimer problems = new ProblemTimer(Poller.LASTING);
  private volatile boolean interrupted;
  private volatile Runnable cancelCurrent = () -> {};

  SelfTestSteps(Duration timeout, PrintWriter terminal) {
    this.timeout = timeout;
    this.terminal = terminal;
  }

  /**
   * Runs an engine's step.
   *
   * @param work returns what it has observed, and throws to fail the step
   */
  StepResult run(String engine, String step, Callable<String> work) {
    print(engine + ": " + step);
    var task = new DeadlineTask<>(work);
    cancelCurrent = task::cancel;
    if (interrupted) {
      task.cancel();
    }
    return await(step, task, timeout);
  }

  /** Runs the cleanup, which neither {@link #interrupt} nor a short timeout for the steps ends. */
  StepResult runCleanup(Callable<String> work) {
    print("cleanup");
    return await(
        "cleanup",
        new DeadlineTask<>(work),
        Collections.max(List.of(timeout, MINIMUM_CLEANUP_TIMEOUT)));
  }

  private StepResult await(String step, DeadlineTask<String> task, Duration limit) {
    Instant start = Instant.now();
    lastProgress = "";
    lastPrinted = "";
    problems = new ProblemTimer(Poller.LASTING);
    Outcome outcome = Outcome.FAILED;
    String message;
    try {
      message = task.run(limit).orElseThrow(() -> timedOut(limit));
      outcome = Outcome.PASSED;
    } catch (StepFailure e) {
      message = StepFailure.describe(e);
    } catch (InterruptedException e) {
      // The thread's flag stays cleared, so that the cleanup can still wait.
      interrupt();
      message = INTERRUPTED;
    }
    long seconds = Duration.between(start, Instant.now()).toSeconds();
    progress("%s after %d s: %s".formatted(outcome.text(), seconds, message));
    return new StepResult(step, outcome, seconds, message);
  }

  private StepFailure timedOut(Duration limit) {
    return new StepFailure(
        "The step timed out after %s%s. If the cluster is only slow, raise --timeout."
            .formatted(
                DurationText.format(limit),
                lastProgress.isEmpty() ? "" : " (" + lastProgress + ")"));
  }

  /** Fails the running step and all later ones. Any thread may call it. */
  void interrupt() {
    interrupted = true;
    cancelCurrent.run();
  }

  boolean isInterrupted() {
    return interrupted;
  }

  /** Prints what the running step is doing, unless that is empty or unchanged. */
  void progress(String message) {
    if (!message.isBlank() && !message.equals(lastPrinted)) {
      lastPrinted = message;
      lastProgress = message;
      print("  " + message);
    }
  }

  /** Prints a problem once it has lasted. A timeout names it in any case. */
  void problem(String message) {
    problems.observe(List.of(message), Instant.now());
    if (problems.hasLasted(message)) {
      progress(message);
    }
    lastProgress = message;
  }

  /** Returns a writer for other commands, whose lines become progress when they are flushed. */
  PrintWriter progressWriter() {
    return new PrintWriter(
        new StringWriter() {
          @Override
          public void flush() {
            toString().lines().forEach(SelfTestSteps.this::progress);
            getBuffer().setLength(0);
          }
        });
  }

  void print(String line) {
    terminal.println(Printable.line(line));
    terminal.flush();
  }
}
