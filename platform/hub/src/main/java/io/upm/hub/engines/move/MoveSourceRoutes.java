package io.upm.hub.engines.move;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.Backup;
import io.upm.api.GrpcCall;
import io.upm.api.Names;
import io.upm.api.SetBackupSpec;
import io.upm.api.Unit;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiReply;
import io.upm.hub.api.HubJson;
import io.upm.hub.api.RequestFields;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.engines.set.SetStatusReader;
import io.upm.hub.engines.standby.SwitchoverPair;
import io.upm.hub.fleet.ClusterRoutes;
import io.upm.hub.fleet.ClusterWrite;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.fleet.ResourcePath;
import io.upm.hub.fleet.ShellCommand;
import io.upm.hub.fleet.UserCluster;
import io.upm.operations.Snapshot;
import io.upm.operations.operation.ActionCall;
import io.upm.operations.operation.MoveMark;
import io.upm.operations.operation.Patches;
import io.upm.operations.planner.BackupPlanner;
import io.upm.spi.action.BackupProfile;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The phases of a move on its source. Each checks that the previous ones have taken effect, so no
 * order of requests loses a write. A move through a standby has only {@code back-up} and {@code
 * retire}. {@link MoveSource} says why the others are safe.
 */
public record MoveSourceRoutes(RequestedSet.Finder sets, SetStatusReader statuses) {
  private static final String MOVE = ClusterRoutes.UNIT_SET + "/move";
  private static final List<String> PHASES =
      List.of(
          "back-up",
          "begin",
          "stop-replicas",
          "stop-primary",
          "finish-archive",
          "hibernate",
          "retire");
  private static final int FINISH_RETRIES = 2;

  private record Check(
      @Nullable JsonNode safeguards,
      String targetCluster,
      String targetProject,
      String targetStore,
      int units,
      String method,
      boolean needsBackup,
      List<String> warnings) {}

  private record Progress(
      @Nullable String target, @Nullable String finalPosition, List<String> unstoppedUnits) {}

  public void addTo(ClusterRoutes routes) {
    routes.get(MOVE + "-check", this::check);
    routes.get(MOVE, this::progress);
    routes.post(MOVE, this::planPhase);
  }

  /** Reads the set from the same snapshot as its units. */
  static MoveSource readSource(
      RequestedSet.Finder sets,
      SetStatusReader statuses,
      UserCluster cluster,
      String project,
      String name) {
    Snapshot snapshot = statuses.snapshot(cluster, project, name);
    return new MoveSource(
        new RequestedSet(
            cluster,
            snapshot.set().orElseThrow(() -> ApiProblem.notFound("UnitSet", name)),
            sets.engines()),
        snapshot);
  }

  private MoveSource source(ApiCall call) {
    return readSource(
        sets, statuses, sets.fleet().of(call), call.path("project"), call.path("name"));
  }

  private UserCluster targetCluster(MoveSource source, RequestFields fields) {
    return new UserCluster(
        sets.fleet().require(fields.requiredText("targetCluster")),
        source.set().cluster().caller());
  }

  private static String targetProject(MoveSource source, RequestFields fields) {
    return fields.text("targetProject").orElse(source.set().project()).toLowerCase(Locale.ROOT);
  }

  private MoveTarget target(MoveSource source, RequestFields fields) {
    return MoveTarget.of(
        source.set(),
        source.snapshot(),
        targetCluster(source, fields),
        targetProject(source, fields),
        fields);
  }

  /** Checks all that can be checked while the source serves. */
  private MoveTarget checkedTarget(MoveSource source, MoveMethod method, RequestFields fields) {
    source.requireSupport(method);
    MoveTarget target = target(source, fields);
    source.requireMovable();
    target.requireFit(method);
    return target;
  }

  /**
   * Prefers a standby. If neither method is possible, it picks the one whose refusal has a remedy.
   */
  private MoveMethod chooseMethod(MoveSource source, RequestFields fields) {
    Optional<String> obstacle;
    if (source.canMoveByRestore()) {
      source.requireSupport(MoveMethod.RESTORE);
      obstacle = source.seeding().obstacle().or(() -> target(source, fields).standbyObstacle());
    } else {
      obstacle =
          StandbySeeding.pluginObstacle(source.set().requireEngine(), source.set().cluster());
    }
    return obstacle.isEmpty() ? MoveMethod.STANDBY : MoveMethod.RESTORE;
  }

