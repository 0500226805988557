package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The progress of a SharedPodTemplate's rollout. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record SharedPodTemplateStatus(
    @JsonPropertyDescription("Generation of the spec that this status describes.")
        @Nullable Long observedGeneration,
    @JsonPropertyDescription("Number of UnitSets that the template selects, or that still have it.")
        int unitSets,
    @JsonPropertyDescription("Number of those whose Pods match it.") int updatedUnitSets,
    @JsonPropertyDescription("The other UnitSets as NAMESPACE/NAME, each with what it waits for.")
        Map<String, String> pending,
    @JsonPropertyDescription(
            "Ready: all UnitSets match the template. Otherwise the reason is Invalid, Paused, RollingOut or Halted.")
        List<Condition> conditions) {
  public SharedPodTemplateStatus {
    pending = Lists.copy(pending);
    conditions = Lists.copy(conditions);
  }
}
