package io.upm.runtime.rollout;

import io.upm.host.archive.PluginKey;
import io.upm.runtime.agent.UnitKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Chooses the units that get another plugin version next. Has no side effects.
 *
 * <ol>
 *   <li>One unit of a set changes at a time, and the primary is last.
 *   <li>A few sets of each plugin change at a time, in the order of their names.
 *   <li>No further unit gets a version that has failed anywhere.
 *   <li>A set whose agent can't be updated, such as on a full volume, doesn't hold up the others.
 * </ol>
 */
final class DecideTurns {
  static final int MAX_SETS = 5;

  private DecideTurns() {}

  /**
   * @param changing the units that have their turn now
   */
  static List<RolloutUnit> next(
      Collection<RolloutUnit> units, Set<UnitKey> changing, Set<PluginKey> failed) {
    var busySets = new HashSet<UnitKey>();
    var desiredBySet = new HashMap<UnitKey, PluginKey>();
    var setsByPlugin = new HashMap<String, Integer>();
    for (RolloutUnit unit : units) {
      // The units of a set learn of a new version one by one, and the primary may be the first.
      if (!desiredBySet.computeIfAbsent(unit.set(), _ -> unit.desired()).equals(unit.desired())) {
        busySets.add(unit.set());
      }
      if (changing.contains(unit.key()) || (unit.isConnected() && unit.probation().verifying())) {
        busySets.add(unit.set());
        setsByPlugin.merge(unit.desired().id(), unit.problem().isEmpty() ? 1 : 0, Integer::sum);
      } else if (unit.state() == RolloutUnit.State.AWAITED) {
        busySets.add(unit.set());
      }
    }
    var next = new ArrayList<RolloutUnit>();
    for (RolloutUnit unit : candidates(units, failed)) {
      if (setsByPlugin.getOrDefault(unit.desired().id(), 0) < MAX_SETS
          && busySets.add(unit.set())) {
        setsByPlugin.merge(unit.desired().id(), 1, Integer::sum);
        next.add(unit);
      }
    }
    return next;
  }

  private static List<RolloutUnit> candidates(
      Collection<RolloutUnit> units, Set<PluginKey> failed) {
    return units.stream()
        .filter(
            unit -> unit.isOutdated() && !unit.isRollingBack() && !failed.contains(unit.desired()))
        .sorted(
            Comparator.comparing((RolloutUnit unit) -> unit.set().namespace())
                .thenComparing(unit -> unit.set().name())
                .thenComparing(RolloutUnit::primary)
                .thenComparing(unit -> unit.key().name(), Comparator.reverseOrder()))
        .toList();
  }
}
