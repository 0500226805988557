package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.UnitStatus.WaitingFor;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The observed state of a GrpcCall. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record GrpcCallStatus(
    @JsonPropertyDescription("Generation of the spec that this status describes.")
        @Nullable Long observedGeneration,
    @JsonPropertyDescription("Pending, Running, Succeeded, Failed or Cancelled.")
        @Nullable Phase phase,
    @JsonPropertyDescription("Success or Failed. Absent until the call has ended.")
        @Nullable Result result,
    @JsonPropertyDescription(
            "The current step, or the result or cause of failure once the call has ended.")
        @Nullable String message,
    @JsonPropertyDescription("When the call started.") @Nullable String startTime,
    @JsonPropertyDescription("When the call ended.") @Nullable String completionTime,
    @JsonPropertyDescription("Number of the current attempt, starting at 1.")
        @Nullable Integer attempt,
    @JsonPropertyDescription(
            "Id of this attempt in the agent. The agent never runs the same id twice.")
        @Nullable String operationId,
    @JsonPropertyDescription("Version of the plugin that runs the attempt.")
        @Nullable String plugin,
    @JsonPropertyDescription("Progress of the action.") @Nullable ProgressStatus progress,
    @JsonPropertyDescription("Results by name.") Map<String, String> values,
    @JsonPropertyDescription("The last lines of the action's log.") List<String> log,
    @JsonPropertyDescription("What the call is waiting for.") @Nullable WaitingFor waitingFor,
    @JsonPropertyDescription(
            "Complete: the call succeeded. Failed: it failed or was cancelled, and is"
                + " not retried.")
        List<Condition> conditions) {

  /** Reason of the condition Failed if the engine's plugin doesn't have the action. */
  public static final String UNKNOWN_ACTION = "UnknownAction";

  /** The phases of a call. */
  public enum Phase {
    @JsonProperty("Pending")
    PENDING,
    @JsonProperty("Running")
    RUNNING,
    @JsonProperty("Succeeded")
    SUCCEEDED,
    @JsonProperty("Failed")
    FAILED,
    @JsonProperty("Cancelled")
    CANCELLED;

    public boolean isTerminal() {
      return this != PENDING && this != RUNNING;
    }
  }

  /** How a call ended. */
  public enum Result {
    @JsonProperty("Success")
    SUCCESS,
    @JsonProperty("Failed")
    FAILED
  }

  /** The progress of an action. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record ProgressStatus(
      @JsonPropertyDescription("Number of bytes or items processed.") Long done,
      @JsonPropertyDescription("Total number of bytes or items, if known.") @Nullable Long total,
      @JsonPropertyDescription("Percentage of the total that is processed.")
          @Nullable Integer percent,
      @JsonPropertyDescription("Average number of bytes or items per second.")
          @Nullable Long perSecond,
      @JsonPropertyDescription("Estimated seconds remaining at that rate.")
          @Nullable Long secondsLeft) {}

  public GrpcCallStatus {
    values = Lists.copy(values);
    log = Lists.copy(log);
    conditions = Lists.copy(conditions);
  }

  /** Whether the call is in a terminal phase. */
  public boolean ended() {
    return phase != null && phase.isTerminal();
  }
}
