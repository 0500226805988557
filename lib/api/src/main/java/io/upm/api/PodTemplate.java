package io.upm.api;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The Pod of a Unit, without what the runtime adds. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record PodTemplate(
    @JsonPropertyDescription("Labels and annotations of the Pod.")
        @Nullable TemplateMetadata metadata,
    @Required @JsonPropertyDescription("Spec of the Pod, as Kubernetes defines it.") PodSpec spec) {

  /** Also accepts labels and annotations at the top level, where unit-operator puts them. */
  @JsonCreator
  static PodTemplate read(
      @JsonProperty("metadata") @Nullable TemplateMetadata metadata,
      @JsonProperty("spec") PodSpec spec,
      @JsonProperty("labels") @Nullable Map<String, String> labels,
      @JsonProperty("annotations") @Nullable Map<String, String> annotations) {
    return new PodTemplate(
        metadata == null && (labels != null || annotations != null)
            ? new TemplateMetadata(Lists.copy(labels), Lists.copy(annotations))
            : metadata,
        spec);
  }

  /** Labels and annotations. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public record TemplateMetadata(
      @JsonPropertyDescription("Labels of the Pod.") Map<String, String> labels,
      @JsonPropertyDescription("Annotations of the Pod.") Map<String, String> annotations) {
    public TemplateMetadata {
      labels = Lists.copy(labels);
      annotations = Lists.copy(annotations);
    }
  }

  public Map<String, String> labels() {
    return metadata == null ? Map.of() : metadata.labels();
  }

  public Map<String, String> annotations() {
    return metadata == null ? Map.of() : metadata.annotations();
  }
}
