package io.upm.operations.operation;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Pod;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Unit;
import io.upm.api.UnitLabels;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.api.UnitStatus;
import io.upm.operations.ViewException;
import io.upm.operations.advice.WaitingRollout;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Checks that a restart is safe, and tracks its progress. It does no I/O. */
public final class Restart {
  private final List<String> units;
  private final Map<String, String> oldPodUids;

  private Restart(List<String> units, Map<String, String> oldPodUids) {
    this.units = List.copyOf(units);
    this.oldPodUids = Map.copyOf(oldPodUids);
  }

  /**
   * Plans the restart of the target.
   *
   * @param force whether to restart a unit even if other units are unavailable or its cluster needs
   *     it
   * @throws ViewException if the restart is impossible or unsafe
   */
  public static Restart of(Target target, boolean force) {
    if (target.hibernates()) {
      throw ViewException.remediedBy(
          "start",
          "%s is hibernated, so it has no Pods to restart.".formatted(target.setName()),
          "To start it, run: upm start " + target.setName());
    }
    List<Unit> selected = target.whole() ? unitsOfSet(target) : singleUnit(target, force);
    selected.forEach(unit -> requireNoDeletedClaim(target, unit));
    var uids = new HashMap<String, String>();
    for (Unit unit : selected) {
      target
          .pod(unit)
          .ifPresent(pod -> uids.put(unit.getMetadata().getName(), pod.getMetadata().getUid()));
    }
    return new Restart(selected.stream().map(unit -> unit.getMetadata().getName()).toList(), uids);
  }

  /** Returns the unit names in the expected restart order. */
  public List<String> units() {
    return units;
  }

  /** Whether the tool must delete the Pod itself, because the runtime won't replace it. */
  public static boolean needsDeletion(Target target) {
    return !target.whole() && !target.replicasFirst().getFirst().getSpec().replacesPod();
  }

  /**
   * @throws ViewException if the rollout has stopped. A unit that went back has a new and ready Pod
   *     too, so that alone is no success
   */
  public Poller.Result<Target> checkProgress(Target now) {
    Optional<UnitSet> halted =
        now.set().filter(set -> now.whole() && HaltedRollout.lastReported(set).isPresent());
    if (halted.isPresent()) {
      HaltedRollout.requireNone(halted.get(), now.units());
      return new Poller.Result<>(
          now, /* done= */ false, "the runtime has not seen the restart yet");
    }
    var restarted = new ArrayList<String>();
    var restarting = new ArrayList<String>();
    var waitMessages = new ArrayList<String>();
    for (Unit unit : now.units()) {
      String name = unit.getMetadata().getName();
      if (!units.contains(name)) {
        continue;
      }
      Optional<Pod> pod = now.pod(unit);
      if (pod.isPresent() && isNewPod(pod.get(), name) && isBackInService(unit, pod.get())) {
        restarted.add(name);
      } else if (pod.isEmpty() || isNewPod(pod.get(), name) || isTerminating(pod.get())) {
        restarting.add(name);
        pod.filter(one -> !now.whole() && isNewPod(one, name))
            .ifPresent(_ -> requireNoFailedStart(unit));
      } else {
        waitMessage(unit).ifPresent(waitMessages::add);
      }
    }
    boolean done = restarted.size() == units.size();
    if (!done && restarting.isEmpty()) {
      now.set().flatMap(WaitingRollout::message).ifPresent(waitMessages::add);
    }
    String step =
        "%d of %d restarted%s"
            .formatted(
                restarted.size(),
                units.size(),
                restarting.isEmpty() ? "" : ", " + String.join(", ", restarting) + " in progress");
    return waitMessages.isEmpty()
        ? new Poller.Result<>(now, done, step)
        : Poller.Result.blocked(now, step, step + "; " + String.join("; ", waitMessages));
  }

  /** The set's own status doesn't say whether it is about the restart of one unit. */
  private static void requireNoFailedStart(Unit unit) {
    Optional<String> failure = HaltedRollout.failedStart(unit);
    if (failure.isPresent()) {
      throw new ViewException(
          ViewException.Kind.REFUSED,
          "%s can't start: %s".formatted(unit.getMetadata().getName(), failure.get()));
    }
  }

  /** Returns why the unit's Pod has not been replaced yet, if the runtime reports it. */
  private static Optional<String> waitMessage(Unit unit) {
    return Optional.ofNullable(unit.getStatus())
        .map(UnitStatus::waitingFor)
        .map(waiting ->
            "%s is waiting: %s".formatted(unit.getMetadata().getName(), waiting.predicate()));
  }

