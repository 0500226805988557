package io.upm.runtime.unitset;

import io.upm.api.ClaimRetentionSpec;
import io.upm.api.Unit;
import io.upm.api.UnitLabels;
import io.upm.api.UnitSpec;
import java.util.List;
import java.util.Optional;

/**
 * Decides how many units a set keeps for now, and which one is removed next. Has no side effects.
 *
 * @param count the number of units to keep for now
 * @param leaving the surplus unit that is next to be removed
 * @param deleteNow the Unit to delete now
 * @param refusal why a unit isn't removed; empty if nothing is refused
 * @param steppingDown the primary, if it has to be switched over before it is removed
 */
record ScaleIn(
    int count,
    Optional<Unit> leaving,
    Optional<Unit> deleteNow,
    String refusal,
    Optional<String> steppingDown) {
  private static final String PRIMARY_UNKNOWN = "no unit is removed while the primary is unknown";

  static ScaleIn decide(ObservedSet view, SetPlan plan) {
    int desired = plan.spec().units();
    List<Unit> surplus =
        view.units().stream().filter(unit -> UnitLabels.ordinal(unit) >= desired).toList();
    if (surplus.isEmpty()) {
      return keep(desired, "", Optional.empty());
    }
    Unit last = surplus.getLast();
    if (view.isTopologyUnknown()) {
      return keep(UnitLabels.ordinal(last) + 1, PRIMARY_UNKNOWN, Optional.empty());
    }
    if (!deletesClaims(plan) && UnitState.hasTerminatingPvc(last)) {
      return keep(UnitLabels.ordinal(last) + 1, terminatingPvcRefusal(last), Optional.empty());
    }
    Optional<Unit> primary =
        surplus.stream()
            .filter(unit -> unit.getMetadata().getName().equals(view.primary()))
            .findFirst();
    int count = primary.map(unit -> UnitLabels.ordinal(unit) + 1).orElse(desired);
    Optional<String> steppingDown =
        primary
            .map(unit -> unit.getMetadata().getName())
            .filter(name -> hasRemainingSuccessor(view, desired));
    String refusal =
        primary.isPresent() && steppingDown.isEmpty() ? refusal(view, primary.get()) : "";
    boolean terminating = last.getMetadata().getDeletionTimestamp() != null;
    if (UnitLabels.ordinal(last) < count || terminating || view.isTopologyOutdated() || isNeeded(last, view)) {
      return keep(count, refusal, steppingDown);
    }
    if (deletesClaims(plan) && isTopologyUnready(view)) {
      return keep(count, unreadyTopologyRefusal(last), steppingDown);
    }
    // The Unit must own its PVCs before it is deleted, if they are to be deleted with it.
    boolean ready = !deletesClaims(plan) || ownsClaims(last);
    return new ScaleIn(
        count,
        Optional.of(last),
        ready ? Optional.of(last) : Optional.empty(),
        refusal,
        steppingDown);
  }

  /**
   * Whether a unit may have data that the others lack, as a primary that has just stepped down may.
   * The topology becomes ready when the remaining units no longer need it, and reports what it
   * waits for. A unit that is still part of the topology can't be removed, even if the topology is
   * ready.
   */
  private static boolean isNeeded(Unit unit, ObservedSet view) {
    String name = unit.getMetadata().getName();
    return view.set().getSpec().topology() != null
        && view.topology()
            .state()
            .filter(state ->
                state.nodes().contains(name) || (UnitState.isReady(unit) && !state.ready()))
            .isPresent();
  }

  private static boolean isTopologyUnready(ObservedSet view) {
    return view.set().getSpec().topology() != null
        && view.topology().state().filter(state -> !state.ready()).isPresent();
  }

  /** A unit that isn't ready may only be unreachable, and have the last copy of some writes. */
  private static String unreadyTopologyRefusal(Unit unit) {
    return ("%s is not removed while the topology isn't ready, because its PVCs would be deleted and"
            + " may have data that the other units lack. Fix the topology, or set"
            + " spec.persistentVolumeClaimRetentionPolicy.whenScaled to Retain")
        .formatted(unit.getMetadata().getName());
  }

  private static ScaleIn keep(int count, String refusal, Optional<String> steppingDown) {
    return new ScaleIn(count, Optional.empty(), Optional.empty(), refusal, steppingDown);
  }

  /** Whether one of the remaining units can take over. */
  private static boolean hasRemainingSuccessor(ObservedSet view, int desired) {
    String successor = view.successor();
    return view.units().stream()
        .filter(unit -> UnitLabels.ordinal(unit) < desired)
        .anyMatch(unit -> unit.getMetadata().getName().equals(successor));
  }

  /** A topology that isn't ready reports itself what it waits for, such as a switchover. */
  private static String refusal(ObservedSet view, Unit primary) {
    return view.topology().state().filter(state -> !state.ready()).isPresent()
        ? ""
        : "%s is the primary, so it is not removed: switch over to another unit first"
            .formatted(primary.getMetadata().getName());
  }

  /** Deleting the Pod would delete a volume that the set's policy retains. */
  private static String terminatingPvcRefusal(Unit unit) {
    String name = unit.getMetadata().getName();
    return "%s is not removed while one of its PVCs is being deleted: ".formatted(name)
        + "save the data, then delete Pod "
        + name;
  }

  private static boolean deletesClaims(SetPlan plan) {
    return ClaimRetentionSpec.orDefault(plan.spec().persistentVolumeClaimRetentionPolicy())
        .deletesWhenScaled();
  }

  private static boolean ownsClaims(Unit unit) {
    return unit.getSpec().claimOwner() == UnitSpec.ClaimOwner.UNIT && UnitState.isObserved(unit);
  }
}
