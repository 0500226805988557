package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirementBuilder;
import io.fabric8.kubernetes.api.model.NodeSelectorTermBuilder;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.PodAffinityTermBuilder;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraintBuilder;
import io.fabric8.kubernetes.api.model.WeightedPodAffinityTerm;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.api.Names;
import io.upm.api.TopologySpreadSpec;
import io.upm.api.Unit;
import io.upm.api.UnitSetSpec.AntiAffinity;
import io.upm.api.UnitStatus;
import io.upm.runtime.unit.NodeState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Builds the scheduling constraints for a set's units. Has no side effects. */
final class Placement {
  /** The maximum weight that Kubernetes allows for a preference. */
  private static final int MAX_WEIGHT = 100;

  private Placement() {}

  static @Nullable Affinity affinity(SetPlan plan, String unit) {
    List<NodeSelectorRequirement> requirements = requirements(plan, unit);
    List<WeightedPodAffinityTerm> preferred = preferred(plan, unit);
    boolean hardAntiAffinity = plan.spec().podAntiAffinityPreset() == AntiAffinity.HARD;
    if (requirements.isEmpty() && preferred.isEmpty() && !hardAntiAffinity) {
      return null;
    }
    var affinity = new AffinityBuilder();
    if (!requirements.isEmpty()) {
      // Use one term, so that all requirements must hold. Several terms would be alternatives.
      affinity
          .withNewNodeAffinity()
          .withNewRequiredDuringSchedulingIgnoredDuringExecution()
          .addNewNodeSelectorTerm()
          .withMatchExpressions(requirements)
          .endNodeSelectorTerm()
          .endRequiredDuringSchedulingIgnoredDuringExecution()
          .endNodeAffinity();
    }
    if (hardAntiAffinity) {
      affinity
          .withNewPodAntiAffinity()
          .withRequiredDuringSchedulingIgnoredDuringExecution(antiAffinityTerm(setSelector(plan)))
          .withPreferredDuringSchedulingIgnoredDuringExecution(
              preferred.stream().filter(Placement::isAboutZones).toList())
          .endPodAntiAffinity();
    } else if (!preferred.isEmpty()) {
      affinity
          .withNewPodAntiAffinity()
          .withPreferredDuringSchedulingIgnoredDuringExecution(preferred)
          .endPodAntiAffinity();
    }
    return affinity.build();
  }

  /**
   * Always prefers nodes without a replica of the unit's data. With the soft preset, also prefers
   * nodes without any unit of the set.
   */
  private static List<WeightedPodAffinityTerm> preferred(SetPlan plan, String unit) {
    var terms = new ArrayList<WeightedPodAffinityTerm>();
    List<String> replicas = plan.replicasOf(unit);
    if (!replicas.isEmpty()) {
      var selector =
          new LabelSelectorBuilder()
              .addToMatchExpressions(new LabelSelectorRequirement(Names.LABEL_UNIT, "In", replicas))
              .build();
      terms.add(new WeightedPodAffinityTerm(antiAffinityTerm(selector), MAX_WEIGHT));
    }
    if (plan.spec().podAntiAffinityPreset() == AntiAffinity.SOFT) {
      terms.add(
          new WeightedPodAffinityTerm(
              antiAffinityTerm(setSelector(plan)),
              replicas.isEmpty() ? MAX_WEIGHT : MAX_WEIGHT / 2));
    }
    if (plan.podOptions().spreadsOverZones()) {
      // The units with the same data count, or all units if there are none.
      LabelSelector peers =
          replicas.isEmpty()
              ? setSelector(plan)
              : terms.getFirst().getPodAffinityTerm().getLabelSelector();
      terms.add(
          new WeightedPodAffinityTerm(
              antiAffinityTerm(peers).edit().withTopologyKey(NodeState.ZONE).build(),
              MAX_WEIGHT / 2));
    }
    return terms;
  }

  static boolean spreadsOverZones(Unit unit) {
    return Optional.ofNullable(unit.getSpec().template().spec().getAffinity())
        .map(Affinity::getPodAntiAffinity)
        .stream()
        .flatMap(rules -> rules.getPreferredDuringSchedulingIgnoredDuringExecution().stream())
        .anyMatch(Placement::isAboutZones);
  }

  private static boolean isAboutZones(WeightedPodAffinityTerm term) {
    return NodeState.ZONE.equals(term.getPodAffinityTerm().getTopologyKey());
  }

