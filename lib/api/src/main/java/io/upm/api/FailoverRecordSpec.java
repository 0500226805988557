package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The steps of a primary change, with their order and duration. Times are from the runtime's clock.
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record FailoverRecordSpec(
    @JsonPropertyDescription("Kind of the topology object.") String kind,
    @JsonPropertyDescription("Name of the topology object, in the same namespace.") String topology,
    @JsonPropertyDescription(
            "Epoch of the topology. It is unique among the records of one topology object.")
        long epoch,
    @JsonPropertyDescription("Type of the operation as the plugin names it, such as switchover.")
        String intent,
    @JsonPropertyDescription("Why the operation was started.") String reason,
    @JsonPropertyDescription("The previous primary.") String from,
    @JsonPropertyDescription("The new or intended primary.") @Nullable String to,
    @JsonPropertyDescription(
            "UnderWay, Done or Abandoned. After Abandoned, the previous primary accepts"
                + " writes again.")
        @Nullable Result result,
    @JsonPropertyDescription("The current step, or the outcome once the operation has ended.")
        String message,
    @JsonPropertyDescription("Possible data loss, as reported by the plugin.")
        @Nullable String loss,
    @JsonPropertyDescription("When the previous primary was last observed to accept writes.")
        @Nullable String lastSeen,
    @JsonPropertyDescription("When UPM decided to start the operation.") String began,
    @JsonPropertyDescription("When a node was observed to accept writes again.")
        @Nullable String ended,
    @JsonPropertyDescription("Milliseconds between began and ended.") @Nullable Long millis,
    @JsonPropertyDescription("State of each node at the time of the decision, by name.")
        Map<String, ObservedNode> before,
    @JsonPropertyDescription(
            "Notes from the plugin, such as replication positions and the ranking of"
                + " candidates.")
        Map<String, String> notes,
    @JsonPropertyDescription("Phases in order.") List<Phase> phases,
    @JsonPropertyDescription("Steps in order.") List<RecordedStep> steps) {

  /** The outcome of the operation. */
  public enum Result {
    @JsonProperty("UnderWay")
    UNDER_WAY,
    @JsonProperty("Done")
    DONE,
    @JsonProperty("Abandoned")
    ABANDONED
  }

  /** The observed state of a node. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public record ObservedNode(
      @JsonPropertyDescription("Whether the node was reachable.") boolean answered,
      @JsonPropertyDescription("Role of the node.") @Nullable String role,
      @JsonPropertyDescription("Problem of the node, if any.") @Nullable String problem,
      @JsonPropertyDescription("Replication position, in the engine's notation.")
          @Nullable String position,
      @JsonPropertyDescription("Replication lag in seconds.") @Nullable Long lagSeconds) {}

  /** Consecutive steps of one kind, timed from the end of the previous phase. */
  public record Phase(
      @JsonPropertyDescription("Kind of the steps, or wait.") String name,
      @JsonPropertyDescription(
              "Duration in milliseconds, including the observations between the steps.")
          long millis) {}

  /** One step: an action, a wait, or an update of persisted state. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public record RecordedStep(
      @JsonPropertyDescription("Kind of the step, or wait or remember.") String kind,
      @JsonPropertyDescription("Node that the step ran on.") @Nullable String node,
      @JsonPropertyDescription("Reason for the step, or what it waited for.") String reason,
      @JsonPropertyDescription("When the step ended, in milliseconds after the operation began.")
          long after,
      @JsonPropertyDescription("Duration of the step in milliseconds.") @Nullable Long millis,
      @JsonPropertyDescription("Why the step failed.") @Nullable String failure,
      @JsonPropertyDescription("Number of consecutive repetitions, if more than one.")
          @Nullable Integer times) {}

  public FailoverRecordSpec {
    before = before == null ? Map.of() : Map.copyOf(before);
    notes = Lists.copy(notes);
    phases = Lists.copy(phases);
    steps = Lists.copy(steps);
  }

  public boolean finished() {
    return ended != null;
  }
}
