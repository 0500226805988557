package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import org.jspecify.annotations.Nullable;

/** What happens to PVCs when their units are deleted. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ClaimRetentionSpec(
    @Default("Retain")
        @JsonPropertyDescription(
            "What happens when the UnitSet is deleted: Retain keeps the PVCs and their"
                + " data, and Delete deletes them.")
        @Nullable Policy whenDeleted,
    @Default("Retain")
        @JsonPropertyDescription(
            "What happens when a scale-in removes a unit: Retain keeps its PVCs for a"
                + " later scale-out, and Delete deletes them once its Pod is gone.")
        @Nullable Policy whenScaled) {

  /** Whether PVCs outlive their unit. */
  public enum Policy {
    @JsonProperty("Retain")
    RETAIN,
    @JsonProperty("Delete")
    DELETE
  }

  /** Returns the spec, or the default, which retains all PVCs. */
  public static ClaimRetentionSpec orDefault(@Nullable ClaimRetentionSpec spec) {
    return spec == null ? new ClaimRetentionSpec(Policy.RETAIN, Policy.RETAIN) : spec;
  }

  public boolean deletesWithSet() {
    return whenDeleted == Policy.DELETE;
  }

  public boolean deletesWhenScaled() {
    return whenScaled == Policy.DELETE;
  }
}