  private ApiReply check(ApiCall call) {
    MoveSource source = source(call);
    RequestFields fields = RequestFields.of(HubJson.MAPPER.valueToTree(call.queryParameters()), "");
    MoveMethod method =
        fields.text("method").filter("auto"::equalsIgnoreCase).isPresent()
            ? chooseMethod(source, fields)
            : MoveMethod.of(fields);
    MoveTarget target = checkedTarget(source, method, fields);
    return ApiReply.ok(
        new Check(
            target.objects().safeguards().orElse(null),
            target.cluster().name(),
            target.objects().project(),
            target.objects().store(),
            source.set().spec().units(),
            method.text(),
            method == MoveMethod.RESTORE || !target.hasSeed(source.seeding()),
            source.warnings(target.place(), method)));
  }

  private ApiReply progress(ApiCall call) {
    MoveSource source = source(call);
    Optional<String> target = MoveMark.of(source.set().set()).map(MoveMark::target);
    return ApiReply.ok(
        new Progress(
            target.orElse(null),
            target.flatMap(source::finalPosition).orElse(null),
            source.unstoppedUnits()));
  }

  private PlannedChange planPhase(ApiCall call) {
    RequestFields fields =
        call.fields(
            "phase",
            "method",
            "targetCluster",
            "targetProject",
            "targetStore",
            "storageClass",
            "backup");
    String phase = fields.choice("phase", PHASES).orElseThrow(() -> fields.missing("phase"));
    MoveSource source = source(call);
    PlannedChange change = source.set().change("move." + phase).takingTime();
    if (phase.equals("back-up")) {
      return backUp(source, MoveMethod.of(fields), change);
    }
    if (phase.equals("begin")) {
      return begin(source, checkedTarget(source, MoveMethod.RESTORE, fields), change);
    }
    if (phase.equals("retire")) {
      return retire(
          source.set(),
          sets.of(
              targetCluster(source, fields), targetProject(source, fields), source.set().name()),
          change);
    }
    String target = MoveTarget.place(targetCluster(source, fields), targetProject(source, fields));
    source.requireMark(target);
    var _ = source.backupLocation(fields.requiredText("backup"));
    return switch (phase) {
      case "stop-replicas" -> stopReplicas(source, change);
      case "stop-primary" -> stopPrimary(source, change);
      case "finish-archive" -> finishArchive(source, change);
      default -> hibernate(source, target, change);
    };
  }

  /** The primary takes it, because a replica's backup may end after the primary's last record. */
  private static PlannedChange backUp(MoveSource source, MoveMethod method, PlannedChange change) {
    source.requireSupport(method);
    RequestedSet set = source.set();
    SetBackupSpec policy = Objects.requireNonNull(set.spec().backup());
    String action =
        source
            .seeding()
            .backupAction()
            .orElseThrow(() -> ApiProblem.conflict("This mode has no default backup action."));
    ObjectNode manifest =
        ResourcePath.of(Backup.class)
            .manifest(set.project(), BackupPlanner.defaultName(set.name(), Instant.now()));
    manifest
        .putObject("spec")
        .put("unit", source.primary().getMetadata().getName())
        .put("type", set.spec().type())
        .put("action", action)
        .put("store", policy.store());
    // It expires with the scheduled backups, unless those are of another kind.
    if (policy.action() == null || policy.action().equals(action)) {
      manifest
          .withObject("/metadata/labels")
          .put(Names.LABEL_BACKUP_SCHEDULE, Names.backupSchedule(set.name()));
    }
    return change
        .write(ClusterWrite.create(Backup.class, manifest))
        .varies("spec.unit")
        .describe(
            "Back up %s to %s, while it serves.".formatted(set.name(), policy.store()),
            ShellCommand.applyManifest());
  }