  /** Returns a warning if several units all run on one node, or in one zone. */
  static Optional<DesiredCondition> singleFailureDomain(List<Unit> units) {
    return units.size() > 1
            && units.stream()
                .allMatch(unit -> UnitState.hasNode(unit) && !unit.getSpec().hibernates())
        ? shared("Node", units, UnitStatus::nodeName)
            .or(() -> shared("Zone", units, UnitStatus::zone))
        : Optional.empty();
  }

  private static Optional<DesiredCondition> shared(
      String domain, List<Unit> units, Function<UnitStatus, @Nullable String> nameOf) {
    List<String> names =
        units.stream()
            .map(unit -> Objects.requireNonNullElse(nameOf.apply(unit.getStatus()), ""))
            .distinct()
            .toList();
    return Optional.of(names.getFirst())
        .filter(name -> names.size() == 1 && !name.isEmpty())
        .map(name ->
            DesiredCondition.is(
                ConditionTypes.SINGLE_FAILURE_DOMAIN,
                "One" + domain,
                "%s %s has all %d units, so its failure stops them all."
                    .formatted(domain, name, units.size())));
  }

  /**
   * Returns a unit's affinity with its pinned node's hostname label, where release 0.1.0 wrote the
   * node's name.
   */
  static Affinity withHostLabel(SetPlan plan, String unit, Affinity live) {
    NodeSelectorRequirement byNodeName =
        in(Names.LABEL_HOST, List.of(String.valueOf(plan.pinnedNode(unit))));
    NodeSelectorRequirement byHostLabel =
        in(Names.LABEL_HOST, List.of(String.valueOf(plan.hostLabel(unit))));
    var terms =
        live
            .getNodeAffinity()
            .getRequiredDuringSchedulingIgnoredDuringExecution()
            .getNodeSelectorTerms()
            .stream()
            .map(term ->
                new NodeSelectorTermBuilder(term)
                    .withMatchExpressions(
                        term.getMatchExpressions().stream()
                            .map(one -> one.equals(byNodeName) ? byHostLabel : one)
                            .toList())
                    .build())
            .toList();
    return new AffinityBuilder(live)
        .editNodeAffinity()
        .editRequiredDuringSchedulingIgnoredDuringExecution()
        .withNodeSelectorTerms(terms)
        .endRequiredDuringSchedulingIgnoredDuringExecution()
        .endNodeAffinity()
        .build();
  }

  /** A constraint without its own label selector counts the set's Pods. */
  static List<TopologySpreadConstraint> spreadConstraints(
      SetPlan plan, List<TopologySpreadSpec> constraints) {
    return constraints.stream()
        .map(constraint ->
            new TopologySpreadConstraintBuilder()
                .withMaxSkew(constraint.maxSkew())
                .withTopologyKey(constraint.topologyKey())
                .withWhenUnsatisfiable(
                    constraint.whenUnsatisfiable() == null
                        ? null
                        : constraint.whenUnsatisfiable().text())
                .withMinDomains(constraint.minDomains())
                .withLabelSelector(
                    constraint.labelSelector() == null
                        ? setSelector(plan)
                        : constraint.labelSelector())
                .build())
        .toList();
  }

  private static List<NodeSelectorRequirement> requirements(SetPlan plan, String unit) {
    var requirements = new ArrayList<NodeSelectorRequirement>();
    plan.spec()
        .nodeAffinityPreset()
        .forEach(preset -> requirements.add(in(preset.key(), preset.values())));
    String host = plan.hostLabel(unit);
    if (host != null) {
      requirements.add(in(Names.LABEL_HOST, List.of(host)));
    }
    return requirements;
  }

  private static NodeSelectorRequirement in(String key, List<String> values) {
    return new NodeSelectorRequirementBuilder()
        .withKey(key)
        .withOperator("In")
        .withValues(values)
        .build();
  }

  private static PodAffinityTerm antiAffinityTerm(LabelSelector from) {
    return new PodAffinityTermBuilder()
        .withLabelSelector(from)
        .withTopologyKey(Names.LABEL_HOST)
        .build();
  }

  private static LabelSelector setSelector(SetPlan plan) {
    return new LabelSelectorBuilder().addToMatchLabels(Names.LABEL_SET, plan.name()).build();
  }
}
