package io.upm.cli.text;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.List;
import java.util.Locale;

/**
 * The result of {@code upm selftest}. It is also the output of {@code -o json}.
 *
 * @param namespace the temporary namespace
 */
public record SelfTestReport(
    String namespace, List<EngineResult> engines, StepResult cleanup, boolean interrupted) {
  /** How a step ended. */
  public enum Outcome {
    PASSED,
    FAILED,
    SKIPPED;

    @JsonValue
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * The result of one step.
   *
   * @param message what was observed, or why the step failed or was skipped
   */
  public record StepResult(String step, Outcome result, long seconds, String message) {
    public static StepResult skipped(String step, String reason) {
      return new StepResult(step, Outcome.SKIPPED, 0, reason);
    }

    /** Returns a copy with further lines in its message. */
    public StepResult withDetails(List<String> lines) {
      return new StepResult(
          step, result, seconds, (message + "\n" + String.join("\n", lines)).strip());
    }

    public boolean failed() {
      return result == Outcome.FAILED;
    }
  }

  /** The steps of one engine, in their order. */
  public record EngineResult(String engine, List<StepResult> steps) {
    public EngineResult {
      steps = List.copyOf(steps);
    }
  }

  public SelfTestReport {
    engines = List.copyOf(engines);
  }

  /** Whether something was tested, and nothing failed or was interrupted. */
  @JsonProperty
  public boolean passed() {
    return count(Outcome.PASSED) > 0
        && count(Outcome.FAILED) == 0
        && !cleanup.failed()
        && !interrupted;
  }

  long count(Outcome outcome) {
    return engines.stream()
        .flatMap(engine -> engine.steps().stream())
        .filter(step -> step.result() == outcome)
        .count();
  }
}