  private boolean isNewPod(Pod pod, String unit) {
    return !pod.getMetadata().getUid().equals(oldPodUids.get(unit)) && !isTerminating(pod);
  }

  private static boolean isTerminating(Pod pod) {
    return pod.getMetadata().getDeletionTimestamp() != null;
  }

  static boolean isBackInService(Unit unit, Pod pod) {
    if (!unit.getSpec().running()) {
      return true;
    }
    boolean ready =
        pod.getStatus() != null
            && pod.getStatus().getConditions().stream()
                .anyMatch(one ->
                    one.getType().equals(ConditionTypes.READY) && one.getStatus().equals("True"));
    return ready && isReady(unit);
  }

  private static boolean isReady(Unit unit) {
    return unit.getStatus() != null && unit.getStatus().phase() == UnitStatus.Phase.READY;
  }

  /**
   * A deleted PVC and its volume only exist as long as the Pod does.
   *
   * @throws ViewException if a PVC of the unit is being deleted
   */
  private static void requireNoDeletedClaim(Target target, Unit unit) {
    List<Condition> conditions =
        unit.getStatus() == null ? List.of() : unit.getStatus().conditions();
    if (Conditions.find(conditions, ConditionTypes.VOLUMES_KEPT)
        .filter(kept -> Conditions.FALSE.equals(kept.getStatus()))
        .isPresent()) {
      String set = target.set().map(one -> one.getMetadata().getName()).orElse(target.name());
      throw new ViewException(
          ViewException.Kind.REFUSED,
          ("a PVC of %s is being deleted, so a restart would lose the volume. To see"
                      + " how to keep it, run:")
                  .formatted(unit.getMetadata().getName())
              + " upm status %s -n %s".formatted(set, target.namespace()),
          "A PVC of %s is being deleted, so a restart would lose the volume. The status of %s says how to keep it."
              .formatted(unit.getMetadata().getName(), set));
    }
  }

  private static List<Unit> unitsOfSet(Target target) {
    boolean paused = target.set().map(set -> set.getSpec()).map(UnitSetSpec::pause).orElse(false);
    if (paused) {
      throw ViewException.remediedBy(
          "resume",
          "%s is paused, so it would not restart.".formatted(target.displayName()),
          "Resume it first: upm resume " + target.name());
    }
    List<String> names =
        target.replicasFirst().stream().map(unit -> unit.getMetadata().getName()).toList();
    if (target.strategy().onDelete()) {
      throw new ViewException(
          ViewException.Kind.REFUSED,
          ("%s has updateStrategy.type OnDelete, so UPM doesn't replace its Pods."
                      + " Restart its units")
                  .formatted(target.displayName())
              + " one by one, in this order: upm restart "
              + String.join(", upm restart ", names),
          "%s has updateStrategy.type OnDelete, so UPM doesn't replace its Pods. Restart its units one by one, in this order: %s."
              .formatted(target.displayName(), String.join(", ", names)));
    }
    int partition = target.strategy().partition();
    List<Unit> selected =
        target.replicasFirst().stream()
            .filter(unit -> UnitLabels.ordinal(unit) >= partition)
            .toList();
    if (selected.isEmpty()) {
      throw new ViewException(
          ViewException.Kind.REFUSED,
          ("updateStrategy.rollingUpdate.partition of %s is %d, so no unit would be"
                      + " restarted. Lower")
                  .formatted(target.displayName(), partition)
              + " it, or restart individual units.");
    }
    return selected;
  }

  private static List<Unit> singleUnit(Target target, boolean force) {
    List<Unit> selected = target.replicasFirst();
    List<String> unready =
        target.units().stream()
            .filter(unit -> !Objects.equals(unit, selected.getFirst()))
            .filter(unit -> unit.getSpec().running() && !isReady(unit))
            .map(unit -> unit.getMetadata().getName())
            .toList();
    if (!unready.isEmpty() && !force) {
      String message =
          "%s is not ready, so restarting %s would take another unit down. To restart it anyway, "
              .formatted(String.join(", ", unready), target.name());
      throw new ViewException(
          ViewException.Kind.REFUSED, message + "add --force.", message + "force the restart.");
    }
    if (target.needed().isPresent() && isReady(selected.getFirst()) && !force) {
      String reason = target.needed().get();
      String advice = reason.equals(Target.UNOBSERVED) ? " " + target.statusAdvice() : "";
      throw new ViewException(
          ViewException.Kind.REFUSED,
          "%s can only be restarted with --force now, because its cluster needs it: %s%s"
              .formatted(target.name(), reason, advice),
          "%s can only be restarted by force now, because its cluster needs it: %s"
              .formatted(target.name(), reason));
    }
    return selected;
  }
}
