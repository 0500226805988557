package io.upm.hub.engines.move;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.upm.api.Backup;
import io.upm.api.EngineSpec;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.SetBackupSpec;
import io.upm.api.Unit;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.fleet.UserCluster;
import io.upm.operations.Snapshot;
import io.upm.operations.catalog.CatalogCodec;
import io.upm.operations.catalog.StoredBackup;
import io.upm.operations.operation.MoveMark;
import io.upm.operations.operation.SetEdit;
import io.upm.operations.operation.SetRollout;
import io.upm.operations.operation.StandbySwitchover;
import io.upm.operations.operation.StartStopProgress;
import io.upm.operations.operation.Target;
import io.upm.operations.plan.GitOpsTools;
import io.upm.spi.action.BackupProfile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The UnitSet that moves: whether it can, and how far it has come.
 *
 * <p>A move by restore stops all units, which lasts because it is in their specs. The primary's
 * plugin then proves that the log archive has every commit, and names its end. That proof holds
 * only for the generations of the Units at that time, because starting a unit changes its
 * generation. From hibernation on, the {@link MoveMark} has the position.
 */
record MoveSource(RequestedSet set, Snapshot snapshot) {
  /** On the call that finishes the archive: the Units that were stopped, and their generations. */
  static final String ANNOTATION_STOPPED_UNITS = "upm.io/stopped-units";

  /** Checks what doesn't change during a move: the engine, and how the set is backed up. */
  void requireSupport(MoveMethod method) {
    SetEdit.databaseOf(set.set())
        .ifPresent(database -> {
          throw ApiProblem.conflict(
              "%s is a proxy. Move its database, %s, and the proxy comes along."
                  .formatted(set.name(), database));
        });
    if (method == MoveMethod.RESTORE && !canMoveByRestore()) {
      EngineSpec engine = set.requireEngine();
      throw ApiProblem.conflict(
          "%s can't be moved, because version %s of the %s plugin can't prove that a backup has every commit. Stop its clients, take a backup, and restore that in the other cluster."
              .formatted(set.name(), engine.plugin().version(), engine.displayName()));
    }
    if (Optional.ofNullable(set.spec().backup()).filter(SetBackupSpec::archivesLogs).isEmpty()) {
      throw ApiProblem.conflict(
          "%s doesn't archive its logs, and a move needs them. Schedule its backups first, with archiveLogs. That restarts its units."
              .formatted(set.name()));
    }
    if (method == MoveMethod.STANDBY) {
      seeding()
          .obstacle()
          .ifPresent(obstacle -> {
            throw ApiProblem.conflict(
                "%s can't be moved through a standby. %s".formatted(set.name(), obstacle));
          });
    }
  }

  StandbySeeding seeding() {
    return new StandbySeeding(set, snapshot);
  }

  boolean canMoveByRestore() {
    return finishAction().isPresent();
  }

  private Optional<EngineSpec.Action> finishAction() {
    return set.requireEngine().actions().stream()
        .filter(action -> action.name().equals(BackupProfile.FINISH_ACTION))
        .findFirst();
  }

  /**
   * Checks that nothing else controls the set. Its readiness is awaited instead, because one missed
   * probe must not fail a run.
   */
  void requireMovable() {
    var obstacles = new ArrayList<String>();
    if (set.standbyRole().isOrBecomesDetached() && set.standbyRole().field().isPresent()) {
      obstacles.add(
          "%s is a detached standby. To move it as an independent database, remove its spec.standbyOf once it accepts writes."
              .formatted(set.name()));
    } else if (set.isStandby() || set.desiredSource().isPresent()) {
      obstacles.add(
          "%s is a standby, or is becoming one, and only a primary moves. Use the workflow switch-over-to-standby to change its role."
              .formatted(set.name()));
    }
    SetRollout rollout = SetRollout.of(snapshot);
    if (rollout.failed() || rollout.held()) {
      obstacles.add(
          "A move starts only when all units run and match the spec. " + rollout.message());
    }
    if (set.spec().topology() == null
        && (set.spec().units() > 1 || !snapshot.topologies().isEmpty())) {
      obstacles.add(
          "%s has no spec.topology, so the target could not replicate as it does. Set a mode first."
              .formatted(set.name()));
    }
    if (set.isImporting()) {
      obstacles.add(
          "%1$s is importing a database. Finish that first: upm import %1$s --cutover -n %2$s"
              .formatted(set.name(), set.project()));
    }
    Stream.<HasMetadata>concat(Stream.of(set.set()), snapshot.units().stream())
        .filter(one ->
            "true".equals(one.getMetadata().getAnnotations().get(Names.ANNOTATION_MAINTENANCE)))
        .findFirst()
        .ifPresent(one ->
            obstacles.add(
                "%s is in maintenance mode. Remove its annotation %s."
                    .formatted(one.getMetadata().getName(), Names.ANNOTATION_MAINTENANCE)));
    if (!obstacles.isEmpty()) {
      throw ApiProblem.conflict(String.join(" ", obstacles));
    }
    GitOpsTools.managing(UserCluster.toJson(set.set()))
        .ifPresent(tool -> {
          throw new ApiProblem(
              ApiProblem.Reason.MANAGED_EXTERNALLY,
              "%s manages %s, and could start it again after the move. Release it from there first."
                  .formatted(tool, set.name()));
        });
  }

