package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.Service;
import io.upm.api.Conditions;
import io.upm.api.SyncState;
import io.upm.api.Unit;
import io.upm.api.UnitLabels;
import io.upm.api.UnitSetStatus;
import io.upm.runtime.topology.TopologyObjects.TopologyState;
import io.upm.spi.Problem;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What to do for a UnitSet.
 *
 * @param problems why its spec is invalid; if there are any, nothing is created or changed
 * @param haltReason why nothing is changed although the spec is valid; empty if changes are
 *     possible
 * @param services the desired Services
 * @param surplusServices the Services to delete
 * @param units the desired Units
 * @param removed the Unit to delete now
 * @param refusal why a unit isn't removed; empty if nothing is refused
 * @param budgets what to do about its PodDisruptionBudget
 * @param addOns what to do about its objects for add-ons
 * @param topology what to do about the topology object
 * @param rollout the next step of the rolling update
 * @param replacedVolumes the Unit that gets new volumes now
 * @param hold what keeps units from getting the spec's template
 */
public record SetDecision(
    List<Problem> problems,
    String haltReason,
    List<Service> services,
    List<Service> surplusServices,
    List<Unit> units,
    Optional<Unit> removed,
    String refusal,
    DisruptionBudgetDecision budgets,
    AddOnDecision addOns,
    TopologyStep topology,
    RollingOrder.Rollout rollout,
    Optional<Unit> replacedVolumes,
    Optional<RolloutHold> hold) {

  static final RollingOrder.Rollout NO_ROLLOUT = new RollingOrder.Rollout(Set.of(), List.of(), "");

  /** What to do about the topology object. */
  public sealed interface TopologyStep {
    /** Leave it as it is. */
    record NoChange() implements TopologyStep {}

    /** Create or update it. */
    record Apply(io.upm.spi.topology.SetView set) implements TopologyStep {}

    /** Delete it, if this UnitSet created it. */
    record Delete() implements TopologyStep {}
  }

  /** Returns the primary, if it has to be switched over before it is restarted or removed. */
  Optional<String> steppingDown() {
    return topology instanceof TopologyStep.Apply apply
        ? apply.set().restarting()
        : Optional.empty();
  }

  /**
   * Whether the primary is to be updated or removed, now or later, so that it needs a successor.
   */
  boolean needsSuccessor(ObservedSet view) {
    boolean ready = view.topology().state().filter(TopologyState::ready).isPresent();
    if (!ready || !(topology instanceof TopologyStep.Apply)) {
      return false;
    }
    return view.units().stream()
        .filter(unit -> unit.getMetadata().getName().equals(view.primary()))
        .anyMatch(unit -> isBeingUpdated(unit) || isSurplus(unit, view));
  }

  private boolean isBeingUpdated(Unit unit) {
    return rollout.updateNow().contains(UnitLabels.ordinal(unit))
        || rollout.remaining().contains(unit.getMetadata().getName());
  }

  private static boolean isSurplus(Unit unit, ObservedSet view) {
    return UnitLabels.ordinal(unit) >= view.set().getSpec().units();
  }

  /**
   * Whether all units serve with the spec's version. A backup for that version must wait for this,
   * and a rollout that has stopped, or is at its partition, isn't progressing either.
   */
  boolean isRolledOut(ObservedSet view) {
    UnitSetStatus status = SetReport.status(view, this, List.of());
    return Conditions.isTrue(status.conditions(), SetConditions.READY)
        && !Conditions.isTrue(status.conditions(), SetConditions.PROGRESSING)
        && !rollout.deferred()
        && status.unitImageSynced() == SyncState.SYNCED;
  }

  /** Returns a decision that changes nothing. */
  static SetDecision nothing(List<Problem> problems, String haltReason) {
    return new SetDecision(
        problems,
        haltReason,
        List.of(),
        List.of(),
        List.of(),
        Optional.empty(),
        "",
        DisruptionBudgetDecision.NOTHING,
        AddOnDecision.NOTHING,
        new TopologyStep.NoChange(),
        NO_ROLLOUT,
        Optional.empty(),
        Optional.empty());
  }

  /** Whether the set is invalid, paused or without its plugin, so that nothing is changed. */
  boolean isHalted() {
    return !problems.isEmpty() || !haltReason.isEmpty();
  }
}
