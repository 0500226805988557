package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.LabelSelector;
import org.jspecify.annotations.Nullable;

/** How the units are spread over zones, racks or nodes. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TopologySpreadSpec(
    @Required
        @Min(1)
        @Max(999)
        @JsonPropertyDescription(
            "Maximum difference in the number of units between two domains. 1 spreads"
                + " them as evenly as possible.")
        int maxSkew,
    @Required
        @Size(min = 1, max = 317)
        @JsonPropertyDescription(
            "Key of the node label whose values are the domains, such as topology.kubernetes.io/zone.")
        String topologyKey,
    @Required
        @JsonPropertyDescription(
            "DoNotSchedule: a unit that would violate the constraint stays pending."
                + " ScheduleAnyway: it is placed where the skew is smallest.")
        @Nullable Unsatisfiable whenUnsatisfiable,
    @Min(1)
        @Max(999)
        @JsonPropertyDescription("Minimum number of domains. Only with DoNotSchedule.")
        @Nullable Integer minDomains,
    @JsonPropertyDescription(
            "Label selector for the Pods that are counted. Defaults to the Pods of this set.")
        @Nullable LabelSelector labelSelector) {

  /** What happens if no node satisfies the constraint. */
  public enum Unsatisfiable {
    @JsonProperty("DoNotSchedule")
    DO_NOT_SCHEDULE("DoNotSchedule"),
    @JsonProperty("ScheduleAnyway")
    SCHEDULE_ANYWAY("ScheduleAnyway");

    private final String text;

    Unsatisfiable(String text) {
      this.text = text;
    }

    /** Returns the name that Kubernetes uses. */
    public String text() {
      return text;
    }
  }
}