  /** Returns what the requester and the approvers should know. */
  List<String> warnings(String target, MoveMethod method) {
    var warnings = new ArrayList<String>();
    warnings.add(
        "All clients are disconnected %s. They must then connect there, with the same passwords and the new CA certificate."
            .formatted(
                method == MoveMethod.STANDBY
                    ? "at the switchover to " + target
                    : "until the restore in %s has finished".formatted(target)));
    StandbySwitchover.conditionOf(set.set())
        .ifPresent(_ ->
            warnings.add(
                "If %s has other standbys, they stop following until their spec.standbyOf names the target."
                    .formatted(set.name())));
    if (method == MoveMethod.STANDBY) {
      warnings.add(
          "Only what the engine's logs contain moves. While there are rows in unlogged tables or logical replication slots, the source stays the primary, unless its annotation upm.io/omit names unlogged-rows or logical-slots.");
    }
    finishAction()
        .filter(_ -> method == MoveMethod.RESTORE)
        .ifPresent(action -> warnings.add(action.name() + ": " + action.description()));
    snapshot.related().schedules().stream()
        .filter(schedule -> !Owners.controls(set.set(), schedule))
        .forEach(schedule ->
            warnings.add(
                "BackupSchedule %s is not copied.".formatted(schedule.getMetadata().getName())));
    return warnings;
  }

  Target units() {
    return Target.of(snapshot, set.project(), set.name(), /* whole= */ true);
  }

  Unit primary() {
    Target units = units();
    return snapshot.units().stream()
        .filter(unit -> units.isPrimary(unit) || snapshot.units().size() == 1)
        .findFirst()
        .orElseThrow(() -> ApiProblem.conflict("%s has no primary.".formatted(set.name())));
  }

  /** Returns the units whose agents have not confirmed that their engine is stopped. */
  List<String> unstoppedUnits() {
    return snapshot.units().stream()
        .filter(unit ->
            unit.getSpec().running()
                || !StartStopProgress.hasReachedState(unit, /* running= */ false))
        .map(unit -> unit.getMetadata().getName())
        .sorted()
        .toList();
  }

  void requireStopped() {
    if (!unstoppedUnits().isEmpty() || snapshot.units().size() != set.spec().units()) {
      throw ApiProblem.conflict(
          "%s may still accept writes, because not all of its units are stopped."
              .formatted(set.name()));
    }
  }

  /** Returns the value for {@link #ANNOTATION_STOPPED_UNITS}. */
  String unitGenerations() {
    return snapshot.units().stream()
        .map(unit -> unit.getMetadata().getUid() + ":" + unit.getMetadata().getGeneration())
        .sorted()
        .collect(Collectors.joining(","));
  }

  /** Returns the end of the log archive, if it was proven since the units were last started. */
  Optional<String> provenPosition() {
    String primary = primary().getMetadata().getName();
    return snapshot.related().calls().stream()
        .filter(call ->
            call.getSpec().action().equals(BackupProfile.FINISH_ACTION)
                && call.getSpec().targetUnit().equals(primary)
                && unitGenerations()
                    .equals(call.getMetadata().getAnnotations().get(ANNOTATION_STOPPED_UNITS)))
        .map(GrpcCall::getStatus)
        .filter(status -> status != null && status.phase() == GrpcCallStatus.Phase.SUCCEEDED)
        .flatMap(status -> Stream.ofNullable(status.values().get(BackupProfile.FINAL_POSITION)))
        .findFirst();
  }

  /** Returns the end of the log archive, if the set has stayed hibernated for this target since. */
  Optional<String> finalPosition(String target) {
    return MoveMark.of(set.set())
        .filter(mark -> mark.target().equals(target))
        .filter(_ -> snapshot.units().stream().noneMatch(unit -> unit.getSpec().running()))
        .flatMap(MoveMark::finalPosition);
  }

  void requireMark(String target) {
    if (MoveMark.of(set.set()).filter(mark -> mark.target().equals(target)).isEmpty()) {
      throw ApiProblem.conflict(
          "%s is not being moved to %s. Starting it, or another move, ends a move. Request a new one."
              .formatted(set.name(), target));
    }
  }

  /** Returns the URL of a finished full backup of the set. */
  String backupLocation(String name) {
    Backup backup = set.cluster().require(Backup.class, set.project(), name);
    return CatalogCodec.fromObject(backup)
        .filter(stored -> stored.startsSet() && CatalogCodec.setOf(backup).equals(set.name()))
        .map(StoredBackup::location)
        .orElseThrow(() ->
            ApiProblem.invalid(
                "backup", "%s is not a finished full backup of %s.".formatted(name, set.name())));
  }
}
