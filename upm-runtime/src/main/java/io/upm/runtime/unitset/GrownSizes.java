package io.upm.runtime.unitset;

import io.upm.api.Names;
import io.upm.api.StoragePolicySpec;
import io.upm.api.Unit;
import io.upm.api.UnitSetSpec;
import io.upm.runtime.validation.Sizes;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/** Chooses one size for each volume of a set, from what its units ask for. Has no side effects. */
final class GrownSizes {
  private GrownSizes() {}

  /**
   * Returns the sizes by volume name. A recorded size outlasts a lower limit and the end of the
   * policy, because a volume can't shrink unless it is replaced.
   */
  static Map<String, String> of(UnitSetSpec spec, Map<String, String> recorded, List<Unit> units) {
    StoragePolicySpec policy = spec.storagePolicy();
    if (policy == null) {
      return recorded;
    }
    String limit = policy.growUpTo();
    if (limit == null) {
      return policy.replaces() ? Map.of() : recorded;
    }
    if (Sizes.bytes(limit).isEmpty()) {
      return recorded;
    }
    Comparator<String> bySize =
        Comparator.comparing(size -> Sizes.bytes(size).orElse(BigDecimal.ZERO));
    BinaryOperator<String> smaller = BinaryOperator.minBy(bySize);
    var sizes = new TreeMap<>(recorded);
    if (policy.replaces()) {
      sizes.replaceAll((_, size) -> smaller.apply(size, limit));
    }
    for (Unit unit : units) {
      if (unit.getStatus() == null) {
        continue;
      }
      for (var claim : unit.getStatus().persistentVolumeClaim()) {
        String volume =
            claim.name().substring(Names.claim(unit.getMetadata().getName(), "").length());
        Optional.ofNullable(claim.neededSize())
            .ifPresent(size ->
                sizes.merge(volume, smaller.apply(size, limit), BinaryOperator.maxBy(bySize)));
      }
    }
    return sizes;
  }
}
