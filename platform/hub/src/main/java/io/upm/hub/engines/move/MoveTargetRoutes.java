package io.upm.hub.engines.move;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.CustomResource;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.GrpcCallStatus;
import io.upm.api.Names;
import io.upm.api.ProvisionStatus;
import io.upm.api.StandbyReasons;
import io.upm.api.UnitSet;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.RequestFields;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.engines.set.SetStatusReader;
import io.upm.hub.fleet.ClusterRoutes;
import io.upm.hub.fleet.ClusterWrite;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.fleet.ResourcePath;
import io.upm.hub.fleet.ShellCommand;
import io.upm.hub.fleet.UserCluster;
import io.upm.operations.Snapshot;
import io.upm.operations.operation.SetRollout;
import io.upm.operations.operation.StandbySwitchover;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The part of a move in its target. A standby is created while the source serves. A move by restore
 * first has a test restore. Its database is created only while the source hibernates with a final
 * position, and its engine starts only if the restore reaches this position.
 */
public record MoveTargetRoutes(RequestedSet.Finder sets, SetStatusReader statuses) {
  private static final String MOVES = ClusterRoutes.PROJECT + "/moves";

  private record Arrival(boolean done, boolean failed, String message) {
    static Arrival waiting(String message) {
      return new Arrival(false, false, message);
    }

    static Arrival failure(String message) {
      return new Arrival(false, true, message);
    }
  }

  public void addTo(ClusterRoutes routes) {
    routes.post(MOVES, this::create);
    routes.get(MOVES + "/{name}", call -> ApiReply.ok(arrival(call)));
    routes.delete(MOVES + "/{name}", this::deleteTest);
  }

  private MoveSource source(ApiCall call, String cluster, String project, String name) {
    return MoveSourceRoutes.readSource(
        sets,
        statuses,
        new UserCluster(sets.fleet().require(cluster), call.caller()),
        project.toLowerCase(Locale.ROOT),
        name.toLowerCase(Locale.ROOT));
  }

  private PlannedChange create(ApiCall call) {
    RequestFields fields =
        call.fields(
            "sourceCluster",
            "sourceProject",
            "name",
            "method",
            "backup",
            "targetStore",
            "storageClass",
            "deferSafeguards",
            "testName");
    UserCluster cluster = sets.fleet().of(call);
    String project = call.path("project");
    MoveSource source =
        source(
            call,
            fields.requiredText("sourceCluster"),
            fields.text("sourceProject").orElse(project),
            fields.requiredText("name"));
    MoveMethod method = MoveMethod.of(fields);
    source.requireSupport(method);
    MoveTarget target = MoveTarget.of(source.set(), source.snapshot(), cluster, project, fields);
    if (method == MoveMethod.STANDBY) {
      fields.only(
          "sourceCluster",
          "sourceProject",
          "name",
          "method",
          "targetStore",
          "storageClass",
          "deferSafeguards");
      return createStandby(source, target);
    }
    String location = source.backupLocation(fields.requiredText("backup"));
    if (fields.has("testName")) {
      return createTest(
          target, ResourcePath.newName(fields, "testName", ResourcePath.MAX_NAME_LENGTH), location);
    }
    return target.restoreCreation(
        location,
        source
            .finalPosition(target.place())
            .orElseThrow(() ->
                ApiProblem.conflict(
                    "%s may have writes that its archive lacks, because it has not stayed hibernated for a move to %s. Start it, and request a new move."
                        .formatted(target.objects().origin(), target.place()))));
  }

  private PlannedChange createStandby(MoveSource source, MoveTarget target) {
    source.requireMovable();
    String name = source.set().name();
    PlannedChange change =
        target.standbyCreation(
            statuses.snapshot(target.cluster(), target.objects().project(), name));
    source.warnings(target.place(), MoveMethod.STANDBY).forEach(change::warn);
    return change.confirmWith(name);
  }

  private static PlannedChange createTest(MoveTarget target, String name, String location) {
    String project = target.objects().project();
    // The deletion of the test would take these volumes with it.
    if (!target.cluster().reader(project).pvcsOf(name).isEmpty()) {
      throw ApiProblem.invalid(
          "testName", "%s has volumes already. Use another name.".formatted(name));
    }
    return new PlannedChange(target.cluster(), "move.test", project, target.source().name())
        .write(ClusterWrite.create(UnitSet.class, target.objects().testSet(name, location)))
        .takingTime()
        .blame("metadata.name", "testName")
        .describe(
            "Restore %s into the temporary database %s.".formatted(target.objects().origin(), name),
            ShellCommand.applyManifest());
  }

