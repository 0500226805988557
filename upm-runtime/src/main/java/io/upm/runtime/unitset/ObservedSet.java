package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.api.UnitLabels;
import io.upm.api.UnitSet;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.topology.TopologyObjects.TopologyState;
import io.upm.runtime.validation.PlacementRules;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * Everything that a decision about a UnitSet depends on.
 *
 * @param set the UnitSet
 * @param engines the engines that there are
 * @param units its Units by ordinal
 * @param services its Services
 * @param addOns objects that other products work on
 * @param references what its spec refers to
 * @param topology what is known of its topology object
 * @param budgets disruption budgets of its namespace, whoever made them
 * @param now time of the observation
 */
public record ObservedSet(
    UnitSet set,
    Engines engines,
    List<Unit> units,
    List<Service> services,
    AddOnDecision.View addOns,
    References references,
    Topology topology,
    List<PodDisruptionBudget> budgets,
    Instant now) {

  /** In a namespace without disruption budgets, or when they don't matter. */
  public ObservedSet(
      UnitSet set,
      Engines engines,
      List<Unit> units,
      List<Service> services,
      AddOnDecision.View addOns,
      References references,
      Topology topology,
      Instant now) {
    this(set, engines, units, services, addOns, references, topology, List.of(), now);
  }

  /**
   * The engines that there are.
   *
   * @param types what can be given as type
   * @param engine the engine of the UnitSet's type; empty while no plugin brings it
   */
  public record Engines(List<String> types, Optional<Engine> engine) {}

  /**
   * What a spec refers to.
   *
   * @param secrets keys with a value of each Secret that is there, by name
   * @param ports port numbers of the shared configuration by name
   * @param sharedMissing whether the shared configuration is named and not there
   * @param hosts labels by which the scheduler finds the nodes that units are pinned to, by the
   *     nodes' names; without those that aren't there
   * @param encrypted keys of the Secret with the passwords whose values are no text
   */
  public record References(
      Map<String, Set<String>> secrets,
      SortedMap<String, Integer> ports,
      boolean sharedMissing,
      Map<String, String> hosts,
      Set<String> encrypted) {
    /** Of a set whose units may run anywhere. */
    public References(
        Map<String, Set<String>> secrets, SortedMap<String, Integer> ports, boolean sharedMissing) {
      this(secrets, ports, sharedMissing, Map.of(), Set.of());
    }
  }

  /**
   * What is known of a topology object.
   *
   * @param state what it says; empty while there is none, or nobody has looked yet
   * @param successor unit that can take over from the one that takes writes; empty for none, or
   *     while it was not asked for
   * @param warmingUp whether this process began a moment ago and may not have looked yet
   */
  public record Topology(
      Optional<TopologyState> state, Optional<String> successor, boolean warmingUp) {
    /** Of which nobody was asked who can take over. */
    public Topology(Optional<TopologyState> state, boolean warmingUp) {
      this(state, Optional.empty(), warmingUp);
    }
  }

  public ObservedSet {
    units = units.stream().sorted(Comparator.comparing(UnitLabels::ordinal)).toList();
  }

  /** Unit that takes writes; empty when that is not known. */
  String source() {
    return topology.state().map(TopologyState::source).orElse("");
  }

  /** Unit that can take over from it; empty for none. */
  String successor() {
    return topology.successor().orElse("");
  }

  /** The same, when it is known who can take over. */
  ObservedSet withSuccessor(Optional<String> successor) {
    return new ObservedSet(
        set,
        engines,
        units,
        services,
        addOns,
        references,
        new Topology(topology.state(), successor, topology.warmingUp()),
        budgets,
        now);
  }

  /** Whether it isn't known which unit takes writes though there should be one. */
  boolean isBlind() {
    return set.getSpec().topology() != null && topology.state().isEmpty();
  }

  /** Whether a unit found no node, and the one that it is pinned to isn't there. */
  boolean lacksNode() {
    return units.stream()
        .filter(unit -> !UnitState.hasNode(unit))
        .map(unit -> pinned().get(unit.getMetadata().getName()))
        .anyMatch(node -> node != null && !references.hosts().containsKey(node));
  }

  private Map<String, String> pinned() {
    Map<String, String> annotations = set.getMetadata().getAnnotations();
    return annotations == null
        ? Map.of()
        : PlacementRules.nodes(annotations.get(Names.ANNOTATION_NODE_MAP));
  }

  Optional<Unit> unit(int ordinal) {
    return units.stream().filter(unit -> UnitLabels.ordinal(unit) == ordinal).findFirst();
  }
}
