package io.upm.runtime.unitset;

import io.upm.api.Unit;
import io.upm.api.UnitLabels;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.SetGroup;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Orders the rollouts of the UnitSets that form one cluster.
 *
 * <p>Each set's topology knows whether the cluster can spare a unit, but two sets could act on that
 * answer at the same moment. So a set takes the group's lock before it restarts a ready unit, and
 * keeps it until its units have settled. The locks exist only in the leader's memory: by the time
 * that another runtime leads, the topologies have seen the missing unit.
 */
final class GroupRollouts {
  /** The UID of the set that holds the lock, by namespace and group. */
  private final Map<List<String>, String> lockHolders = new HashMap<>();

  /**
   * Returns why units must not be restarted now, by unit name. Takes or releases the lock.
   *
   * @param sets all sets of the group
   * @param restarting the ordinals that the set would restart if it were alone
   */
  synchronized Map<String, String> heldBackUnits(
      GroupMembership own, List<GroupMembership> sets, List<Unit> units, Set<Integer> restarting) {
    List<String> key = List.of(own.namespace(), own.group().name());
    Map<String, String> upgrades = heldBackUpgrades(own, sets, units);
    if ((restarting.isEmpty() || !upgrades.isEmpty())
        && units.stream().allMatch(UnitState::isSettled)) {
      lockHolders.remove(key, own.uid());
    }
    List<Unit> ready = units.stream().filter(UnitState::isReady).toList();
    if (!upgrades.isEmpty() || own.group().role() == SetGroup.Role.CLIENT) {
      return upgrades;
    }
    String holder = lockHolders.get(key);
    for (GroupMembership other : sets) {
      if (other.uid().equals(holder) && !own.uid().equals(holder)) {
        return withReason(
            ready.stream(),
            "UnitSet %s of the same cluster is restarting a unit".formatted(other.name()));
      }
    }
    if (ready.stream().map(UnitLabels::ordinal).anyMatch(restarting::contains)) {
      lockHolders.put(key, own.uid());
    }
    return Map.of();
  }

  private static Map<String, String> heldBackUpgrades(
      GroupMembership own, List<GroupMembership> sets, List<Unit> units) {
    String version = own.set().getSpec().version();
    return own.upgradesBefore(sets)
        .map(first ->
            withReason(
                units.stream()
                    .filter(unit ->
                        EngineVersion.tryParse(UnitObjects.version(unit))
                            .filter(has -> has.before(version))
                            .isPresent()),
                "UnitSet %s of the same cluster must run version %s first"
                    .formatted(first.name(), version)))
        .orElse(Map.of());
  }

  private static Map<String, String> withReason(Stream<Unit> units, String reason) {
    return units.collect(Collectors.toMap(unit -> unit.getMetadata().getName(), _ -> reason));
  }
}
