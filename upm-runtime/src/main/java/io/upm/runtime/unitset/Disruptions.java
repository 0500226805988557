package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetSpec;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.Unit;
import io.upm.api.UnitStatus.Phase;
import io.upm.runtime.kube.HandedOn;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * What has evictions take one unit of a set at a time, the next when the one before is back. Pure.
 * None for a unit that is alone, which could never be evicted; and none beside one of the user's,
 * since Kubernetes evicts no Pod that two of them select.
 *
 * @param wanted the budget as it should be; empty for none
 * @param surplus budgets of the set that go
 * @param unusable budgets of the user's for which no unit is ever evicted
 */
record Disruptions(
    Optional<PodDisruptionBudget> wanted,
    List<PodDisruptionBudget> surplus,
    List<String> unusable) {
  static final Disruptions NOTHING = new Disruptions(Optional.empty(), List.of(), List.of());

  static Disruptions decide(SetPlan plan, ObservedSet view) {
    long running = running(view.units());
    List<PodDisruptionBudget> users = users(plan, view);
    long staying = clusterNeedsAUnit(plan, view) ? running : running - 1;
    if (staying > 0 && users.isEmpty()) {
      return new Disruptions(
          Optional.of(budget(plan, Math.toIntExact(staying))), List.of(), List.of());
    }
    return new Disruptions(
        Optional.empty(),
        view.budgets().stream()
            .filter(budget -> Owners.controls(plan.set(), budget))
            .filter(budget -> budget.getMetadata().getDeletionTimestamp() == null)
            .toList(),
        users.stream()
            .filter(budget -> selects(budget, plan, view) && isShare(budget.getSpec()))
            .map(budget -> budget.getMetadata().getName())
            .sorted()
            .toList());
  }

  /**
   * In a cluster of several sets, the number of this set's ready Pods says nothing about the copies
   * in the others. So its topology closes the budget.
   */
  private static boolean clusterNeedsAUnit(SetPlan plan, ObservedSet view) {
    return view.topology().state().stream()
            .flatMap(state -> state.needed().values().stream())
            .anyMatch(reason -> !reason.isEmpty())
        && GroupMembership.of(plan.set(), plan.engine()).isPresent();
  }

  /** What is wrong with budgets of the user's; empty for nothing. */
  Optional<String> note() {
    return unusable.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "no unit can be evicted, so a drain never ends: PodDisruptionBudget %s needs minAvailable"
                    .formatted(String.join(", ", unusable))
                + " as a number, since Kubernetes can't tell how many Pods there should be");
  }

  /** Of how many Pods, Kubernetes asks what it knows of Deployments and the like only. */
  private static boolean isShare(PodDisruptionBudgetSpec budget) {
    return budget.getMaxUnavailable() != null
        || (budget.getMinAvailable() != null && budget.getMinAvailable().getStrVal() != null);
  }

  /** In a crowd a unit may be at work before its first status is written. */
  private static long running(List<Unit> units) {
    long known = units.stream().filter(Disruptions::counts).count();
    long untold =
        units.stream().filter(unit -> unit.getSpec().running() && unit.getStatus() == null).count();
    return known == 0 ? 0 : known + untold;
  }

  /**
   * Whether others must stay while this one is away. One that is stopped, or never had a node, may
   * be so for ever, and would hold up every drain.
   */
  private static boolean counts(Unit unit) {
    return unit.getSpec().running()
        && unit.getStatus() != null
        && (unit.getStatus().nodeName() != null || unit.getStatus().phase() != Phase.PENDING);
  }

  private static List<PodDisruptionBudget> users(SetPlan plan, ObservedSet view) {
    return view.budgets().stream()
        .filter(budget -> !Owners.controls(plan.set(), budget))
        .filter(budget ->
            budget.getMetadata().getName().equals(Names.disruptionBudget(plan.name()))
                || selects(budget, plan, view))
        .toList();
  }

  private static boolean selects(PodDisruptionBudget budget, SetPlan plan, ObservedSet view) {
    return view.units().stream()
        .anyMatch(unit -> new PodLabels(plan, unit).match(budget.getSpec()));
  }

  /** A number: for a share Kubernetes would have to know how many Pods a Unit is to have. */
  private static PodDisruptionBudget budget(SetPlan plan, int staying) {
    SortedMap<String, String> labels = HandedOn.toOwned(plan.set().getMetadata().getLabels());
    labels.put(Names.LABEL_SET, plan.name());
    return new PodDisruptionBudgetBuilder()
        .withNewMetadata()
        .withName(Names.disruptionBudget(plan.name()))
        .withNamespace(plan.namespace())
        .withLabels(labels)
        .withOwnerReferences(Owners.controller(plan.set()))
        .endMetadata()
        .withNewSpec()
        .withMinAvailable(new IntOrString(staying))
        .withNewSelector()
        .withMatchLabels(Map.of(Names.LABEL_SET, plan.name()))
        .endSelector()
        // Else two that are away would keep each other, and their nodes.
        .withUnhealthyPodEvictionPolicy("AlwaysAllow")
        .endSpec()
        .build();
  }
}
