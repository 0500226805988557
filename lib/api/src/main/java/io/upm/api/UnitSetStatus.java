package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.model.annotation.LabelSelector;
import io.fabric8.kubernetes.model.annotation.StatusReplicas;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The observed state of a UnitSet. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record UnitSetStatus(
    @JsonPropertyDescription("Generation of the spec that this status describes.")
        @Nullable Long observedGeneration,
    @StatusReplicas @JsonPropertyDescription("Number of existing units.") int units,
    @JsonPropertyDescription("Number of units whose engine serves clients.") int readyUnits,
    @JsonPropertyDescription(
            "Units that are being updated, separated by commas, or \"false\" if there"
                + " are none.")
        @Nullable String inUpdate,
    @JsonDeserialize(using = SyncState.Lenient.class)
        @JsonPropertyDescription("Whether the PVCs are bound and have the desired size.")
        @Nullable SyncState unitPVCSynced,
    @JsonDeserialize(using = SyncState.Lenient.class)
        @JsonPropertyDescription("Whether all units run the desired version.")
        @Nullable SyncState unitImageSynced,
    @JsonDeserialize(using = SyncState.Lenient.class)
        @JsonPropertyDescription("Whether all units have the desired CPU and memory.")
        @Nullable SyncState unitResourceSynced,
    @LabelSelector
        @JsonPropertyDescription("Label selector of the Pods, for the scale subresource.")
        @Nullable String selector,
    @JsonPropertyDescription("The external Service.") @Nullable ExternalService externalService,
    @JsonPropertyDescription("The Services of the units.") @Nullable UnitServices unitService,
    @JsonPropertyDescription("Id of the plugin that manages the set.") @Nullable String pluginId,
    @JsonPropertyDescription(
            "Summary for people: Ready, Standby, Updating, Starting, NotReady, Degraded, Invalid, Paused, Stopped, Hibernating, Hibernated or Deleting. Programs should read the conditions.")
        @Nullable String state,
    @JsonPropertyDescription(
            "Version that the servers report, or several during an upgrade. While none reports one, the desired version of the units.")
        @Nullable String version,
    @JsonPropertyDescription("The primary, if the topology has one.") @Nullable String primary,
    @JsonPropertyDescription("The values that UPM chose for fields that the spec omits.")
        @Nullable DefaultsStatus defaults,
    @JsonPropertyDescription("The administrator's connection Secret.")
        @Nullable BindingStatus binding,
    @JsonPropertyDescription(
            "The status.dataClaim of each Unit. A Unit that is deleted and recreated gets it back, so that it doesn't start on an empty volume.")
        Map<String, String> dataClaims,
    @JsonPropertyDescription(
            "The check and the backup that come before the units get the spec's version or image.")
        @Nullable UpgradeStatus upgrade,
    @JsonPropertyDescription(
            "The last check that the annotation upm.io/check-upgrade has requested.")
        @Nullable UpgradeStatus upgradeCheck,
    @JsonPropertyDescription(
            "The defaults that the conditions UnsafeDefaults and OutdatedDefaults name.")
        List<LackingDefault> lackingDefaults,
    @JsonPropertyDescription("A summary of the set's backups, which upm coverage evaluates.")
        @Nullable CoverageStatus coverage,
    @JsonPropertyDescription(
            "Ready: all units and their topology are ready. Progressing: changes are"
                + " being rolled out. Degraded: the set needs your attention. Valid: the spec"
                + " can be applied. IndependentUnits: only present while several units run"
                + " without a topology. EndOfLife: only present while the version gets no more fixes."
                + " UnsafeDefaults and OutdatedDefaults: only present while the set lacks defaults that a new one gets; the reason has their names."
                + " Standby: only present for a standby of another set, and for its source."
                + " SingleFailureDomain: only present while one node or zone has all units. SharedPodTemplates: only present while the set has or awaits some.")
        List<Condition> conditions) {

  /** The external Service by name. */
  public record ExternalService(
      @JsonProperty("name") @JsonPropertyDescription("Name of the Service.") String name) {}

  /** The Services of the units by unit name. */
  public record UnitServices(
      @JsonProperty("name") @JsonPropertyDescription("Name of each unit's Service.")
          Map<String, String> name) {
    public UnitServices {
      name = Lists.copy(name);
    }
  }

  public UnitSetStatus {
    dataClaims = Lists.copy(dataClaims);
    lackingDefaults = Lists.copy(lackingDefaults);
    conditions = Lists.copy(conditions);
  }

  /** Returns a copy with another connection Secret. */
  public UnitSetStatus withBinding(@Nullable BindingStatus other) {
    return with(other, upgrade, upgradeCheck, lackingDefaults, coverage, conditions);
  }

  /** Returns a copy that lists these defaults. */
  public UnitSetStatus withLackingDefaults(List<LackingDefault> rows) {
    return with(binding, upgrade, upgradeCheck, rows, coverage, conditions);
  }

  /** Returns a copy with another summary of the backups. */
  public UnitSetStatus withCoverage(CoverageStatus other) {
    return with(binding, upgrade, upgradeCheck, lackingDefaults, other, conditions);
  }

  /** Returns a copy in which this condition replaces the one of its type. */
  public UnitSetStatus withCondition(Condition next) {
    return with(
        binding,
        upgrade,
        upgradeCheck,
        lackingDefaults,
        coverage,
        Stream.concat(
                conditions.stream().filter(one -> !one.getType().equals(next.getType())),
                Stream.of(next))
            .toList());
  }

  /** Returns a copy with other states of the spec's upgrade and of the requested check. */
  public UnitSetStatus withUpgrade(
      @Nullable UpgradeStatus ofSpec, @Nullable UpgradeStatus requested) {
    return with(binding, ofSpec, requested, lackingDefaults, coverage, conditions);
  }

  private UnitSetStatus with(
      @Nullable BindingStatus otherBinding,
      @Nullable UpgradeStatus otherUpgrade,
      @Nullable UpgradeStatus otherCheck,
      List<LackingDefault> rows,
      @Nullable CoverageStatus otherCoverage,
      List<Condition> otherConditions) {
    return new UnitSetStatus(
        observedGeneration,
        units,
        readyUnits,
        inUpdate,
        unitPVCSynced,
        unitImageSynced,
        unitResourceSynced,
        selector,
        externalService,
        unitService,
        pluginId,
        state,
        version,
        primary,
        defaults,
        otherBinding,
        dataClaims,
        otherUpgrade,
        otherCheck,
        rows,
        otherCoverage,
        otherConditions);
  }
}
