package io.upm.api;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What happened, in what order, and how long it took. Times are those of the runtime's clock. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record FailoverRecordSpec(
    @JsonPropertyDescription("Kind of the topology object.") String kind,
    @JsonPropertyDescription("Name of the topology object, in the same namespace.") String topology,
    @JsonPropertyDescription("Epoch of the topology; no two records of an object have the same.")
        long epoch,
    @JsonPropertyDescription("Kind of the change, as the plugin names it, such as switchover.")
        String intent,
    @JsonPropertyDescription("Why.") String reason,
    @JsonPropertyDescription("Node that took writes before.") String from,
    @JsonPropertyDescription("Node that takes them, or was to take them.") @Nullable String to,
    @JsonFormat(with = JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_AS_NULL)
        @JsonPropertyDescription(
            "UnderWay, Done, or Abandoned: the former node takes writes again.")
        @Nullable Result result,
    @JsonPropertyDescription("What is being done; at the end what came of it.") String message,
    @JsonPropertyDescription("What may be lost, as the plugin says.") @Nullable String loss,
    @JsonPropertyDescription("When the former node was last seen to take writes.")
        @Nullable String lastSeen,
    @JsonPropertyDescription("When the decision was made.") String began,
    @JsonPropertyDescription("When a node was seen to take writes again.") @Nullable String ended,
    @JsonPropertyDescription("Milliseconds between the two.") @Nullable Long millis,
    @JsonPropertyDescription("State of the nodes at the decision, by name.")
        Map<String, SeenNode> before,
    @JsonPropertyDescription("Notes of the plugin, such as positions and a ranking.")
        Map<String, String> notes,
    @JsonPropertyDescription("Phases in order.") List<Phase> phases,
    @JsonPropertyDescription("Steps in order.") List<Deed> steps) {

  /** How it ended. */
  public enum Result {
    @JsonProperty("UnderWay")
    UNDER_WAY,
    @JsonProperty("Done")
    DONE,
    @JsonProperty("Abandoned")
    ABANDONED
  }

  /** A node as it was seen. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public record SeenNode(
      @JsonPropertyDescription("Whether it answered.") boolean answered,
      @JsonPropertyDescription("Its role.") @Nullable String role,
      @JsonPropertyDescription("What was wrong.") @Nullable String problem,
      @JsonPropertyDescription("How far it was, as the engine writes it.")
          @Nullable String position,
      @JsonPropertyDescription("Seconds that it was behind.") @Nullable Long lagSeconds) {}

  /** Steps of one kind that followed each other, from the end of those before. */
  public record Phase(
      @JsonPropertyDescription("Kind of the steps, or wait.") String name,
      @JsonPropertyDescription("Duration in milliseconds, with the observations in between.")
          long millis) {}

  /** One thing that was done, awaited or remembered. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public record Deed(
      @JsonPropertyDescription("Kind of the step, or wait or remember.") String kind,
      @JsonPropertyDescription("Node that it was done on.") @Nullable String node,
      @JsonPropertyDescription("Why, or what was awaited.") String reason,
      @JsonPropertyDescription("When it ended, in milliseconds after the beginning.") long after,
      @JsonPropertyDescription("How long it took, in milliseconds.") @Nullable Long millis,
      @JsonPropertyDescription("Why it failed.") @Nullable String failure,
      @JsonPropertyDescription("How many times it was done in a row, if more than once.")
          @Nullable Integer times) {}

  public FailoverRecordSpec {
    before = before == null ? Map.of() : Map.copyOf(before);
    notes = Lists.copy(notes);
    phases = Lists.copy(phases);
    steps = Lists.copy(steps);
  }

  public boolean over() {
    return ended != null;
  }
}
