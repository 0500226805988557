package io.upm.runtime.recovery;

import io.upm.api.Backup;
import io.upm.api.BackupSchedule;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallSpec;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.Recovery;
import io.upm.api.RecoveryStatus;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetStatus;
import io.upm.api.UnitStatus;
import io.upm.operations.NamespaceReader;
import io.upm.operations.backup.Retention;
import io.upm.records.recovery.RecoveryCodec;
import io.upm.runtime.backup.TemporarySet;
import io.upm.runtime.steps.StepCalls;
import io.upm.spi.action.RecoveryActions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * All that the next step of a Recovery depends on.
 *
 * @param set the set that gets the data, unless it is being deleted
 * @param units that set's Units
 * @param calls the Recovery's own calls
 * @param logSchedule the set's schedule of log backups, if its agents don't archive the logs
 * @param logBackup the log backup that the Recovery has requested
 * @param others the set's other unfinished Recoveries
 */
record RecoveryObservation(
    Recovery recovery,
    Optional<UnitSet> set,
    List<Unit> units,
    List<GrpcCall> calls,
    TemporarySet temporary,
    Optional<BackupSchedule> logSchedule,
    Optional<Backup> logBackup,
    List<Recovery> others,
    Instant now) {

  /** Recoveries are rare, so this reads from the API server, and only what the phase needs. */
  static RecoveryObservation read(NamespaceReader cluster, Recovery recovery, Instant now) {
    String set = recovery.getSpec().unitSet();
    var objects = new RecoveryObjects(recovery);
    RecoveryStatus status = statusOf(recovery, now);
    boolean archives =
        status.phase() == RecoveryStatus.Phase.ARCHIVING
            || status.phase() == RecoveryStatus.Phase.REPLAYING;
    boolean mayQueue =
        !recovery.getSpec().holdsLoad()
            && (status.phase() == RecoveryStatus.Phase.PENDING
                || status.phase() == RecoveryStatus.Phase.INSPECTING);
    return new RecoveryObservation(
        recovery,
        cluster.find(UnitSet.class, set).filter(one -> !one.isMarkedForDeletion()),
        status.phase() == RecoveryStatus.Phase.RESTORING
                || status.phase() == RecoveryStatus.Phase.INSPECTING
            ? List.of()
            : cluster.list(Unit.class, Map.of(Names.LABEL_SET, set)),
        cluster.list(GrpcCall.class, objects.labels()).stream()
            .filter(call -> Owners.controls(recovery, call))
            .toList(),
        status.temporarySet() == null
            ? TemporarySet.NONE
            : TemporarySet.read(cluster, objects.setName()),
        archives
            ? cluster
                .find(BackupSchedule.class, Names.logSchedule(set))
                .filter(one -> !Retention.isSuperseded(one))
            : Optional.empty(),
        archives ? cluster.find(Backup.class, objects.logBackupName()) : Optional.empty(),
        mayQueue
            ? cluster.list(Recovery.class, Map.of()).stream()
                .filter(other -> other.getSpec().unitSet().equals(set) && !other.ended())
                .filter(
                    other -> !other.getMetadata().getUid().equals(recovery.getMetadata().getUid()))
                .toList()
            : List.of(),
        now);
  }

  static RecoveryStatus statusOf(Recovery recovery, Instant now) {
    return Objects.requireNonNullElseGet(recovery.getStatus(), () -> RecoveryStatus.pending(now));
  }

  StepCalls stepCalls() {
    var objects = new RecoveryObjects(recovery);
    return new StepCalls(
        objects.setName(), objects::metadata, calls, recovery.getSpec().unitSet(), now);
  }

  List<String> readyUnits() {
    return units.stream()
        .filter(
            unit -> unit.getStatus() != null && unit.getStatus().phase() == UnitStatus.Phase.READY)
        .map(unit -> unit.getMetadata().getName())
        .toList();
  }

  /** Returns the units that read the archive themselves; none if a temporary set does that. */
  List<String> directUnits() {
    return calls.stream()
        .filter(
            call -> call.getStatus() != null && RecoveryCodec.isDirect(call.getStatus().values()))
        .map(call -> call.getSpec().targetUnit())
        .distinct()
        .sorted()
        .toList();
  }

  List<String> readyUnitsWithDownloads() {
    return calls.stream()
        .map(GrpcCall::getSpec)
        .filter(call -> call.action().equals(RecoveryActions.DOWNLOAD))
        .map(GrpcCallSpec::targetUnit)
        .filter(readyUnits()::contains)
        .distinct()
        .toList();
  }

  /** Returns the primary, whether or not it is ready. */
  Optional<String> primary() {
    return units.size() == 1
        ? Optional.of(units.getFirst().getMetadata().getName())
        : set.map(UnitSet::getStatus).map(UnitSetStatus::primary).filter(unit -> !unit.isEmpty());
  }

  Optional<String> readyPrimary() {
    return primary().filter(readyUnits()::contains);
  }
}
