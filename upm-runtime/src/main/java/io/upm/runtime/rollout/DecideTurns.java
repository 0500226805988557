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
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Chooses the units that get another plugin version next. Has no side effects.
 *
 * <ol>
 *   <li>One unit of a set changes at a time, and the primary is last.
 *   <li>A few sets of each plugin change at a time, in the order of their names; see {@link
 *       RolloutSlots}.
 *   <li>A unit whose namespace is held back gets no turn, and takes no slot; see {@link
 *       RolloutVerdict}.
 *   <li>A set whose agent can't be updated, such as on a full volume, doesn't hold up the others.
 * </ol>
 */
final class DecideTurns {
  static final int MAX_SETS = 5;

  private DecideTurns() {}

  /**
   * @param changing the units that have their turn now
   * @param isHeldBack whether a unit must not get its desired version
   */
  static List<RolloutUnit> next(
      Collection<RolloutUnit> units, Set<UnitKey> changing, Predicate<RolloutUnit> isHeldBack) {
    var busySets = new HashSet<UnitKey>();
    var desiredBySet = new HashMap<UnitKey, PluginKey>();
    var slotsByPlugin = new HashMap<String, RolloutSlots>();
    Function<RolloutUnit, RolloutSlots> slotsOf =
        unit -> slotsByPlugin.computeIfAbsent(unit.desired().id(), _ -> new RolloutSlots(MAX_SETS));
    for (RolloutUnit unit : units) {
      // The units of a set learn of a new version one by one, and the primary may be the first.
      if (!desiredBySet.computeIfAbsent(unit.set(), _ -> unit.desired()).equals(unit.desired())) {
        busySets.add(unit.set());
      }
      if (changing.contains(unit.key()) || (unit.isConnected() && unit.probation().verifying())) {
        busySets.add(unit.set());
        if (unit.problem().isEmpty() && !isHeldBack.test(unit)) {
          slotsOf.apply(unit).hold(unit.set(), unit.key());
        }
      } else if (unit.state() == RolloutUnit.State.AWAITED) {
        busySets.add(unit.set());
      }
    }
    var next = new ArrayList<RolloutUnit>();
    for (RolloutUnit unit : candidates(units, isHeldBack)) {
      if (!busySets.contains(unit.set())
          && slotsOf.apply(unit).tryAcquire(unit.set(), unit.key())) {
        next.add(unit);
      }
    }
    return next;
  }

  private static List<RolloutUnit> candidates(
      Collection<RolloutUnit> units, Predicate<RolloutUnit> isHeldBack) {
    return units.stream()
        .filter(unit -> unit.isOutdated() && !unit.isRollingBack() && !isHeldBack.test(unit))
        .sorted(
            Comparator.comparing((RolloutUnit unit) -> unit.set().namespace())
                .thenComparing(unit -> unit.set().name())
                .thenComparing(RolloutUnit::primary)
                .thenComparing(unit -> unit.key().name(), Comparator.reverseOrder()))
        .toList();
  }
}
