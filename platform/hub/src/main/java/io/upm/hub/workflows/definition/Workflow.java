package io.upm.hub.workflows.definition;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A valid workflow file. Its steps always start with checks, the plan, the approval and the window.
 *
 * @param summary empty for the summaries of the changes
 * @param source the file's text
 */
public record Workflow(
    String name,
    String title,
    String description,
    String summary,
    boolean requestable,
    ParameterSchema parameters,
    List<Step> steps,
    String source) {

  /**
   * One step.
   *
   * @param remains empty if it leaves nothing behind, as is {@code remainsUntil} if nothing removes
   *     that
   */
  public record Step(
      String name,
      String title,
      List<Condition> when,
      String remains,
      String remainsUntil,
      Action action) {
    /** Returns the value of {@code kind} in the file. */
    public String kind() {
      return switch (action) {
        case Check _ -> "check";
        case Plan _ -> "plan";
        case Approve _ -> "approve";
        case Window _, Pause _ -> "waitUntil";
        case Apply _ -> "apply";
        case Await _, AwaitEffect _ -> "await";
        case Notify _ -> "notify";
      };
    }
  }

  /** What a step does. */
  public sealed interface Action {}

  public record Check(Reading reading) implements Action {}

  public record Plan() implements Action {}

  public record Approve() implements Action {}

  public record Window() implements Action {}

  /**
   * @param time empty to wait for the duration
   */
  public record Pause(String time, Duration duration) implements Action {}

  /**
   * @param effect present if the step is not previewed
   * @param conditional whether the plan can't know yet if {@code when} will hold
   */
  public record Apply(Request request, Optional<Effect> effect, boolean conditional)
      implements Action {}

  /**
   * @param redo the step at which a retry starts after {@code failIf}; empty for this one
   */
  public record Await(Reading reading, String progress, Duration timeout, String redo)
      implements Action {}

  public record AwaitEffect(String step, Duration timeout) implements Action {}

  public record Notify(String message) implements Action {}

  /** A request to the REST API. Each part may have references. */
  public record Request(String method, String path, JsonNode query, JsonNode body) {}

  /**
   * What a check or an await reads, and how it judges the value.
   *
   * @param request empty for a check that only tests references
   */
  public record Reading(
      Optional<Request> request,
      Optional<Selection> selection,
      List<Condition> required,
      List<Condition> failIf) {}

  /** The first item of a list for which the conditions hold. */
  public record Selection(String from, List<Condition> where) {}

  /**
   * What a file declares about a change that can't be previewed.
   *
   * @param project empty for the one in the path, as is {@code object}
   */
  public record Effect(
      String action, String project, String object, boolean mayLoseData, boolean replacesPods) {}

  /** Returns the index of the first step of the kind approve. The window follows it. */
  public int approvalIndex() {
    return IntStream.range(0, steps.size())
        .filter(index -> steps.get(index).action() instanceof Approve)
        .findFirst()
        .orElseThrow();
  }

  public int windowIndex() {
    return approvalIndex() + 1;
  }

  public int indexOf(String step) {
    return steps.stream().map(Step::name).toList().indexOf(step);
  }

  /** Returns the latest step of the kind apply before an index. */
  public Optional<Step> applyBefore(int index) {
    return steps.subList(0, index).reversed().stream()
        .filter(step -> step.action() instanceof Apply)
        .findFirst();
  }
}
