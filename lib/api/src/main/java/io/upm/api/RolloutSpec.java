package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** How a new plugin version is rolled out, and what happens if it fails. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value = "!(has(self.percent) && has(self.selector))",
    message =
        "spec.rollout.percent and spec.rollout.selector both select the canary"
            + " UnitSets: set only one of them")
@ValidationRule(
    value =
        "has(self.percent) || has(self.selector) || !(has(self.pause) || has(self.errorBudget))",
    message =
        "spec.rollout.pause and spec.rollout.errorBudget apply to canary UnitSets:"
            + " select those with percent or selector")
@ValidationRule(
    value =
        "!has(self.pause) || (self.pause.matches('[1-9]') && self.pause.matches('"
            + RolloutSpec.PAUSE_PATTERN
            + "'))",
    message = "spec.rollout.pause must be a duration such as 90s, 30m, 1h30m or 2d",
    fieldPath = ".pause")
public record RolloutSpec(
    @JsonPropertyDescription(
            "Whether to roll back automatically if calls to a new version fail within"
                + " an hour. Defaults to true.")
        @Nullable Boolean automaticRollback,
    @Min(1)
        @Max(99)
        @JsonPropertyDescription(
            "Percentage of UnitSets that get a new version first, as canaries. They are"
                + " chosen by their names.")
        @Nullable Integer percent,
    @JsonPropertyDescription("Labels of the UnitSets that get a new version first, as canaries.")
        Map<String, String> selector,
    @Size(min = 2, max = 32)
        @JsonPropertyDescription(
            "How long only the canaries use a new version before all UnitSets get it,"
                + " such as 30m. Defaults to 10m.")
        @Nullable String pause,
    @Min(0)
        @Max(100)
        @JsonPropertyDescription(
            "Percentage of the new version's calls that may fail during that time."
                + " Above it, the version is rolled back. Defaults to 1.")
        @Nullable Integer errorBudget) {
  /** The default rollout. */
  public static final RolloutSpec NONE = new RolloutSpec(null, null, Map.of(), null, null);

  /** Matches the usual forms of a duration, because only the CRD validates the pause. */
  public static final String PAUSE_PATTERN =
      "(?i)^(?:[0-9]{1,6}(?:[.][0-9]{1,3})? ?(?:s|secs?|seconds?|m|mins?|minutes?|h|hrs?|hours?|d|days?|w|weeks?)(?:,? )?)+$";

  private static final String DEFAULT_PAUSE = "10m";
  private static final int DEFAULT_ERROR_BUDGET = 1;

  public RolloutSpec {
    selector = Lists.copy(selector);
  }

  /** Whether a failing version is rolled back automatically. */
  public boolean rollsBack() {
    return !Boolean.FALSE.equals(automaticRollback);
  }

  /** Whether canary UnitSets get a new version first. */
  public boolean hasCanary() {
    return percent != null || !selector.isEmpty();
  }

  /** Returns the duration of the canary phase, as it was written. */
  public String pauseOrDefault() {
    return pause == null ? DEFAULT_PAUSE : pause;
  }

  /** Returns the percentage of calls that may fail. */
  public int errorBudgetOrDefault() {
    return errorBudget == null ? DEFAULT_ERROR_BUDGET : errorBudget;
  }
}
