package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetSpec;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.Unit;
import io.upm.api.UnitStatus.Phase;
import io.upm.runtime.kube.PropagatedLabels;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Decides about the PodDisruptionBudget that limits evictions to one unit of a set at a time. Has
 * no side effects.
 *
 * <p>A single unit gets no budget, because it could never be evicted. Nor does a set that a user's
 * budget selects, because Kubernetes refuses to evict a Pod with two budgets.
 *
 * @param desired the desired budget; empty for none
 * @param surplus the set's budgets to delete
 * @param unusable the user's budgets that never allow an eviction
 */
record DisruptionBudgetDecision(
    Optional<PodDisruptionBudget> desired,
    List<PodDisruptionBudget> surplus,
    List<String> unusable) {
  static final DisruptionBudgetDecision NOTHING =
      new DisruptionBudgetDecision(Optional.empty(), List.of(), List.of());

  static DisruptionBudgetDecision decide(SetPlan plan, ObservedSet view) {
    long running = countRunning(view.units());
    List<PodDisruptionBudget> userBudgets = userBudgets(plan, view);
    long minAvailable = clusterNeedsAUnit(plan, view) ? running : running - 1;
    if (minAvailable > 0 && userBudgets.isEmpty()) {
      return new DisruptionBudgetDecision(
          Optional.of(budget(plan, Math.toIntExact(minAvailable))), List.of(), List.of());
    }
    return new DisruptionBudgetDecision(
        Optional.empty(),
        view.budgets().stream()
            .filter(budget -> Owners.controls(plan.set(), budget))
            .filter(budget -> budget.getMetadata().getDeletionTimestamp() == null)
            .toList(),
        userBudgets.stream()
            .filter(
                budget -> selects(budget, plan, view) && needsExpectedPodCount(budget.getSpec()))
            .map(budget -> budget.getMetadata().getName())
            .sorted()
            .toList());
  }

  /**
   * In a cluster of several sets, this set's ready Pods say nothing about the replicas in the
   * others. So while the topology needs a unit, or can't be observed, the budget allows no eviction.
   */
  private static boolean clusterNeedsAUnit(SetPlan plan, ObservedSet view) {
    // A new runtime has no current status either. It keeps the budgets of ready topologies.
    return view.topology().state().stream()
            .anyMatch(state -> state.needed().values().stream()
                .anyMatch(reason -> !reason.isEmpty() || (!state.current() && !state.ready())))
        && GroupMembership.of(plan.set(), plan.engine()).isPresent();
  }

  /** Returns a note about user budgets that block all evictions, if there are any. */
  Optional<String> unusableBudgetNote() {
    return unusable.isEmpty()
        ? Optional.empty()
        : Optional.of(
            ("no unit can be evicted, so a drain never finishes: PodDisruptionBudget %s"
                        + " needs minAvailable")
                    .formatted(String.join(", ", unusable))
                + " as an integer, because Kubernetes doesn't know the expected number of Pods");
  }

  /** Kubernetes knows the expected number of Pods only for Deployments and similar controllers. */
  private static boolean needsExpectedPodCount(PodDisruptionBudgetSpec budget) {
    return budget.getMaxUnavailable() != null
        || (budget.getMinAvailable() != null && budget.getMinAvailable().getStrVal() != null);
  }

  /** When status writes are throttled, a unit may be running before it has a status. */
  private static long countRunning(List<Unit> units) {
    long known = units.stream().filter(DisruptionBudgetDecision::countsAsRunning).count();
    long withoutStatus =
        units.stream().filter(unit -> unit.getSpec().running() && unit.getStatus() == null).count();
    return known == 0 ? 0 : known + withoutStatus;
  }

  /**
   * A unit that is stopped or was never scheduled may stay so forever, and would block every drain
   * if it counted.
   */
  private static boolean countsAsRunning(Unit unit) {
    return unit.getSpec().running()
        && unit.getStatus() != null
        && (unit.getStatus().nodeName() != null || unit.getStatus().phase() != Phase.PENDING);
  }

  private static List<PodDisruptionBudget> userBudgets(SetPlan plan, ObservedSet view) {
    return view.budgets().stream()
        .filter(budget -> !Owners.controls(plan.set(), budget))
        .filter(budget ->
            budget.getMetadata().getName().equals(Names.disruptionBudget(plan.name()))
                || selects(budget, plan, view))
        .toList();
  }

  private static boolean selects(PodDisruptionBudget budget, SetPlan plan, ObservedSet view) {
    return view.units().stream()
        .anyMatch(unit -> new PodLabels(plan, unit).isSelectedBy(budget.getSpec()));
  }

  /**
   * Uses an integer, because for a percentage Kubernetes would need a Unit's expected Pod count.
   */
  private static PodDisruptionBudget budget(SetPlan plan, int minAvailable) {
    SortedMap<String, String> labels =
        PropagatedLabels.forOwned(plan.set().getMetadata().getLabels());
    labels.put(Names.LABEL_SET, plan.name());
    return new PodDisruptionBudgetBuilder()
        .withNewMetadata()
        .withName(Names.disruptionBudget(plan.name()))
        .withNamespace(plan.namespace())
        .withLabels(labels)
        .withOwnerReferences(Owners.controller(plan.set()))
        .endMetadata()
        .withNewSpec()
        .withMinAvailable(new IntOrString(minAvailable))
        .withNewSelector()
        .withMatchLabels(Map.of(Names.LABEL_SET, plan.name()))
        .endSelector()
        // Otherwise two unready Pods would block each other's eviction, and their nodes' drains.
        .withUnhealthyPodEvictionPolicy("AlwaysAllow")
        .endSpec()
        .build();
  }
}