  private PlannedChange deleteTest(ApiCall call) {
    RequestedSet set = sets.of(call);
    String tested = set.set().getMetadata().getLabels().get(Names.LABEL_MOVE_TEST);
    if (tested == null) {
      throw ApiProblem.conflict(
          "%s is not the test restore of a move, so it was not deleted.".formatted(set.name()));
    }
    return new PlannedChange(set.cluster(), "move.delete-test", set.project(), tested)
        .write(ClusterWrite.delete(set.set()))
        .takingTime()
        .describe(
            "Delete the temporary database %s with its volumes.".formatted(set.name()),
            ShellCommand.upm("delete", set.name(), "--delete-volumes").in(set.project()));
  }

  private Arrival arrival(ApiCall call) {
    UserCluster cluster = sets.fleet().of(call);
    String project = call.path("project");
    String name = call.path("name");
    Snapshot snapshot = statuses.snapshot(cluster, project, name);
    List<String> origin =
        snapshot
            .set()
            .map(set -> set.getMetadata().getAnnotations().get(Names.ANNOTATION_MOVED_FROM))
            .map(text -> List.of(text.split("/", -1)))
            .filter(parts -> parts.size() == 3)
            .orElseThrow(() -> ApiProblem.notFound("Move", name));
    UnitSet set = snapshot.set().orElseThrow();
    String position = MoveTarget.recoveryTarget(set);
    if (position.isEmpty()) {
      return StandbySwitchover.isStandby(set) || set.getSpec().standbyOf() != null
          ? Arrival.waiting("%s is still a standby.".formatted(name))
          : awaitedRollout(snapshot)
              .orElseGet(() -> afterDeclarations(snapshot, "%s accepts writes.".formatted(name)));
    }
    if (!set.getMetadata().getLabels().containsKey(Names.LABEL_MOVE_TEST)
        && !source(call, origin.get(0), origin.get(1), origin.get(2))
            .finalPosition(MoveTarget.place(cluster, project))
            .equals(Optional.of(position))) {
      return Arrival.failure(
          "%s was started or changed during the move, so it may have writes that this database lacks. Keep only one of the two running."
              .formatted(String.join("/", origin)));
    }
    return awaitedRollout(snapshot).orElseGet(() -> afterRestore(snapshot, name, position));
  }

  private static Optional<Arrival> awaitedRollout(Snapshot snapshot) {
    SetRollout rollout = SetRollout.of(snapshot);
    return rollout.done()
        ? Optional.empty()
        : Optional.of(new Arrival(false, rollout.failed(), rollout.message()));
  }

  private static Arrival afterRestore(Snapshot snapshot, String name, String position) {
    if (!wasRestored(snapshot, Names.unit(name, 0), position)) {
      return Arrival.failure(
          "%s runs, but no GrpcCall shows that it was restored up to %s."
              .formatted(name, position));
    }
    return afterDeclarations(snapshot, "%s is restored up to %s.".formatted(name, position));
  }

  private static Arrival afterDeclarations(Snapshot snapshot, String result) {
    return awaitedDeclaration(snapshot)
        .map(Arrival::waiting)
        .orElseGet(() -> new Arrival(true, false, result));
  }

  private static boolean wasRestored(Snapshot snapshot, String unit, String position) {
    return snapshot.related().calls().stream()
        .anyMatch(call ->
            unit.equals(call.getMetadata().getLabels().get(Names.LABEL_RESTORES))
                && call.getSpec().parameterTree().path("until").asText().equals(position)
                && call.getStatus() != null
                && call.getStatus().phase() == GrpcCallStatus.Phase.SUCCEEDED);
  }

  private static Optional<String> awaitedDeclaration(Snapshot snapshot) {
    return Stream.<CustomResource<?, ProvisionStatus>>concat(
            snapshot.related().databases().stream(), snapshot.related().users().stream())
        .flatMap(object -> {
          List<Condition> conditions =
              object.getStatus() == null ? List.of() : object.getStatus().conditions();
          // On a standby, it is ready without having been applied.
          return Conditions.isTrue(conditions, ConditionTypes.READY)
                  && conditions.stream()
                      .map(Condition::getReason)
                      .noneMatch(StandbyReasons.FOLLOWING::equals)
              ? Stream.empty()
              : Stream.of(
                  "%s %s is not ready yet: %s"
                      .formatted(
                          object.getKind(),
                          object.getMetadata().getName(),
                          Conditions.find(conditions, ConditionTypes.READY)
                              .map(Condition::getMessage)
                              .orElse("it has no status"))
                      .strip());
        })
        .findFirst();
  }
}
