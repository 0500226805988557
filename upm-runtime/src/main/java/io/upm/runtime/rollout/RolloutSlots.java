package io.upm.runtime.rollout;

import io.upm.runtime.agent.UnitKey;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Limits how many units change their plugin or their agent at a time: one of each set, and a few
 * sets in total. Not thread-safe.
 *
 * <p>A tenant can keep its units from ever finishing. So while one namespace holds every slot, the
 * other namespaces share one more.
 */
public final class RolloutSlots {
  private final int maxSets;
  private final Map<UnitKey, UnitKey> unitsBySet = new HashMap<>();

  public RolloutSlots(int maxSets) {
    this.maxSets = maxSets;
  }

  /** Returns whether the unit has a slot, and gives it one if one is free. */
  public boolean tryAcquire(UnitKey set, UnitKey unit) {
    if (!unitsBySet.containsKey(set) && countTakenFor(set.namespace()) < maxSets) {
      hold(set, unit);
    }
    return unit.equals(unitsBySet.get(set));
  }

  /** Counts a change that has already started, even beyond the limit. */
  public void hold(UnitKey set, UnitKey unit) {
    unitsBySet.putIfAbsent(set, unit);
  }

  /** Releases the unit's slot, and returns whether it had one. */
  public boolean release(UnitKey unit) {
    return unitsBySet.values().remove(unit);
  }

  private long countTakenFor(String namespace) {
    return unitsBySet.keySet().stream()
        .collect(Collectors.groupingBy(UnitKey::namespace, Collectors.counting()))
        .entrySet()
        .stream()
        .mapToLong(taken ->
            taken.getKey().equals(namespace)
                ? taken.getValue()
                : Math.min(taken.getValue(), maxSets - 1))
        .sum();
  }
}
