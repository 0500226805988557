package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import org.jspecify.annotations.Nullable;

/** How a changed Pod template is rolled out to running units. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record UpdateStrategySpec(
    @JsonPropertyDescription(
            "RollingUpdate (the default): units are updated one by one, with the"
                + " primary last, and the rollout halts at the first unit that doesn't become"
                + " ready. OnDelete: a unit is updated when its Pod is deleted.")
        @Nullable Type type,
    @JsonPropertyDescription("Settings of RollingUpdate.")
        @Nullable RollingUpdateSpec rollingUpdate,
    @JsonPropertyDescription(
            "What happens when changed parameters need a restart. OnRequest (the"
                + " default): they wait for the next restart, and the Unit's condition"
                + " ConfigApplied lists them. Automatic: UPM does a rolling restart.")
        @Nullable ParameterRestart parameterRestart) {

  /** The update strategies. */
  public enum Type {
    @JsonProperty("RollingUpdate")
    ROLLING_UPDATE,
    @JsonProperty("OnDelete")
    ON_DELETE
  }

  /** When units are restarted for parameters that need a restart. */
  public enum ParameterRestart {
    @JsonProperty("OnRequest")
    ON_REQUEST,
    @JsonProperty("Automatic")
    AUTOMATIC
  }

  /** Settings of a rolling update. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record RollingUpdateSpec(
      @Min(0)
          @JsonPropertyDescription(
              "Units with a lower ordinal are not updated. 0 (the default) updates all.")
          @Nullable Integer partition,
      @Min(1)
          @JsonPropertyDescription(
              "Maximum number of units that may be unavailable at a time. Defaults to 1.")
          @Nullable Integer maxUnavailable) {}

  public boolean onDelete() {
    return type == Type.ON_DELETE;
  }

  /** Whether units are restarted automatically for parameters that need a restart. */
  public boolean restartsForParameters() {
    return parameterRestart == ParameterRestart.AUTOMATIC;
  }

  /** Returns the lowest ordinal that is updated. */
  public int partition() {
    return rollingUpdate == null || rollingUpdate.partition() == null
        ? 0
        : rollingUpdate.partition();
  }

  /** Returns how many units may be unavailable at a time. The minimum is 1. */
  public int maxUnavailable() {
    return rollingUpdate == null || rollingUpdate.maxUnavailable() == null
        ? 1
        : Math.max(1, rollingUpdate.maxUnavailable());
  }

  /** Returns the spec, or the default strategy. */
  public static UpdateStrategySpec orDefault(@Nullable UpdateStrategySpec spec) {
    return spec == null ? new UpdateStrategySpec(null, null, null) : spec;
  }
}
