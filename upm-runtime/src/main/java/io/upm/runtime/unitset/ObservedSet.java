package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.DefaultsStatus;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.api.UnitLabels;
import io.upm.api.UnitSet;
import io.upm.runtime.backup.ResolvedBackup;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.topology.TopologyObjects.TopologyState;
import io.upm.runtime.topology.standby.StandbyRole;
import io.upm.runtime.validation.PlacementRules;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * All inputs of a decision about a UnitSet.
 *
 * @param set the UnitSet
 * @param engines the available engines
 * @param units its Units, sorted by ordinal
 * @param services its Services
 * @param addOns its objects for add-ons
 * @param references the objects that its spec refers to
 * @param topology the state of its topology object
 * @param budgets all PodDisruptionBudgets in its namespace
 * @param now the time of the observation
 * @param defaults the values that the spec of {@code set} has in place of omitted fields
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
    Instant now,
    DefaultsStatus defaults,
    SharedTemplates sharedTemplates) {
  /** Creates a view with the SharedPodTemplates that the Units have. */
  public ObservedSet(
      UnitSet set,
      Engines engines,
      List<Unit> units,
      List<Service> services,
      AddOnDecision.View addOns,
      References references,
      Topology topology,
      List<PodDisruptionBudget> budgets,
      Instant now,
      DefaultsStatus defaults) {
    this(
        set,
        engines,
        units,
        services,
        addOns,
        references,
        topology,
        budgets,
        now,
        defaults,
        units.stream()
            .min(Comparator.comparing(UnitLabels::ordinal))
            .map(SharedTemplates::recordedOn)
            .orElse(SharedTemplates.NONE));
  }

  /** Creates a view without PodDisruptionBudgets and defaults. */
  public ObservedSet(
      UnitSet set,
      Engines engines,
      List<Unit> units,
      List<Service> services,
      AddOnDecision.View addOns,
      References references,
      Topology topology,
      Instant now) {
    this(
        set,
        engines,
        units,
        services,
        addOns,
        references,
        topology,
        List.of(),
        now,
        DefaultsStatus.NONE);
  }

  /**
   * The available engines.
   *
   * @param types the valid values of {@code spec.type}
   * @param engine the UnitSet's engine; empty if no plugin provides it
   */
  public record Engines(List<String> types, Optional<Engine> engine) {}

  /**
   * The objects that a spec refers to.
   *
   * @param secrets the non-empty keys of each existing Secret, by name
   * @param ports the port numbers from the shared configuration, by name
   * @param sharedMissing whether the spec names a shared configuration that doesn't exist
   * @param hosts the hostname labels of the existing nodes that units are pinned to, by node name
   * @param encrypted the keys of the password Secret whose values are binary
   * @param backup its {@code spec.backup}, with the store
   */
  public record References(
      Map<String, Set<String>> secrets,
      SortedMap<String, Integer> ports,
      boolean sharedMissing,
      Map<String, String> hosts,
      Set<String> encrypted,
      ResolvedBackup backup) {
    /** Creates the references of a set without {@code spec.backup}. */
    public References(
        Map<String, Set<String>> secrets,
        SortedMap<String, Integer> ports,
        boolean sharedMissing,
        Map<String, String> hosts,
        Set<String> encrypted) {
      this(secrets, ports, sharedMissing, hosts, encrypted, ResolvedBackup.NONE);
    }

    /** Creates the references of a set whose units aren't pinned to nodes. */
    public References(
        Map<String, Set<String>> secrets, SortedMap<String, Integer> ports, boolean sharedMissing) {
      this(secrets, ports, sharedMissing, Map.of(), Set.of());
    }
  }

  /**
   * The state of a topology object.
   *
   * @param state its status; empty if it doesn't exist or isn't cached yet
   * @param successor the unit that can take over from the primary; empty if there is none or it
   *     wasn't looked up
   * @param warmingUp whether this process has only just become the leader, so that its cache may be
   *     incomplete
   */
  public record Topology(
      Optional<TopologyState> state, Optional<String> successor, boolean warmingUp) {
    /** Creates a state for which no successor was looked up. */
    public Topology(Optional<TopologyState> state, boolean warmingUp) {
      this(state, Optional.empty(), warmingUp);
    }
  }

  public ObservedSet {
    units = units.stream().sorted(Comparator.comparing(UnitLabels::ordinal)).toList();
  }

  /** Returns the name of the primary, or an empty string if it is unknown. */
  String primary() {
    return topology.state().map(TopologyState::source).orElse("");
  }

  /** Returns the unit that can take over from the primary, or an empty string if there is none. */
  String successor() {
    return topology.successor().orElse("");
  }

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
        now,
        defaults,
        sharedTemplates);
  }

  ObservedSet withSharedTemplates(SharedTemplates others) {
    return new ObservedSet(
        set,
        engines,
        units,
        services,
        addOns,
        references,
        topology,
        budgets,
        now,
        defaults,
        others);
  }

  /** Whether the set should have a topology whose state, and so whose primary, is unknown. */
  boolean isTopologyUnknown() {
    return set.getSpec().topology() != null && topology.state().isEmpty();
  }

  /** Whether the set's topology has a status that may no longer be true. */
  boolean isTopologyOutdated() {
    return set.getSpec().topology() != null
        && topology.state().filter(state -> !state.current()).isPresent();
  }

  /**
   * Returns until when a promoted set's backups wait, because the calls that apply its users would
   * queue behind them.
   */
  Optional<Instant> backupsHeldUntil() {
    return Optional.ofNullable(set.getStatus())
        .filter(_ -> standbyRole().epoch() > 0 && !standbyRole().isStandby())
        .flatMap(status -> Conditions.find(status.conditions(), ConditionTypes.STANDBY))
        .map(role ->
            Conditions.FALSE.equals(role.getStatus())
                ? Instant.parse(role.getLastTransitionTime())
                : now)
        .map(promoted -> promoted.plus(StandbyRole.FIRST_BACKUP_DELAY))
        .filter(now::isBefore);
  }

  StandbyRole standbyRole() {
    return topology.state().map(TopologyState::standby).orElse(StandbyRole.NONE);
  }

  /** Returns the last condition {@code Standby} while the topology can't say what it is now. */
  Optional<Condition> unconfirmedStandby() {
    return Optional.ofNullable(set.getStatus())
        .filter(_ -> isTopologyUnknown())
        .flatMap(status -> Conditions.find(status.conditions(), ConditionTypes.STANDBY));
  }

  /** Whether a unit is unscheduled and pinned to a node that doesn't exist. */
  boolean isPinnedToMissingNode() {
    return units.stream()
        .filter(unit -> !UnitState.hasNode(unit))
        .map(unit -> pinnedNodes().get(unit.getMetadata().getName()))
        .anyMatch(node -> node != null && !references.hosts().containsKey(node));
  }

  private Map<String, String> pinnedNodes() {
    Map<String, String> annotations = set.getMetadata().getAnnotations();
    return annotations == null
        ? Map.of()
        : PlacementRules.nodes(annotations.get(Names.ANNOTATION_NODE_MAP));
  }

  Optional<Unit> unit(int ordinal) {
    return units.stream().filter(unit -> UnitLabels.ordinal(unit) == ordinal).findFirst();
  }
}
