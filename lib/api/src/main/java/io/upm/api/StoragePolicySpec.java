package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/** How UPM may change a set's volumes. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record StoragePolicySpec(
    @Size(min = 1, max = 32)
        @JsonPropertyDescription(
            "If set, each volume grows by itself up to this size, such as 500Gi. Its storage class must allow expansion.")
        @Nullable String growUpTo,
    @Min(5)
        @Max(75)
        @JsonPropertyDescription(
            "A volume grows when less than this percentage of it is free. Defaults to 20.")
        @Nullable Integer minFreePercent,
    @Min(10)
        @Max(100)
        @JsonPropertyDescription(
            "By which percentage a volume grows at a time. Defaults to 25, doubled for each expansion in the last 24 hours, up to 200.")
        @Nullable Integer stepPercent,
    @JsonPropertyDescription(
            "If true, a replicated set with at least three units can get smaller volumes or another storage class. UPM deletes the PVCs of one replica at a time, and re-clones it.")
        @Nullable Boolean allowReplacement) {
  public boolean replaces() {
    return Boolean.TRUE.equals(allowReplacement);
  }
}
