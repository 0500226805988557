package io.upm.api;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpec;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A volume claim of a Unit. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record VolumeClaimTemplate(
    @Required @JsonPropertyDescription("Name, labels and annotations.") ClaimMetadata metadata,
    @Required @JsonPropertyDescription("Spec of the claim, as Kubernetes defines it.")
        PersistentVolumeClaimSpec spec) {

  /** Reads one with its name beside its spec, too, as the operator before this one has it. */
  @JsonCreator
  static VolumeClaimTemplate read(
      @JsonProperty("metadata") @Nullable ClaimMetadata metadata,
      @JsonProperty("spec") PersistentVolumeClaimSpec spec,
      @JsonProperty("name") @Nullable String name,
      @JsonProperty("labels") @Nullable Map<String, String> labels,
      @JsonProperty("annotations") @Nullable Map<String, String> annotations) {
    return new VolumeClaimTemplate(
        metadata == null
            ? new ClaimMetadata(
                name == null ? "" : name, Lists.copy(labels), Lists.copy(annotations))
            : metadata,
        spec);
  }

  /** Name, labels and annotations of a volume claim. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public record ClaimMetadata(
      @Required
          @Size(min = 1, max = 63)
          @JsonPropertyDescription("Name of the volume; the claim is named <unit>-<name>.")
          String name,
      @JsonPropertyDescription("Labels of the claim.") Map<String, String> labels,
      @JsonPropertyDescription("Annotations of the claim.") Map<String, String> annotations) {
    public ClaimMetadata {
      labels = Lists.copy(labels);
      annotations = Lists.copy(annotations);
    }
  }
}
