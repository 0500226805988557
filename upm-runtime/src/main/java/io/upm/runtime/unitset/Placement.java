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
import io.upm.api.Names;
import io.upm.api.UnitSetSpec.AntiAffinity;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** On which nodes the units of a set run. Pure. */
final class Placement {
  /** The greatest weight that a preference can have. */
  private static final int MOST = 100;

  private Placement() {}

  static @Nullable Affinity affinity(SetPlan plan, String unit) {
    List<NodeSelectorRequirement> requirements = requirements(plan, unit);
    List<WeightedPodAffinityTerm> preferred = preferred(plan, unit);
    boolean alone = plan.spec().podAntiAffinityPreset() == AntiAffinity.HARD;
    if (requirements.isEmpty() && preferred.isEmpty() && !alone) {
      return null;
    }
    var affinity = new AffinityBuilder();
    if (!requirements.isEmpty()) {
      // One term: its requirements hold together. Several terms would be alternatives.
      affinity
          .withNewNodeAffinity()
          .withNewRequiredDuringSchedulingIgnoredDuringExecution()
          .addNewNodeSelectorTerm()
          .withMatchExpressions(requirements)
          .endNodeSelectorTerm()
          .endRequiredDuringSchedulingIgnoredDuringExecution()
          .endNodeAffinity();
    }
    if (alone) {
      affinity
          .withNewPodAntiAffinity()
          .withRequiredDuringSchedulingIgnoredDuringExecution(apart(ours(plan)))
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
   * Nodes without units that hold the same data before others, whatever the spec says; then those
   * without any unit, if that is wished.
   */
  private static List<WeightedPodAffinityTerm> preferred(SetPlan plan, String unit) {
    var terms = new ArrayList<WeightedPodAffinityTerm>();
    List<String> copies = plan.copies(unit);
    if (!copies.isEmpty()) {
      var selector =
          new LabelSelectorBuilder()
              .addToMatchExpressions(new LabelSelectorRequirement(Names.LABEL_UNIT, "In", copies))
              .build();
      terms.add(new WeightedPodAffinityTerm(apart(selector), MOST));
    }
    if (plan.spec().podAntiAffinityPreset() == AntiAffinity.SOFT) {
      terms.add(new WeightedPodAffinityTerm(apart(ours(plan)), copies.isEmpty() ? MOST : MOST / 2));
    }
    return terms;
  }

  /**
   * The affinity that a unit has, with the label of the node that it is pinned to where earlier
   * builds wrote the node's name.
   */
  static Affinity corrected(SetPlan plan, String unit, Affinity live) {
    NodeSelectorRequirement wrong = in(Names.LABEL_HOST, List.of(String.valueOf(plan.node(unit))));
    NodeSelectorRequirement right = in(Names.LABEL_HOST, List.of(String.valueOf(plan.host(unit))));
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
                            .map(one -> one.equals(wrong) ? right : one)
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

  /** Constraints that count no other Pods by themselves count those of the set. */
  static List<TopologySpreadConstraint> spread(SetPlan plan) {
    return plan.spec().topologySpreadConstraints().stream()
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
                    constraint.labelSelector() == null ? ours(plan) : constraint.labelSelector())
                .build())
        .toList();
  }

  private static List<NodeSelectorRequirement> requirements(SetPlan plan, String unit) {
    var requirements = new ArrayList<NodeSelectorRequirement>();
    plan.spec()
        .nodeAffinityPreset()
        .forEach(preset -> requirements.add(in(preset.key(), preset.values())));
    String host = plan.host(unit);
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

  private static PodAffinityTerm apart(LabelSelector from) {
    return new PodAffinityTermBuilder()
        .withLabelSelector(from)
        .withTopologyKey(Names.LABEL_HOST)
        .build();
  }

  private static LabelSelector ours(SetPlan plan) {
    return new LabelSelectorBuilder().addToMatchLabels(Names.LABEL_SET, plan.name()).build();
  }
}
