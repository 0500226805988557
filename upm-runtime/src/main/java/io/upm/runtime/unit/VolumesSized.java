package io.upm.runtime.unit;

import io.upm.api.ConditionTypes;
import io.upm.api.Conditions.Wanted;
import io.upm.api.Owners;
import io.upm.api.Unit;
import io.upm.runtime.agent.AgentView.FullVolume;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Derives the condition {@code VolumesSized}, which says whether a Unit's volumes have the
 * requested size and enough free space. Pure.
 */
final class VolumesSized {
  private static final long GIBI = 1L << 30;

  private VolumesSized() {}

  /**
   * Returns the condition.
   *
   * @param full the volumes that the agent reports as nearly full
   */
  static Wanted of(UnitView view, List<FullVolume> full) {
    Optional<Wanted> lacking = fixed(view.place().fixedClaims()).or(() -> growing(view));
    if (full.isEmpty()) {
      return lacking.orElseGet(() ->
          Wanted.is(ConditionTypes.VOLUMES_SIZED, "Sized", "the volumes have the requested size"));
    }
    String sentences =
        full.stream()
            .map(volume -> sentence(view.unit(), volume))
            .collect(Collectors.joining("; "));
    return not("Full", sentences + lacking.map(other -> "; " + other.message()).orElse(""));
  }

  private static Optional<Wanted> fixed(Map<String, String> claims) {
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

  private static Optional<Wanted> growing(UnitView view) {
    return ClaimObjects.lacking(view.unit(), view.children().claims())
        .map(lacking -> not("Growing", lacking));
  }

  private static String sentence(Unit unit, FullVolume volume) {
    return "volume %s is full, less than %s of %s is free: %s"
        .formatted(
            volume.name(), size(volume.belowBytes()), size(volume.sizeBytes()), way(unit, volume));
  }

  /** Only a volume with a PVC can be expanded. */
  private static String way(Unit unit, FullVolume volume) {
    boolean claimed =
        unit.getSpec().volumeClaimTemplates().stream()
            .anyMatch(template -> volume.name().equals(template.metadata().name()));
    if (!claimed) {
      return "free up space on it";
    }
    return Owners.controllerOf(unit)
            .map(set ->
                "increase its size in spec.storages of %s %s"
                    .formatted(set.getKind(), set.getName()))
            .orElse("increase its size in spec.volumeClaimTemplates")
        + ", or free up space on it";
  }

  private static String size(long bytes) {
    return bytes < 10 * GIBI ? (bytes >> 20) + " MiB" : (bytes >> 30) + " GiB";
  }

  private static Wanted not(String reason, String message) {
    return Wanted.not(ConditionTypes.VOLUMES_SIZED, reason, message);
  }
}
