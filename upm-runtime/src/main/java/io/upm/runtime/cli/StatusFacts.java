package io.upm.runtime.cli;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.upm.runtime.api.FailureCause;
import io.upm.runtime.api.Unit;
import io.upm.runtime.api.UnitSet;
import io.upm.runtime.api.UnitStatus.ClaimStatus;
import java.util.List;
import java.util.Optional;

/**
 * The fields of an object's status that advice depends on, apart from its conditions.
 *
 * @param failureCause why a Unit's engine doesn't run
 * @param deletedClaims a Unit's PVCs that are being deleted
 * @param pluginId the plugin that manages the object; empty if unknown
 */
record StatusFacts(
    Optional<FailureCause> failureCause, List<ClaimStatus> deletedClaims, String pluginId) {

  static final StatusFacts NONE = new StatusFacts(Optional.empty(), List.of(), "");

  static StatusFacts of(HasMetadata object) {
    if (object instanceof Unit unit && unit.getStatus() != null) {
      return new StatusFacts(
          FailureCause.of(unit.getStatus().failureCause()),
          unit.getStatus().persistentVolumeClaim().stream()
              .filter(claim -> ClaimStatus.TERMINATING.equals(claim.phase()))
              .toList(),
          "");
    }
    if (object instanceof UnitSet set && set.getStatus() != null) {
      return new StatusFacts(Optional.empty(), List.of(), Fields.text(set.getStatus().pluginId()));
    }
    return NONE;
  }
}
