package io.upm.hub.engines.database;

import io.fabric8.kubernetes.api.model.Pod;
import io.upm.api.Unit;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.HubPermission;
import io.upm.hub.api.RequestFields;
import io.upm.hub.engines.set.MovedSourceGuard;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.fleet.ClusterWrite;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.fleet.ShellCommand;
import io.upm.view.Snapshot;
import io.upm.view.operation.MoveMark;
import io.upm.view.operation.Patches;
import io.upm.view.operation.Restart;
import io.upm.view.operation.StartStopProgress;
import io.upm.view.operation.Target;
import io.upm.view.planner.StartStopPlanner;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The operations that restart, stop, start, hibernate and pause a UnitSet or one of its units. */
record LifecycleOperations(RequestedSet set, Snapshot snapshot, MovedSourceGuard moves) {
  List<SetOperation> all() {
    return List.of(restart(), stop(), start(), hibernate(), pause(), resume());
  }

  private SetOperation restart() {
    OperationForm form =
        unitForm()
            .flag(
                "force",
                "Restarts one unit even if others are unavailable, or its cluster needs it.")
            .advanced();
    Optional<String> obstacle =
        withoutUnits().or(() -> SetOperation.when(set.spec().hibernate(), "It is hibernated."));
    return operation(
        "restart",
        "Restarts all units one by one with the primary last, or one unit.",
        form,
        obstacle,
        fields -> {
          Target target = target(fields);
          boolean force = fields.flag("force").orElse(false);
          Restart restart = Restart.of(target, force);
          PlannedChange change =
              set.change("operation.restart")
                  .write(restartWrite(target))
                  .takingTime()
                  .describe(
                      "Restart %s.".formatted(String.join(", then ", restart.units())),
                      command("restart", target).flag("--force", force));
          if (set.spec().units() == 1
              || (!target.whole() && target.name().equals(target.source()))) {
            change.warn(
                "Writes fail or wait until %s is back.".formatted(restart.units().getFirst()));
          }
          return change;
        });
  }

  private ClusterWrite restartWrite(Target target) {
    if (target.whole()) {
      return set.patch(Patches.setRestart(Instant.now()));
    }
    Optional<Pod> pod = target.pod(target.replicasFirst().getFirst());
    if (Restart.needsDeletion(target)) {
      return ClusterWrite.delete(
          pod.orElseThrow(() -> ApiProblem.conflict(target.name() + " has no Pod to restart.")));
    }
    return ClusterWrite.merge(
        Unit.class, set.project(), target.name(), Patches.unitRestart(Instant.now()));
  }

  private SetOperation stop() {
    Optional<String> obstacle =
        withoutUnits()
            .or(() ->
                SetOperation.when(
                    snapshot.units().stream().noneMatch(unit -> unit.getSpec().running()),
                    "It is stopped already."));
    return operation(
        "stop",
        "Stops the engine. Pods and volumes are kept.",
        unitForm(),
        obstacle,
        fields -> {
          Target target = target(fields);
          PlannedChange change =
              set.change("operation.stop")
                  .takingTime()
                  .describe("Stop %s.".formatted(target.name()), command("stop", target));
          StartStopPlanner.stop(target).forEach(patch -> change.write(write(patch)));
          return target.whole()
              ? change.confirmWith(set.name()).warn("All clients are disconnected.")
              : change;
        });
  }

