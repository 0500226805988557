package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The desired state of one instance. A UnitSet or a user writes it. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value =
        "!has(self.volumeClaimTemplates) || self.volumeClaimTemplates.all(s, !has(s.metadata) ||"
            + " self.volumeClaimTemplates.exists_one(o, has(o.metadata) && o.metadata.name =="
            + " s.metadata.name))",
    message = "spec.volumeClaimTemplates.metadata.name: each name must be unique",
    fieldPath = ".volumeClaimTemplates")
public record UnitSpec(
    @Default("false")
        @JsonPropertyDescription(
            "If false, a new Pod runs on the same node as the previous one. If true, it"
                + " may run on any node.")
        @Nullable Boolean unbindNode,
    @Default("true")
        @JsonPropertyDescription(
            "Whether the engine runs. If false, the engine is stopped, and the Pod, its"
                + " agent and its volumes are kept.")
        @Nullable Boolean startup,
    @JsonPropertyDescription(
            "ConfigMap with settings shared by several sets. Its key <type>_ports is a"
                + " JSON list of {name, containerPort} that overrides the engine's port"
                + " numbers.")
        @Nullable String sharedConfigName,
    @JsonPropertyDescription(
            "ConfigMap with engine parameters for several units. Each key is a"
                + " parameter's name, or the engine's type with a YAML map of parameters. It"
                + " is ignored while it doesn't exist.")
        @Nullable String configTemplateName,
    @JsonPropertyDescription(
            "ConfigMap with engine parameters for this unit, in the same format. They"
                + " override those of configTemplateName.")
        @Nullable String configValueName,
    @Size(max = 63)
        @JsonPropertyDescription(
            "Replication or cluster mode that the engine is configured for. Defaults to"
                + " the environment variable ARCH_MODE of its container.")
        @Nullable String mode,
    @JsonPropertyDescription("Engine parameters by name. They override those of configValueName.")
        Map<String, JsonNode> parameters,
    @Required
        @JsonPropertyDescription(
            "Pod template. The annotation kubectl.kubernetes.io/default-container names"
                + " the engine's container, which defaults to the first one. UPM adds the"
                + " agent to it.")
        PodTemplate template,
    @Size(max = 16) @JsonPropertyDescription("PVCs to create, named <unit>-<name>.")
        List<VolumeClaimTemplate> volumeClaimTemplates,
    @Default("Automatic")
        @JsonPropertyDescription(
            "Automatic: the Pod is replaced when the template changes. OnDelete: it is"
                + " replaced only when you delete it.")
        @Nullable PodUpdate podUpdatePolicy,
    @Default("Retain")
        @JsonPropertyDescription(
            "When the PVCs are deleted. Retain: never. Unit: with this Unit. UnitSet:"
                + " with the UnitSet that owns it.")
        @Nullable ClaimOwner volumeClaimRetention,
    @Default("false")
        @JsonPropertyDescription(
            "If true, UPM doesn't create, change or replace the Pod, and sends it no"
                + " configuration or plugin. The annotation unit-operator/maintenance:"
                + " \"true\" does the same, also on a UnitSet.")
        @Nullable Boolean maintenance,
    @JsonPropertyDescription(
            "What happens to a terminated Pod. By default it is replaced after 10 s.")
        @Nullable FailedPodRecoverySpec failedPodRecoveryPolicy,
    @JsonPropertyDescription(
            "Backup that is restored to an empty data volume before the engine's first"
                + " start. A volume that has data is never overwritten.")
        @Nullable RestoreFromSpec restoreFrom,
    @JsonPropertyDescription(
            "If true, the engine is shut down and the Pod is deleted. The volumes are kept.")
        @Nullable Boolean hibernate,
    @JsonPropertyDescription("Copy of the UnitSet's spec.standbyOf. Change it there.")
        @Nullable StandbyOfSpec standbyOf,
    @JsonPropertyDescription(
            "Copy of the UnitSet's spec.storagePolicy. Change it there. It has no effect without a UnitSet.")
        @Nullable StoragePolicySpec storagePolicy,
    @JsonPropertyDescription(
            "The plugin's revised defaults that the UnitSet was created with or has adopted. UPM records their values here, so that no other version of the plugin changes them.")
        List<RevisedDefaultSpec> revisedDefaults,
    @JsonPropertyDescription(
            "Why UPM has rolled this unit back to its previous template. It stays until the UnitSet's spec changes.")
        @Nullable FailedTemplateSpec failedTemplate,
    @JsonPropertyDescription(
            "Only in the temporary Unit of an upgrade check: the unit whose configuration it renders, without starting an engine.")
        @Nullable CheckedUnitSpec checkedUnit) {

  /** The object whose deletion also deletes the PVCs. */
  public enum ClaimOwner {
    @JsonProperty("Retain")
    RETAIN,
    @JsonProperty("Unit")
    UNIT,
    @JsonProperty("UnitSet")
    UNIT_SET
  }

  /** When a Pod is replaced after its template has changed. */
  public enum PodUpdate {
    @JsonProperty("Automatic")
    AUTOMATIC,
    @JsonProperty("OnDelete")
    ON_DELETE
  }

  /** What happens to a terminated Pod. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record FailedPodRecoverySpec(
      @Default("true")
          @JsonPropertyDescription(
              "If false, a terminated Pod is kept until you delete it, so that you can"
                  + " examine it.")
          @Nullable Boolean enabled,
      @Min(1)
          @JsonPropertyDescription(
              "How long a terminated Pod is kept before it is replaced, in multiples of"
                  + " 10 s. Defaults to 1.")
          @Nullable Integer reconcileThreshold) {}

  public UnitSpec {
    parameters = Lists.copy(parameters);
    volumeClaimTemplates = Lists.copy(volumeClaimTemplates);
    revisedDefaults = Lists.copy(revisedDefaults);
  }

  public UnitSpec withRevisedDefaults(List<RevisedDefaultSpec> recorded) {
    return with(recorded, failedTemplate);
  }

  public UnitSpec withFailedTemplate(FailedTemplateSpec failure) {
    return with(revisedDefaults, failure);
  }

  private UnitSpec with(List<RevisedDefaultSpec> recorded, @Nullable FailedTemplateSpec failure) {
    return new UnitSpec(
        unbindNode,
        startup,
        sharedConfigName,
        configTemplateName,
        configValueName,
        mode,
        parameters,
        template,
        volumeClaimTemplates,
        podUpdatePolicy,
        volumeClaimRetention,
        maintenance,
        failedPodRecoveryPolicy,
        restoreFrom,
        hibernate,
        standbyOf,
        storagePolicy,
        recorded,
        failure,
        checkedUnit);
  }

  public boolean running() {
    return (startup == null || startup) && !hibernates();
  }

  /** Whether the Unit must have no Pod. */
  public boolean hibernates() {
    return hibernate != null && hibernate;
  }

  public boolean boundToNode() {
    return unbindNode == null || !unbindNode;
  }

  public boolean replacesPod() {
    return podUpdatePolicy != PodUpdate.ON_DELETE;
  }

  /** Whether a terminated Pod is replaced. */
  public boolean replacesEndedPod() {
    return failedPodRecoveryPolicy == null
        || failedPodRecoveryPolicy.enabled() == null
        || failedPodRecoveryPolicy.enabled();
  }

  /** Returns how long a terminated Pod is kept, in multiples of 10 s. The minimum is 1. */
  public int failedPodDelaySteps() {
    return failedPodRecoveryPolicy == null || failedPodRecoveryPolicy.reconcileThreshold() == null
        ? 1
        : Math.max(1, failedPodRecoveryPolicy.reconcileThreshold());
  }

  public ClaimOwner claimOwner() {
    return volumeClaimRetention == null ? ClaimOwner.RETAIN : volumeClaimRetention;
  }
}
