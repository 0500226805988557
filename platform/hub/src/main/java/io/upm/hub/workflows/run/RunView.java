package io.upm.hub.workflows.run;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The schema {@code Run}.
 *
 * @param id the number of its ticket
 * @param parameters without secrets
 * @param remains after a failure or cancellation, what the run has left behind and what to do
 */
public record RunView(
    long id,
    String workflow,
    JsonNode parameters,
    RunState state,
    String message,
    int attempt,
    boolean cancelling,
    List<String> remains,
    List<Step> steps) {
  /** The schema {@code RunStep}. */
  public record Step(
      String name,
      String kind,
      String title,
      String state,
      String message,
      @Nullable Instant started,
      @Nullable Instant ended,
      @Nullable Instant deadline) {
    private Step withMessage(String text) {
      return new Step(name, kind, title, state, text, started, ended, deadline);
    }
  }

  /** Returns a copy in which the run and its steps have a newer version of a message. */
  public RunView replacingMessage(String stored, String current) {
    UnaryOperator<String> replace = text -> text.equals(stored) ? current : text;
    return new RunView(
        id,
        workflow,
        parameters,
        state,
        replace.apply(message),
        attempt,
        cancelling,
        remains,
        steps.stream().map(step -> step.withMessage(replace.apply(step.message()))).toList());
  }
}
