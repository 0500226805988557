package io.upm.operations.planner;

import io.upm.api.EngineSpec;
import io.upm.api.GrpcCall;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.operations.ViewException;
import io.upm.operations.advice.WaitingRollout;
import io.upm.operations.operation.MoveMark;
import io.upm.operations.operation.Patches;
import io.upm.operations.operation.Restart;
import io.upm.operations.operation.SetEdit;
import io.upm.operations.operation.StartStopProgress;
import io.upm.operations.operation.Target;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Plans the restart, stop, start, hibernation and pause of a UnitSet or one of its units. */
public final class LifecyclePlanner {
  private static final String DISCONNECTS = "All clients are disconnected.";

  private LifecyclePlanner() {}

  public static OperationPlan restart(Target target, Restart restart, Instant now) {
    OperationPlan plan = needingUnits(target);
    List<String> stopped =
        target.replicasFirst().stream()
            .filter(unit -> !unit.getSpec().running())
            .map(unit -> unit.getMetadata().getName())
            .filter(restart.units()::contains)
            .toList();
    stopped.forEach(unit ->
        plan.warn(
            "%s is stopped. Its Pod is replaced, and it stays stopped.".formatted(unit),
            " To start it, run: upm start " + unit));
    if (target.units().size() == 1 || (!target.whole() && target.name().equals(target.source()))) {
      restart.units().stream()
          .filter(unit -> !stopped.contains(unit))
          .forEach(unit -> plan.warn("Writes fail or wait until %s is back.".formatted(unit)));
    } else {
      target.blockedCommits().warning(restart.units(), target.source()).ifPresent(plan::warn);
    }
    plan.warnIf(
        target.set().map(set -> set.effectiveSpec().maintenanceWindow()).isPresent(),
        "A restart doesn't wait for the maintenance window.");
    plan.warnIf(
        target.whole() && target.set().filter(WaitingRollout::isDeferred).isPresent(),
        "It also applies the changes that wait for that window.");
    if (target.whole()) {
      return plan.write(ObjectWrite.merge(target.set().orElseThrow(), Patches.setRestart(now)));
    }
    Unit unit = target.replicasFirst().getFirst();
    if (!Restart.needsDeletion(target)) {
      return plan.write(ObjectWrite.merge(unit, Patches.unitRestart(now)));
    }
    target.pod(unit).map(ObjectWrite::delete).ifPresent(plan::write);
    return plan.refuseIf(plan.writes().isEmpty(), target.name() + " has no Pod to restart.");
  }

  /** Stops the primary last. */
  public static OperationPlan stop(Target target) {
    OperationPlan plan =
        needingUnits(target).alreadyDoneIf(runningUnits(target) == 0, "It is stopped already.");
    target
        .replicasFirst()
        .forEach(unit -> plan.write(ObjectWrite.merge(unit, Patches.startup(false))));
    return plan.warnIf(target.whole(), DISCONNECTS);
  }

  public static OperationPlan hibernate(Target target) {
    requireHibernationCanChange(target);
    return new OperationPlan()
        .alreadyDoneIf(target.hibernates(), "It is hibernated already.")
        .warn(DISCONNECTS)
        .write(ObjectWrite.merge(target.set().orElseThrow(), Patches.hibernation(true)));
  }

  /**
   * Starts the primary first.
   *
   * @param acceptedLosses the units that may start without their data, each with its lost PVC
   */
  public static OperationPlan start(Target target, Map<String, String> acceptedLosses) {
    OperationPlan plan = checkStart(target);
    // The mark goes first, so that a move can't continue from a source that accepts writes again.
    target
        .set()
        .ifPresent(set ->
            MoveMark.of(set)
                .ifPresent(mark ->
                    plan.warn(mark.startWarning(set))
                        .write(ObjectWrite.merge(set, MoveMark.removal()))));
    if (target.hibernates()) {
      requireHibernationCanChange(target);
      plan.write(ObjectWrite.merge(target.set().orElseThrow(), Patches.hibernation(false)));
    }
    List<Unit> units = target.replicasFirst().reversed();
    for (Unit unit : units) {
      String pvc = acceptedLosses.get(unit.getMetadata().getName());
      if (pvc != null) {
        plan.warn(unit.getMetadata().getName() + " starts empty.")
            .losesDataOf(target.name())
            .write(ObjectWrite.merge(unit, Patches.dataLossAcceptance(pvc)));
      }
    }
    units.forEach(unit -> plan.write(ObjectWrite.merge(unit, Patches.startup(true))));
    return plan;
  }

