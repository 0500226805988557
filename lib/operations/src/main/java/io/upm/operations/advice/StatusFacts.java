package io.upm.operations.advice;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.upm.api.FailureCause;
import io.upm.api.Owners;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UnitStatus.ClaimStatus;
import io.upm.operations.Fields;
import java.util.List;
import java.util.Optional;

/**
 * The status fields, apart from conditions, that hints depend on.
 *
 * @param failureCause why a Unit's engine isn't running
 * @param deletedClaims a Unit's PVCs that are being deleted
 * @param pluginId the plugin that manages the object; empty if unknown
 * @param version the version in a UnitSet's spec; empty for other kinds
 * @param proxyOf the database whose {@code spec.proxy} declares the object's UnitSet
 */
public record StatusFacts(
    Optional<FailureCause> failureCause,
    List<ClaimStatus> deletedClaims,
    String pluginId,
    String version,
    Optional<String> proxyOf) {

  public static final StatusFacts NONE =
      new StatusFacts(Optional.empty(), List.of(), "", "", Optional.empty());

  public static StatusFacts of(HasMetadata object) {
    if (object instanceof Unit unit && unit.getStatus() != null) {
      return new StatusFacts(
          FailureCause.of(unit.getStatus().failureCause()),
          unit.getStatus().persistentVolumeClaim().stream()
              .filter(claim -> ClaimStatus.TERMINATING.equals(claim.phase()))
              .toList(),
          "",
          "",
          Optional.empty());
    }
    if (object instanceof UnitSet set && set.getStatus() != null) {
      return new StatusFacts(
          Optional.empty(),
          List.of(),
          Fields.text(set.getStatus().pluginId()),
          set.getSpec() == null ? "" : set.effectiveSpec().version(),
          Owners.controllerOf(set)
              .filter(owner -> owner.getKind().equals(set.getKind()))
              .map(OwnerReference::getName));
    }
    return NONE;
  }

  /** Returns a Unit's facts with those of its set. */
  public StatusFacts withSet(UnitSet set) {
    StatusFacts ofSet = of(set);
    return new StatusFacts(failureCause, deletedClaims, ofSet.pluginId(), version, ofSet.proxyOf());
  }
}
