package io.upm.operations.operation;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.api.UnitLabels;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetStatus;
import io.upm.api.UnitStatus;
import io.upm.api.UpdateStrategySpec;
import io.upm.operations.Fields;
import io.upm.operations.Snapshot;
import io.upm.operations.ViewException;
import io.upm.operations.advice.PendingDefaults;
import io.upm.operations.advice.WaitingRollout;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether everything that was requested of a UnitSet, its units and its topology has taken effect.
 * It does no I/O.
 *
 * <p>A status from before a request never counts. Each object's status must describe its current
 * generation. A restart changes no generation of the set, so it is traced to each Pod instead.
 *
 * @param done whether nothing is left to do, apart from what is held back
 * @param failed whether waiting is useless until the user acts
 * @param held whether a pause, stopped units, the maintenance window or the update strategy keep
 *     changes from some units
 * @param deferred whether some units get their changes only in the maintenance window
 * @param version the engine version of the spec
 */
public record SetRollout(
    boolean done,
    boolean failed,
    boolean held,
    boolean deferred,
    String message,
    long generation,
    String version) {
  private static final String RESTORE_FAILED = "RestoreFailed";

  /** Judges a snapshot that has a UnitSet. */
  public static SetRollout of(Snapshot snapshot) {
    UnitSet set = snapshot.set().orElseThrow();
    Optional<String> held =
        SetChangeProgress.holdsChanges(set, snapshot.units())
            .map(SetChangeProgress.HoldNotice::cause)
            .or(() -> WaitingRollout.message(set).filter(_ -> WaitingRollout.isDeferred(set)));
    Optional<String> failure = failure(snapshot);
    Optional<String> awaited = failure.or(() -> awaited(snapshot, set));
    return new SetRollout(
        awaited.isEmpty(),
        failure.isPresent(),
        held.isPresent(),
        WaitingRollout.isDeferred(set),
        awaited
            .or(() -> held)
            .or(() -> pendingRestart(snapshot, set))
            .orElse("%s matches its spec.".formatted(set.getMetadata().getName())),
        set.getMetadata().getGeneration(),
        set.effectiveSpec().version());
  }

  private static Optional<String> pendingRestart(Snapshot snapshot, UnitSet set) {
    return Optional.of(
            new PendingDefaults(set).stopAndStart().isPresent()
                ? "a stop and a start of all units"
                : "a restart")
        .filter(_ -> SetChangeProgress.needsRestart(snapshot))
        .map("Some parameters take effect only after %s."::formatted);
  }

  private static Optional<String> failure(Snapshot snapshot) {
    try {
      var _ = SetChangeProgress.isDone(snapshot);
    } catch (ViewException refusal) {
      return Optional.ofNullable(refusal.getMessage());
    }
    return snapshot.units().stream()
        .filter(SetRollout::isObserved)
        .flatMap(unit ->
            unit.getStatus().conditions().stream()
                .filter(condition -> RESTORE_FAILED.equals(condition.getReason()))
                .map(condition ->
                    "The restore of %s has failed: %s"
                        .formatted(name(unit), condition.getMessage())))
        .findFirst();
  }

  private static Optional<String> awaited(Snapshot snapshot, UnitSet set) {
    String name = set.getMetadata().getName();
    UnitSetStatus status = set.getStatus();
    if (status == null || !SetChangeProgress.isObserved(set, status.observedGeneration())) {
      return Optional.of("The runtime has not observed the change of %s yet.".formatted(name));
    }
    if (set.getSpec().hibernate() && !set.getSpec().pause()) {
      return snapshot.pods().stream()
          .findFirst()
          .map(pod -> "%s is shutting down.".formatted(pod.getMetadata().getName()));
    }
    Optional<String> part =
        Stream.concat(
                snapshot.units().stream().map(unit -> awaitedOfUnit(snapshot, set, unit)),
                snapshot.topologies().stream().map(SetRollout::awaitedOfTopology))
            .flatMap(Optional::stream)
            .findFirst();
    boolean allRun = snapshot.units().stream().allMatch(unit -> unit.getSpec().running());
    if (part.isPresent()
        || set.getSpec().pause()
        || !allRun
        || SetChangeProgress.isDone(snapshot)) {
      return part;
    }
    // Units that the strategy holds back keep the set progressing.
    UpdateStrategySpec strategy = UpdateStrategySpec.orDefault(set.getSpec().updateStrategy());
    if ((strategy.onDelete() || strategy.partition() > 0)
        && snapshot.units().size() == set.getSpec().units()
        && Conditions.isTrue(status.conditions(), ConditionTypes.READY)
        && "false".equals(Objects.requireNonNullElse(status.inUpdate(), "false"))) {
      return Optional.empty();
    }
    return Optional.of("%s is not ready yet. %s".formatted(name, reason(status)).strip());
  }

  private static String reason(UnitSetStatus status) {
    return Conditions.find(status.conditions(), ConditionTypes.PROGRESSING)
        .filter(condition -> Conditions.TRUE.equals(condition.getStatus()))
        .or(() ->
            Conditions.find(status.conditions(), ConditionTypes.READY)
                .filter(condition -> !Conditions.TRUE.equals(condition.getStatus())))
        .map(Condition::getMessage)
        .orElse("");
  }

  private static Optional<String> awaitedOfUnit(Snapshot snapshot, UnitSet set, Unit unit) {
    String name = name(unit);
    if (!isObserved(unit)) {
      return Optional.of("The runtime has not observed the change of %s yet.".formatted(name));
    }
    if (set.getSpec().pause() && unit.getSpec().hibernates()) {
      return Optional.empty();
    }
    if (!unit.getSpec().running()) {
      return Optional.of("%s is stopping.".formatted(name))
          .filter(_ -> !StartStopProgress.hasReachedState(unit, /* running= */ false));
    }
    Optional<Pod> pod =
        snapshot.pods().stream()
            .filter(one -> one.getMetadata().getName().equals(name))
            .filter(one -> one.getMetadata().getDeletionTimestamp() == null)
            .findFirst();
    if (pod.filter(one -> Restart.isBackInService(unit, one)).isEmpty()) {
      return Optional.of("%s is not ready%s.".formatted(name, waitingFor(unit)));
    }
    return Optional.of("%s has not been updated yet%s.".formatted(name, waitingFor(unit)))
        .filter(_ -> isOutdated(set, unit, pod.get()));
  }

  private static boolean isOutdated(UnitSet set, Unit unit, Pod pod) {
    if (!unit.getSpec().replacesPod()) {
      return false;
    }
    String restart =
        unit.getSpec().template().annotations().getOrDefault(Names.ANNOTATION_RESTART, "");
    if (!restart.equals(
            pod.getMetadata().getAnnotations().getOrDefault(Names.ANNOTATION_RESTART, ""))
        || !Conditions.isTrue(unit.getStatus().conditions(), ConditionTypes.UPDATED)) {
      return true;
    }
    UpdateStrategySpec strategy = UpdateStrategySpec.orDefault(set.getSpec().updateStrategy());
    if (set.getSpec().pause() || UnitLabels.ordinal(unit) < strategy.partition()) {
      return false;
    }
    return !includes(
            restart, set.getMetadata().getAnnotations().getOrDefault(Names.ANNOTATION_RESTART, ""))
        || !(WaitingRollout.isDeferred(set)
            || set.effectiveSpec()
                .hasVersion(
                    unit.getMetadata().getAnnotations().get(Names.ANNOTATION_ENGINE_VERSION)));
  }

  /** A later restart of the unit alone overwrites the time of the set's restart. */
  static boolean includes(String unitRestart, String setRestart) {
    Instant ofUnit = Fields.time(unitRestart);
    Instant ofSet = Fields.time(setRestart);
    return setRestart.isEmpty()
        || unitRestart.equals(setRestart)
        || (ofUnit != null && (ofSet == null || ofUnit.isAfter(ofSet)));
  }

  private static Optional<String> awaitedOfTopology(GenericKubernetesResource topology) {
    String name = topology.getKind() + " " + topology.getMetadata().getName();
    if (!new TopologyProgress(topology, List.of(), List.of()).ofSpecChange().done()) {
      return Optional.of("The runtime has not observed the change of %s yet.".formatted(name));
    }
    return Optional.ofNullable(Fields.at(topology, "status", "intent", "kind"))
        .map(kind -> "%s is in a %s.".formatted(name, kind));
  }

  private static String waitingFor(Unit unit) {
    return Optional.ofNullable(unit.getStatus().waitingFor())
        .map(UnitStatus.WaitingFor::predicate)
        .map(predicate -> ": " + predicate)
        .orElse("");
  }

  private static boolean isObserved(Unit unit) {
    return unit.getStatus() != null
        && SetChangeProgress.isObserved(unit, unit.getStatus().observedGeneration());
  }

  private static String name(Unit unit) {
    return unit.getMetadata().getName();
  }
}
