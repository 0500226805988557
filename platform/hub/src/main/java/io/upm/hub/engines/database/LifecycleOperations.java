package io.upm.hub.engines.database;

import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.HubPermission;
import io.upm.hub.api.RequestFields;
import io.upm.hub.engines.set.MovedSourceGuard;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.fleet.ShellCommand;
import io.upm.operations.Snapshot;
import io.upm.operations.operation.MoveMark;
import io.upm.operations.operation.Restart;
import io.upm.operations.operation.StartStopProgress;
import io.upm.operations.operation.Target;
import io.upm.operations.planner.LifecyclePlanner;
import io.upm.operations.planner.OperationPlan;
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
        LifecyclePlanner.needingUnits(wholeSet())
            .obstacle()
            .or(() -> SetOperation.when(set.spec().hibernate(), "It is hibernated."));
    return operation(
        "restart",
        "Restarts all units one by one with the primary last, or one unit.",
        form,
        obstacle,
        fields -> {
          Target target = target(fields);
          boolean force = fields.flag("force").orElse(false);
          Restart restart = Restart.of(target, force);
          return set.change("operation.restart")
              .following(LifecyclePlanner.restart(target, restart, Instant.now()))
              .takingTime()
              .describe(
                  "Restart %s.".formatted(String.join(", then ", restart.units())),
                  command("restart", target).flag("--force", force));
        });
  }

  private SetOperation stop() {
    return operation(
        "stop",
        "Stops the engine. Pods and volumes are kept.",
        unitForm(),
        LifecyclePlanner.stop(wholeSet()).obstacle(),
        fields -> {
          Target target = target(fields);
          PlannedChange change =
              set.change("operation.stop")
                  .following(LifecyclePlanner.stop(target))
                  .takingTime()
                  .describe("Stop %s.".formatted(target.name()), command("stop", target));

          return target.whole() ? change.confirmWith(set.name()) : change;
        });
  }

  private SetOperation start() {
    OperationForm form =
        unitForm()
            .flag("acceptDataLoss", "Starts the units whose volumes were lost without their data.")
            .advanced();
    return operation(
        "start",
        "Starts stopped units, and ends hibernation.",
        form,
        LifecyclePlanner.checkStart(wholeSet()).obstacle(),
        fields -> {
          Target target = target(fields);
          boolean acceptDataLoss = fields.flag("acceptDataLoss").orElse(false);
          PlannedChange change =
              set.change("operation.start")
                  .takingTime()
                  .describe(
                      "Start %s.".formatted(target.name()),
                      command("start", target).flag("--accept-data-loss", acceptDataLoss));
          Optional<MoveMark> mark = MoveMark.of(set.set());
          mark.filter(_ -> !MoveMark.startsAsStandby(set.set()))
              .ifPresent(move -> moves.requireTargetStopped(move, set.name()));
          mark.ifPresent(_ -> change.confirmWith(set.name()));
          if (set.spec().hibernate() && !target.whole()) {
            throw ApiProblem.conflict("A hibernated set starts only as a whole.");
          }
          Map<String, String> lost =
              acceptDataLoss ? StartStopProgress.unitsWithLostData(target) : Map.of();
          return change.following(LifecyclePlanner.start(target, lost));
        });
  }

  private SetOperation hibernate() {
    return operation(
        "hibernate",
        "Shuts the database down and deletes its Pods. Volumes, Secrets and Services are kept.",
        new OperationForm(),
        SetOperation.obstacleOf(() -> LifecyclePlanner.hibernate(wholeSet())),
        _ ->
            set.change("operation.hibernate")
                .following(LifecyclePlanner.hibernate(wholeSet()))
                .confirmWith(set.name())
                .takingTime()
                .describe(
                    "Hibernate %s.".formatted(set.name()),
                    ShellCommand.upm("stop", set.name(), "--hibernate").in(set.project())));
  }

  private SetOperation pause() {
    OperationPlan plan = LifecyclePlanner.setPaused(set.set(), /* paused= */ true);
    return operation(
        "pause",
        "Holds back all changes of the spec. The database stays as it is.",
        new OperationForm(),
        plan.obstacle(),
        _ ->
            set.change("operation.pause")
                .following(plan)
                .describe(
                    "Pause changes to %s.".formatted(set.name()),
                    ShellCommand.upm("pause", set.name()).in(set.project())));
  }

  private SetOperation resume() {
    OperationPlan plan = LifecyclePlanner.setPaused(set.set(), /* paused= */ false);
    return operation(
        "resume",
        "Applies the changes that a pause has held back.",
        new OperationForm(),
        plan.obstacle(),
        _ ->
            set.change("operation.resume")
                .following(plan)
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

  private Target target(RequestFields fields) {
    return fields
        .choice("unit", SetOperation.unitNames(snapshot))
        .map(unit -> Target.of(snapshot, set.project(), unit, /* whole= */ false))
        .orElseGet(this::wholeSet);
  }

  private Target wholeSet() {
    return Target.of(snapshot, set.project(), set.name(), /* whole= */ true);
  }

  private ShellCommand command(String verb, Target target) {
    return ShellCommand.upm(verb, (target.whole() ? "" : "unit/") + target.name())
        .in(set.project());
  }
}
