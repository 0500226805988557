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

/** The template for a PVC of a Unit. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record VolumeClaimTemplate(
    @Required @JsonPropertyDescription("Name, labels and annotations.") ClaimMetadata metadata,
    @Required @JsonPropertyDescription("Spec of the PVC, as Kubernetes defines it.")
        PersistentVolumeClaimSpec spec) {

  /** Also accepts name, labels and annotations at the top level, where unit-operator puts them. */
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

  /** The name, labels and annotations of a PVC. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public record ClaimMetadata(
      @Required
          @Size(min = 1, max = 63)
          @JsonPropertyDescription("Name of the volume. The PVC is named <unit>-<name>.")
          String name,
      @JsonPropertyDescription("Labels of the PVC.") Map<String, String> labels,
      @JsonPropertyDescription("Annotations of the PVC.") Map<String, String> annotations) {
    public ClaimMetadata {
      labels = Lists.copy(labels);
      annotations = Lists.copy(annotations);
    }
  }
}
