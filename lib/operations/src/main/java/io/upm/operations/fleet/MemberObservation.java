package io.upm.operations.fleet;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.FailoverRecord;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.operations.Fields;
import io.upm.operations.Snapshot;
import io.upm.operations.operation.SetEdit;
import io.upm.operations.operation.SetRollout;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a wave needs to know of one set. Two observations also show what has happened between them,
 * so a soaking set needn't be watched.
 *
 * @param readySince empty if the set is not ready
 * @param settledAt the last change of its primary, or of the readiness or the progress of any part
 * @param runs for each unit, a text that changes when its Pod, a container or its server restarts
 */
public record MemberObservation(
    Request request,
    SetRollout rollout,
    Optional<Instant> readySince,
    Optional<Instant> settledAt,
    Map<String, String> runs,
    Primaries primaries) {
  private static final String SWITCHOVER = "switchover";

  /** Whether the set has the fleet's change. */
  public enum Request {
    PRESENT,

    /** The set is a proxy, which gets the change from its database's spec. */
    IN_TRANSIT,
    ABSENT
  }

  /**
   * The primaries of the set's topologies, and their recorded changes.
   *
   * @param current the primary of each topology
   * @param failovers the names of the FailoverRecords that are not of switchovers
   */
  public record Primaries(
      List<String> current,
      Set<String> failovers,
      Set<String> switchovers,
      boolean switchingOver) {}

  /**
   * Derives the observation from what was read.
   *
   * @param snapshot has a UnitSet
   * @param records those of its topologies
   */
  public static MemberObservation of(
      Snapshot snapshot, List<FailoverRecord> records, FleetChange change) {
    UnitSet set = snapshot.set().orElseThrow();
    List<Condition> conditions = set.getStatus() == null ? List.of() : set.getStatus().conditions();
    Request unlessPresent =
        SetEdit.databaseOf(set).isPresent() ? Request.IN_TRANSIT : Request.ABSENT;
    var runs = new TreeMap<String, String>();
    snapshot.units().forEach(unit -> runs.put(unit.getMetadata().getName(), run(unit, snapshot)));
    return new MemberObservation(
        change.isRequestedOf(set) ? Request.PRESENT : unlessPresent,
        SetRollout.of(snapshot),
        Conditions.find(conditions, ConditionTypes.READY)
            .filter(ready -> Conditions.TRUE.equals(ready.getStatus()))
            .map(ready -> transitionTime(ready).orElse(Instant.EPOCH)),
        Stream.concat(
                transitionTimes(conditions, snapshot),
                records.stream()
                    .flatMap(one -> Stream.ofNullable(Fields.time(one.getSpec().ended()))))
            .max(Comparator.naturalOrder()),
        runs,
        primaries(snapshot.topologies(), records));
  }

  private static Stream<Instant> transitionTimes(List<Condition> ofSet, Snapshot snapshot) {
    return Stream.of(
            ofSet.stream(),
            snapshot.units().stream()
                .filter(unit -> unit.getStatus() != null)
                .flatMap(unit -> unit.getStatus().conditions().stream()),
            snapshot.topologies().stream().flatMap(one -> Fields.conditions(one).stream()))
        .flatMap(conditions -> conditions)
        .filter(one ->
            ConditionTypes.READY.equals(one.getType())
                || ConditionTypes.PROGRESSING.equals(one.getType()))
        .flatMap(one -> transitionTime(one).stream());
  }

  private static Optional<Instant> transitionTime(Condition condition) {
    return Optional.ofNullable(Fields.time(condition.getLastTransitionTime()));
  }

  private static String run(Unit unit, Snapshot snapshot) {
    return snapshot.pods().stream()
            .filter(pod -> pod.getMetadata().getName().equals(unit.getMetadata().getName()))
            .map(pod -> pod.getMetadata().getUid() + " " + restarts(pod))
            .collect(Collectors.joining())
        + " "
        + (unit.getStatus() == null ? "" : Fields.text(unit.getStatus().engineStarts()));
  }

  private static int restarts(Pod pod) {
    return pod.getStatus() == null
        ? 0
        : pod.getStatus().getContainerStatuses().stream()
            .mapToInt(ContainerStatus::getRestartCount)
            .sum();
  }

  private static Primaries primaries(
      List<GenericKubernetesResource> topologies, List<FailoverRecord> records) {
    Map<Boolean, Set<String>> planned =
        records.stream()
            .collect(
                Collectors.partitioningBy(
                    one -> SWITCHOVER.equals(one.getSpec().intent()),
                    Collectors.mapping(one -> one.getMetadata().getName(), Collectors.toSet())));
    return new Primaries(
        topologies.stream().map(one -> Fields.text(Fields.at(one, "status", "source"))).toList(),
        planned.getOrDefault(false, Set.of()),
        planned.getOrDefault(true, Set.of()),
        topologies.stream()
            .anyMatch(one -> SWITCHOVER.equals(Fields.at(one, "status", "intent", "kind"))));
  }
}
