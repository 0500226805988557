package io.upm.runtime.upgrade;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Names;
import io.upm.api.SyncState;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.api.UnitSetStatus;
import io.upm.api.UpgradeStatus;
import io.upm.operations.operation.HaltedRollout;
import java.util.Objects;
import java.util.Optional;

/** One of the two UnitSets of an Upgrade, as it was observed. */
record UpgradeSide(UnitSet set) {

  String name() {
    return set.getMetadata().getName();
  }

  UnitSetSpec spec() {
    return set.effectiveSpec();
  }

  Optional<String> primary() {
    return status()
        .filter(status -> status.readyUnits() > 0)
        .map(status ->
            spec().units() == 1
                ? Names.unit(name(), 0)
                : Objects.requireNonNullElse(status.primary(), ""))
        .filter(unit -> !unit.isEmpty());
  }

  Optional<String> primaryHost() {
    return primary()
        .map(unit ->
            Names.host(unit, Names.headlessService(name()), set.getMetadata().getNamespace()));
  }

  /** Whether all units are ready, and have the current spec. */
  boolean isSettled() {
    return status()
        .filter(status ->
            Objects.equals(status.observedGeneration(), set.getMetadata().getGeneration()))
        .filter(status -> Conditions.isTrue(status.conditions(), ConditionTypes.READY))
        .filter(status -> !Conditions.isTrue(status.conditions(), ConditionTypes.PROGRESSING))
        .filter(status -> status.readyUnits() == spec().units())
        .filter(status -> status.unitImageSynced() == SyncState.SYNCED)
        .isPresent();
  }

  /** Returns why its current spec is invalid, or its rollout has stopped. */
  Optional<String> halt() {
    return status()
        .filter(status ->
            Objects.equals(status.observedGeneration(), set.getMetadata().getGeneration()))
        .flatMap(status ->
            Conditions.find(status.conditions(), ConditionTypes.VALID)
                .filter(valid -> Conditions.FALSE.equals(valid.getStatus()))
                .or(() -> HaltedRollout.lastReported(set)))
        .map(Condition::getMessage);
  }

  /** Returns what its rollout is doing, or nothing. */
  String progress() {
    return status()
        .flatMap(status -> Conditions.find(status.conditions(), ConditionTypes.PROGRESSING))
        .filter(progressing -> Conditions.TRUE.equals(progressing.getStatus()))
        .map(Condition::getMessage)
        .orElse("");
  }

  /** Returns the check that its last rollout of a version began with. */
  Optional<UpgradeStatus> upgradeCheck() {
    return status().map(UnitSetStatus::upgrade);
  }

  private Optional<UnitSetStatus> status() {
    return Optional.ofNullable(set.getStatus());
  }
}