  private SetOperation start() {
    OperationForm form =
        unitForm()
            .flag("acceptDataLoss", "Starts the units whose volumes were lost without their data.")
            .advanced();
    boolean lostData =
        SetOperation.refusalOf(() -> StartStopProgress.unitsWithLostData(wholeSet())).isEmpty();
    boolean stopped =
        set.spec().hibernate()
            || snapshot.units().stream().anyMatch(unit -> !unit.getSpec().running());
    return operation(
        "start",
        "Starts stopped units, and ends hibernation.",
        form,
        SetOperation.when(!stopped && !lostData, "No unit is stopped."),
        fields -> {
          Target target = target(fields);
          boolean acceptDataLoss = fields.flag("acceptDataLoss").orElse(false);
          PlannedChange change =
              set.change("operation.start")
                  .takingTime()
                  .describe(
                      "Start %s.".formatted(target.name()),
                      command("start", target).flag("--accept-data-loss", acceptDataLoss));
          MoveMark.of(set.set())
              .ifPresent(mark -> change.warn(moves.checkStart(mark, set)).confirmWith(set.name()));
          if (set.spec().hibernate() && !target.whole()) {
            throw ApiProblem.conflict("A hibernated set starts only as a whole.");
          }
          Map<String, String> lost =
              acceptDataLoss ? StartStopProgress.unitsWithLostData(target) : Map.of();
          lost.keySet()
              .forEach(unit -> change.warn(unit + " starts empty.").losesData(target.name()));
          StartStopPlanner.start(target, lost).forEach(patch -> change.write(write(patch)));
          return change;
        });
  }

  private SetOperation hibernate() {
    return operation(
        "hibernate",
        "Shuts the database down and deletes its Pods. Volumes, Secrets and Services are kept.",
        new OperationForm(),
        SetOperation.when(set.spec().hibernate(), "It is hibernated already.")
            .or(() -> SetOperation.refusalOf(() -> StartStopPlanner.hibernate(wholeSet()))),
        _ ->
            set.change("operation.hibernate")
                .write(write(StartStopPlanner.hibernate(wholeSet())))
                .confirmWith(set.name())
                .takingTime()
                .warn("All clients are disconnected.")
                .describe(
                    "Hibernate %s.".formatted(set.name()),
                    ShellCommand.upm("stop", set.name(), "--hibernate").in(set.project())));
  }

  private SetOperation pause() {
    return operation(
        "pause",
        "Holds back all changes of the spec. The database keeps running.",
        new OperationForm(),
        SetOperation.when(set.spec().pause(), "It is paused already."),
        _ ->
            set.change("operation.pause")
                .write(set.patch(Patches.pause(true)))
                .describe(
                    "Pause changes to %s.".formatted(set.name()),
                    ShellCommand.upm("pause", set.name()).in(set.project())));
  }

  private SetOperation resume() {
    return operation(
        "resume",
        "Applies the changes that a pause has held back.",
        new OperationForm(),
        SetOperation.when(!set.spec().pause(), "It is not paused."),
        _ ->
            set.change("operation.resume")
                .write(set.patch(Patches.pause(false)))
                .describe(
                    "Resume changes to %s.".formatted(set.name()),
                    ShellCommand.upm("resume", set.name()).in(set.project())));
  }

  private static SetOperation operation(
      String id,
      String description,
      OperationForm form,
      Optional<String> obstacle,
      Function<RequestFields, PlannedChange> planner) {
    return new SetOperation(
        id,
        SetOperation.Group.LIFECYCLE,
        HubPermission.OWN,
        description,
        /* mayLoseData= */ false,
        form,
        obstacle,
        planner);
  }

  private OperationForm unitForm() {
    return new OperationForm()
        .choice("unit", SetOperation.unitNames(snapshot), "Only this unit. Defaults to all units.");
  }

  private Optional<String> withoutUnits() {
    return SetOperation.when(snapshot.units().isEmpty(), "It has no units yet.");
  }

  private Target target(RequestFields fields) {
    return fields
        .choice("unit", SetOperation.unitNames(snapshot))
        .map(unit -> Target.of(snapshot, set.project(), unit, /* whole= */ false))
        .orElseGet(this::wholeSet);
  }

  private Target wholeSet() {
    return Target.of(snapshot, set.project(), set.name(), /* whole= */ true);
  }

  private ClusterWrite write(StartStopPlanner.Patch patch) {
    return ClusterWrite.merge(patch.kind(), set.project(), patch.name(), patch.body());
  }

  private ShellCommand command(String verb, Target target) {
    return ShellCommand.upm(verb, (target.whole() ? "" : "unit/") + target.name())
        .in(set.project());
  }
}
