package io.upm.operations.operation;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.upm.api.Conditions;
import io.upm.api.Unit;
import io.upm.api.UnitLabels;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.api.UnitStatus;
import io.upm.api.UpdateStrategySpec;
import io.upm.operations.Fields;
import io.upm.operations.Snapshot;
import io.upm.operations.ViewException;
import io.upm.operations.advice.CommandHints;
import io.upm.operations.advice.ProblemFinder;
import io.upm.spi.topology.NodeReport;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The UnitSet or unit that a command operates on.
 *
 * @param namespace its namespace
 * @param name the requested name
 * @param set the UnitSet with that name, or the one that the unit belongs to
 * @param whole whether the whole UnitSet was requested rather than one unit
 * @param units all units of the set, or the single unit if it has no set
 * @param pods their Pods
 * @param source the primary; empty if there is none or it is unknown
 * @param needed why the topology can't tolerate a restart of the requested unit
 * @param blockedCommits the replicas without which commits wait
 */
public record Target(
    String namespace,
    String name,
    Optional<UnitSet> set,
    boolean whole,
    List<Unit> units,
    List<Pod> pods,
    String source,
    Optional<String> needed,
    BlockedCommits blockedCommits) {
  /** Why each unit is {@link #needed} while nothing is known of the others. */
  static final String UNOBSERVED =
      "the topology can't be observed, so the other units may have failed.";

  public Target {
    units = List.copyOf(units);
    pods = List.copyOf(pods);
  }

  /** Creates a target whose restart the topology can tolerate. */
  Target(
      String namespace,
      String name,
      Optional<UnitSet> set,
      boolean whole,
      List<Unit> units,
      List<Pod> pods,
      String source) {
    this(namespace, name, set, whole, units, pods, source, Optional.empty(), BlockedCommits.NONE);
  }

  public static Target of(Snapshot snapshot, String namespace, String name, boolean whole) {
    return new Target(
        namespace,
        name,
        snapshot.set(),
        whole,
        snapshot.units(),
        snapshot.pods(),
        source(snapshot),
        neededReason(snapshot, name),
        BlockedCommits.of(snapshot));
  }

  /** Returns the selected units in descending ordinal order, with the primary last. */
  public List<Unit> replicasFirst() {
    return units.stream()
        .filter(unit -> whole || unit.getMetadata().getName().equals(name))
        .sorted(
            Comparator.<Unit, Boolean>comparing(unit -> isPrimary(unit))
                .thenComparing(UnitLabels::ordinal, Comparator.reverseOrder()))
        .toList();
  }

  public Optional<Pod> pod(Unit unit) {
    return pods.stream()
        .filter(pod -> pod.getMetadata().getName().equals(unit.getMetadata().getName()))
        .findFirst();
  }

  public boolean isPrimary(Unit unit) {
    return unit.getMetadata().getName().equals(source);
  }

  /** Whether the set's spec asks for hibernation. */
  public boolean hibernates() {
    return set.filter(one -> one.getSpec().hibernate()).isPresent();
  }

  /**
   * Returns the unit that a request goes to: the named one, or else the primary. Without a primary,
   * it is the first unit, and ready units come first.
   */
  public Unit preferredUnit() {
    return replicasFirst().stream()
        .min(
            Comparator.<Unit, Boolean>comparing(unit -> !isPrimary(unit))
                .thenComparing(unit ->
                    unit.getStatus() == null || unit.getStatus().phase() != UnitStatus.Phase.READY)
                .thenComparing(UnitLabels::ordinal))
        .orElseThrow(() -> unavailable(displayName() + " has no units yet"));
  }

  /**
   * Returns the {@linkplain #preferredUnit preferred unit} for a client.
   *
   * @throws ViewException if it is stopped, or its Pod isn't running
   */
  public Unit servingUnit() {
    Unit unit = preferredUnit();
    String unitName = unit.getMetadata().getName();
    if (hibernates() || !unit.getSpec().running()) {
      throw ViewException.remediedBy(
          "start",
          "%s is stopped.".formatted(unitName),
          "To start it, run: upm start %s -n %s"
              .formatted(hibernates() ? setName() : name, namespace));
    }
    if (pod(unit)
        .map(Pod::getStatus)
        .filter(status -> "Running".equals(status.getPhase()))
        .isEmpty()) {
      throw unavailable("the Pod of %s isn't running".formatted(unitName));
    }
    return unit;
  }

  /** Returns the name of the set, or of the unit if it has none. */
  public String setName() {
    return set.map(one -> one.getMetadata().getName()).orElse(name);
  }

  private ViewException unavailable(String reason) {
    return ViewException.withCommand(ViewException.Kind.REFUSED, reason + ".", statusAdvice());
  }

  /** Returns a sentence for users of the tool. */
  String statusAdvice() {
    return "To see why, run: upm status %s -n %s".formatted(setName(), namespace);
  }

  /** Returns the kind and name, for messages. */
  public String displayName() {
    return (whole ? "UnitSet " : "Unit ") + name;
  }

  UpdateStrategySpec strategy() {
    return UpdateStrategySpec.orDefault(
        set.map(UnitSet::getSpec).map(UnitSetSpec::updateStrategy).orElse(null));
  }

  private static Optional<String> neededReason(Snapshot snapshot, String unit) {
    return snapshot.topologies().stream()
        .map(topology -> neededReason(topology, unit))
        .filter(reason -> !reason.isEmpty())
        .findFirst();
  }

  private static String neededReason(GenericKubernetesResource topology, String unit) {
    String reason = Fields.text(Fields.at(topology, "status", "topology", unit, NodeReport.NEEDED));
    boolean reportsNeeds =
        Fields.entries(Fields.at(topology, "status", "topology")).values().stream()
            .anyMatch(node -> node.containsKey(NodeReport.NEEDED));
    if (reason.isEmpty()
        && reportsNeeds
        && Conditions.isTopologyUnobserved(Fields.conditions(topology))) {
      return UNOBSERVED;
    }
    return CommandHints.complete(ProblemFinder.Subject.of(topology), reason);
  }

  private static String source(Snapshot snapshot) {
    return snapshot.topologies().stream()
        .map(Target::source)
        .filter(source -> !source.isEmpty())
        .findFirst()
        .orElse("");
  }

  private static String source(GenericKubernetesResource topology) {
    return Fields.text(Fields.at(topology, "status", "source"));
  }
}
