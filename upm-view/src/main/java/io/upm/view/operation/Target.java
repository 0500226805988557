package io.upm.view.operation;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.upm.api.Unit;
import io.upm.api.UnitLabels;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.api.UpdateStrategySpec;
import io.upm.spi.topology.NodeReport;
import io.upm.view.Fields;
import io.upm.view.Snapshot;
import io.upm.view.advice.CommandHints;
import io.upm.view.advice.ProblemFinder;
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
 */
public record Target(
    String namespace,
    String name,
    Optional<UnitSet> set,
    boolean whole,
    List<Unit> units,
    List<Pod> pods,
    String source,
    Optional<String> needed) {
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
    this(namespace, name, set, whole, units, pods, source, Optional.empty());
  }

  static Target of(Snapshot snapshot, String namespace, String name, boolean whole) {
    return new Target(
        namespace,
        name,
        snapshot.set(),
        whole,
        snapshot.units(),
        snapshot.pods(),
        source(snapshot),
        neededReason(snapshot, name));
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
        .map(topology ->
            CommandHints.complete(
                ProblemFinder.Subject.of(topology),
                Fields.text(Fields.at(topology, "status", "topology", unit, NodeReport.NEEDED))))
        .filter(reason -> !reason.isEmpty())
        .findFirst();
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