  /**
   * Ends a move through a standby. Until the target has taken over, it needs the source's agents.
   */
  private static PlannedChange retire(RequestedSet set, RequestedSet target, PlannedChange change) {
    SwitchoverPair.Progress progress = SwitchoverPair.of(set, target).progress();
    if (!progress.promoted()) {
      throw ApiProblem.conflict(
          "%s keeps running, because %s has not taken over. %s"
              .formatted(set.name(), target.qualifiedName(), progress.message()));
    }
    String place = MoveTarget.place(target.cluster(), target.project());
    ObjectNode patch = MoveMark.beginning(place).setAll(Patches.hibernation(true));
    return change
        .write(set.patch(patch))
        .describe(
            "Hibernate %s, which has moved to %s.".formatted(set.name(), place),
            ShellCommand.patch("unitset", set.name(), patch).in(set.project()));
  }

  private static PlannedChange begin(MoveSource source, MoveTarget target, PlannedChange change) {
    RequestedSet set = source.set();
    ObjectNode patch = MoveMark.beginning(target.place());
    source.warnings(target.place(), MoveMethod.RESTORE).forEach(change::warn);
    source
        .seeding()
        .obstacle()
        .or(target::standbyObstacle)
        .ifPresent(obstacle ->
            change.warn("A move through a standby would have a shorter downtime. " + obstacle));
    return change
        .write(set.patch(patch))
        .confirmWith(set.name())
        .describe(
            "Move %s to %s.".formatted(set.name(), target.place()),
            ShellCommand.patch("unitset", set.name(), patch).in(set.project()));
  }

  /** The replicas stop first, so that none takes over without the primary's last commits. */
  private static PlannedChange stopReplicas(MoveSource source, PlannedChange change) {
    Unit primary = source.primary();
    return stop(
        source.units().replicasFirst().stream().filter(unit -> !unit.equals(primary)).toList(),
        source.set(),
        change);
  }

  private static PlannedChange stopPrimary(MoveSource source, PlannedChange change) {
    if (source.unstoppedUnits().size() > 1) {
      throw ApiProblem.conflict(
          "The primary stops last, but these units still run: %s."
              .formatted(String.join(", ", source.unstoppedUnits())));
    }
    return stop(source.units().replicasFirst(), source.set(), change);
  }

  private static PlannedChange stop(List<Unit> units, RequestedSet set, PlannedChange change) {
    List<String> names = units.stream().map(unit -> unit.getMetadata().getName()).toList();
    names.forEach(name ->
        change.write(ClusterWrite.merge(Unit.class, set.project(), name, Patches.startup(false))));
    return change.describe(
        "Stop %s.".formatted(names.isEmpty() ? "no unit" : String.join(", ", names)),
        ShellCommand.upm("stop", set.name()).in(set.project()));
  }

  private static PlannedChange finishArchive(MoveSource source, PlannedChange change) {
    source.requireStopped();
    Unit primary = source.primary();
    GrpcCall call =
        ActionCall.of(
            primary,
            new ActionCall.Request(
                BackupProfile.FINISH_ACTION,
                HubJson.object(),
                Optional.empty(),
                /* stopEngine= */ false));
    ObjectNode manifest = UserCluster.toJson(call);
    manifest
        .withObject("/metadata/annotations")
        .put(MoveSource.ANNOTATION_STOPPED_UNITS, source.unitGenerations());
    manifest.withObjectProperty("spec").put("retries", FINISH_RETRIES);
    return change
        .write(ClusterWrite.create(GrpcCall.class, manifest))
        .describe(
            "Archive the last logs of %s.".formatted(primary.getMetadata().getName()),
            ShellCommand.applyManifest());
  }

  private static PlannedChange hibernate(MoveSource source, String target, PlannedChange change) {
    RequestedSet set = source.set();
    String position =
        source
            .finalPosition(target)
            .or(() -> {
              source.requireStopped();
              return source.provenPosition();
            })
            .orElseThrow(() ->
                ApiProblem.conflict(
                    "The archive of %s may lack commits, because it was not finished after the units last changed."
                        .formatted(set.name())));
    ObjectNode patch = MoveMark.completion(set.set(), target, position);
    return change
        .write(set.patch(patch))
        .describe(
            "Hibernate %s, whose logs end at %s.".formatted(set.name(), position),
            ShellCommand.patch("unitset", set.name(), patch).in(set.project()));
  }
}
