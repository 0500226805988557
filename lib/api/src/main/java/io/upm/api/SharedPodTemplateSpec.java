package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Which UnitSets a SharedPodTemplate selects, and what their Pods get. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record SharedPodTemplateSpec(
    @JsonPropertyDescription("The UnitSets that get the template. Without it, all do.")
        @Nullable SelectorSpec selector,
    @Required
        @JsonPropertyDescription("What their Pods get. A UnitSet's own fields take precedence.")
        PodAdditions pod,
    @Min(1)
        @Max(100)
        @JsonPropertyDescription("How many UnitSets are updated at a time. Defaults to 2.")
        @Nullable Integer maxConcurrentSets,
    @JsonPropertyDescription(
            "If true, no further UnitSet is updated, and status shows those that would be.")
        @Nullable Boolean pause) {

  /** A UnitSet must match every field that is set. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public record SelectorSpec(
      @JsonPropertyDescription("Values of spec.type.") List<String> types,
      @JsonPropertyDescription("Engine versions or their first numbers, such as \"8.4\".")
          List<String> versions,
      @JsonPropertyDescription("Namespaces of the UnitSets.") List<String> namespaces,
      @JsonPropertyDescription("Labels of the UnitSets.") Map<String, String> matchLabels) {
    public SelectorSpec {
      types = Lists.copy(types);
      versions = Lists.copy(versions);
      namespaces = Lists.copy(namespaces);
      matchLabels = Lists.copy(matchLabels);
    }
  }

  /** The parts of a Pod that a template can add. */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public record PodAdditions(
      @Size(max = 8) @JsonPropertyDescription("Sidecars. A unit is ready only while they are.")
          List<Container> containers,
      @Size(max = 8) @JsonPropertyDescription("Init containers.") List<Container> initContainers,
      @Size(max = 16) @JsonPropertyDescription("Additional volumes.") List<Volume> volumes,
      @Size(max = 16) @JsonPropertyDescription("Additional mounts of the engine's container.")
          List<VolumeMount> volumeMounts,
      @JsonPropertyDescription("The Pod's security context. UPM fills in what it omits.")
          @Nullable PodSecurityContext securityContext,
      @JsonPropertyDescription("Labels that a node must have.") Map<String, String> nodeSelector,
      @Size(max = 32) @JsonPropertyDescription("Additional tolerations.")
          List<Toleration> tolerations,
      @Size(max = 8)
          @JsonPropertyDescription(
              "How the units of each set are spread over zones, racks or nodes.")
          List<TopologySpreadSpec> topologySpreadConstraints,
      @Size(max = 253) @JsonPropertyDescription("Priority class of the Pods.")
          @Nullable String priorityClassName) {
    public PodAdditions {
      containers = Lists.copy(containers);
      initContainers = Lists.copy(initContainers);
      volumes = Lists.copy(volumes);
      volumeMounts = Lists.copy(volumeMounts);
      nodeSelector = Lists.copy(nodeSelector);
      tolerations = Lists.copy(tolerations);
      topologySpreadConstraints = Lists.copy(topologySpreadConstraints);
    }
  }
}