  /** Refuses a start only if no unit of the whole set is stopped, or has lost its data. */
  public static OperationPlan checkStart(Target target) {
    return new OperationPlan()
        .alreadyDoneIf(
            !target.hibernates()
                && runningUnits(target) == target.units().size()
                && target.units().stream().noneMatch(StartStopProgress::hasLostData),
            "No unit is stopped.");
  }

  public static OperationPlan setPaused(UnitSet set, boolean paused) {
    var plan = new OperationPlan();
    return set.getSpec().pause() == paused
        ? plan.refuse(
            OperationPlan.Reason.STATE, paused ? "It is paused already." : "It is not paused.")
        : plan.write(ObjectWrite.merge(set, Patches.pause(paused)));
  }

  /** Plans one of the plugin's own actions. */
  public static OperationPlan runAction(Target target, GrpcCall call, boolean destructive) {
    var plan =
        new OperationPlan()
            .refuseIf(target.pods().isEmpty(), "It has no Pods.")
            .write(ObjectWrite.create(GrpcCall.class, call));
    return destructive ? plan.losesDataOf(call.getSpec().targetUnit()) : plan;
  }

  /**
   * Plans one of a plugin's actions. A restore that the plugin would refuse must not stop the
   * primary first.
   *
   * @param engine empty without the plugin, in which case any action may lose data
   */
  public static OperationPlan runAction(Target target, GrpcCall call, Optional<EngineSpec> engine) {
    Optional<EngineSpec.Action> action =
        engine.stream()
            .flatMap(one -> one.actions().stream())
            .filter(one -> one.name().equals(call.getSpec().action()))
            .findFirst();
    Optional<String> stopsReplication =
        engine
            .filter(_ -> call.getSpec().stopsEngine())
            .flatMap(one -> InPlaceRestore.findObstacle(target, one));
    String unit = call.getSpec().targetUnit();
    OperationPlan plan =
        runAction(
            target,
            call,
            engine.isEmpty() || action.filter(EngineSpec.Action::destructive).isPresent());
    stopsReplication
        .filter(
            _ -> action.filter(one -> one.purpose().equals(EngineSpec.Action.RESTORE)).isPresent())
        .ifPresent(message -> plan.refuse(OperationPlan.Reason.STATE, message));
    return plan.warnIf(
        stopsReplication.isPresent() && unit.equals(target.source()),
        "%s is the primary, so stopping it may cause a failover.".formatted(unit));
  }

  public static OperationPlan needingUnits(Target target) {
    return new OperationPlan().refuseIf(target.units().isEmpty(), "It has no units yet.");
  }

  private static long runningUnits(Target target) {
    return target.units().stream().filter(unit -> unit.getSpec().running()).count();
  }

  private static void requireHibernationCanChange(Target target) {
    UnitSet set =
        target
            .set()
            .orElseThrow(() ->
                new ViewException(
                    ViewException.Kind.INVALID,
                    "only a UnitSet can hibernate, and %s has none".formatted(target.name())));
    Optional<String> database = SetEdit.databaseOf(set);
    if (!target.whole() || database.isPresent()) {
      throw new ViewException(
          ViewException.Kind.INVALID,
          "%s hibernates only together with UnitSet %s. Name that instead"
              .formatted(target.name(), database.orElse(target.setName())));
    }
    if (set.getSpec().pause()) {
      throw ViewException.remediedBy(
          "resume",
          "%s is paused, so its hibernation can't change.".formatted(target.name()),
          "Resume it first: upm resume %s -n %s".formatted(target.name(), target.namespace()));
    }
  }
}
