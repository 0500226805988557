package io.upm.runtime.unit;

import io.upm.api.ConditionTypes;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.api.Owners;
import io.upm.api.Reasons;
import io.upm.api.Unit;
import io.upm.operations.SizeText;
import io.upm.runtime.agent.AgentView.FullVolume;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Derives the condition {@code VolumesSized}, which says whether a Unit's volumes have the
 * requested size and enough free space. Has no side effects.
 */
final class VolumeSizeCondition {

  private VolumeSizeCondition() {}

  /**
   * Returns the condition.
   *
   * @param full the volumes that the agent reports as nearly full
   */
  static DesiredCondition of(UnitView view, List<FullVolume> full) {
    Optional<DesiredCondition> ofPolicy = VolumePolicy.condition(view);
    // A replacement also gives a volume the size that it can't be expanded to.
    Optional<DesiredCondition> undersized =
        ofPolicy
            .filter(found -> found.reason().equals(Reasons.NEEDS_REPLACEMENT))
            .or(() -> notExpandable(view.placement().notExpandableClaims()))
            .or(() -> expanding(view))
            .or(() -> ofPolicy);
    if (full.isEmpty()) {
      return undersized.orElseGet(() ->
          DesiredCondition.is(
              ConditionTypes.VOLUMES_SIZED, "Sized", "the volumes have the requested size"));
    }
    String messages =
        full.stream()
            .map(volume -> describeFull(view.unit(), volume))
            .collect(Collectors.joining("; "));
    return not("Full", messages + undersized.map(other -> "; " + other.message()).orElse(""));
  }

  private static Optional<DesiredCondition> notExpandable(Map<String, String> claims) {
    return claims.isEmpty()
        ? Optional.empty()
        : Optional.of(
            not(
                "NotExpandable",
                claims.entrySet().stream()
                    .map(claim ->
                        "PVC %s can't be expanded: %s".formatted(claim.getKey(), claim.getValue()))
                    .collect(Collectors.joining("; "))));
  }

  private static Optional<DesiredCondition> expanding(UnitView view) {
    return ClaimObjects.findUndersized(view.unit(), view.children().claims())
        .map(undersized -> not("Growing", undersized));
  }

  private static String describeFull(Unit unit, FullVolume volume) {
    return "the %s volume is full (less than %s of %s is free): %s"
        .formatted(
            volume.name(),
            SizeText.format(volume.belowBytes()),
            SizeText.format(volume.sizeBytes()),
            advice(unit, volume));
  }

  /** Only a volume with a PVC can be expanded. */
  private static String advice(Unit unit, FullVolume volume) {
    boolean hasPvc =
        unit.getSpec().volumeClaimTemplates().stream()
            .anyMatch(template -> volume.name().equals(template.metadata().name()));
    if (!hasPvc) {
      return "free up space on it";
    }
    return Owners.controllerOf(unit)
            .map(set ->
                "increase its size in spec.storages of %s %s"
                    .formatted(set.getKind(), set.getName()))
            .orElse("increase its size in spec.volumeClaimTemplates")
        + ", or free up space on it";
  }

  private static DesiredCondition not(String reason, String message) {
    return DesiredCondition.not(ConditionTypes.VOLUMES_SIZED, reason, message);
  }
}
