package io.upm.runtime.upgrade;

import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.StandbyReasons;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.api.UpdateStrategySpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Finds the fields of a UnitSet that an online upgrade can't honour. Has no side effects. */
final class OnlineRules {
  private OnlineRules() {}

  static List<String> obstacles(UnitSet set) {
    UnitSetSpec spec = set.effectiveSpec();
    var found = new ArrayList<String>();
    if (spec.topology() == null) {
      found.add("The set has no spec.topology, whose Services could follow the writes.");
    }
    if (spec.backup() == null || !spec.backup().archivesLogs()) {
      found.add("The set doesn't archive its logs, up to which the copy is restored.");
    }
    if (spec.externalService() != null || spec.unitService() != null) {
      found.add(
          "The Services of spec.externalService and spec.unitService would not follow the writes. Use spec.topology.service.");
    }
    if (spec.certificateProfile() != null) {
      found.add(
          "With spec.certificateProfile, the copy's certificates would lack the names of the set's Services.");
    }
    UpdateStrategySpec strategy = UpdateStrategySpec.orDefault(spec.updateStrategy());
    if (strategy.onDelete() || strategy.partition() > 0) {
      found.add(
          "With spec.updateStrategy, some units would keep the previous version at the finish.");
    }
    if (set.getStatus() != null
        && Conditions.find(set.getStatus().conditions(), ConditionTypes.STANDBY)
            .filter(standby ->
                !Set.of(StandbyReasons.DETACHED, StandbyReasons.RECORD_REFUSED)
                    .contains(standby.getReason()))
            .isPresent()) {
      found.add(
          "The set has or had a standby in another cluster, which could not follow the new version.");
    }
    return found;
  }
}
