package io.upm.runtime.backup;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.upm.api.Backup;
import io.upm.api.BackupStatus;
import io.upm.api.BackupStatus.Phase;
import io.upm.api.Conditions;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.operations.catalog.CatalogCodec;
import io.upm.runtime.snapshot.SnapshotState;
import io.upm.runtime.snapshot.SnapshotSupport;
import io.upm.runtime.steps.Write;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Decides about a Backup that is a snapshot, once its call has prepared the volume. Has no side
 * effects. The VolumeSnapshot has the Backup's name, and is deleted with it.
 *
 * @param status what the call has reported
 * @param support is read only while there is no VolumeSnapshot
 */
record DecideSnapshot(
    Backup backup,
    BackupStatus status,
    Optional<SnapshotState> snapshot,
    Optional<SnapshotSupport> support,
    Instant now) {
  /** Deleting a VolumeSnapshot triggers no event here. */
  static final Duration CHECK_INTERVAL = Duration.ofMinutes(10);

  /** The unit may have been rebuilt since an older call. */
  private static final Duration PREPARATION_LIFETIME = Duration.ofMinutes(5);

  private static final Duration DEFAULT_DEADLINE = Duration.ofDays(1);

  /** The status, and the write that goes before it. */
  record Outcome(BackupStatus status, Optional<Write> write) {}

  Outcome decide() {
    return snapshot.map(this::follow).orElseGet(this::begin);
  }

  private Outcome begin() {
    if (recordedCut().isPresent()) {
      return fail("VolumeSnapshot %s was deleted before it was complete.".formatted(name()));
    }
    if (now.isAfter(
        Instant.parse(Objects.requireNonNull(status.completionTime()))
            .plus(PREPARATION_LIFETIME))) {
      return fail("No VolumeSnapshot was taken within five minutes after the unit's checkpoint.");
    }
    return switch (support.orElseThrow()) {
      case SnapshotSupport.Missing(String reason) ->
          fail("No snapshot can be taken, because %s.".formatted(reason));
      case SnapshotSupport.Available volume -> {
        ObjectMeta metadata =
            new ObjectMetaBuilder()
                .withName(name())
                .withNamespace(backup.getMetadata().getNamespace())
                .addToLabels(Names.LABEL_BACKUP, name())
                .withOwnerReferences(Owners.controller(backup))
                .build();
        yield new Outcome(
            report(Phase.RUNNING, "creating VolumeSnapshot " + name(), Map.of()),
            Optional.of(new Write(Write.Verb.CREATE, volume.snapshot(metadata))));
      }
    };
  }

  private Outcome follow(SnapshotState state) {
    if (!Owners.controls(backup, state.snapshot())) {
      return new Outcome(
          report(
              Phase.FAILED,
              "Another VolumeSnapshot has the name %s. Choose another name.".formatted(name()),
              Map.of()),
          Optional.empty());
    }
    // The storage's clock may differ, so the first observation counts as the time of the cut.
    Map<String, String> cut =
        state.isCut() ? CatalogCodec.snapshotCutAt(recordedCut().orElse(now.toString())) : Map.of();
    if (state.isReady()) {
      return new Outcome(
          report(Phase.SUCCEEDED, "VolumeSnapshot %s is ready".formatted(name()), cut),
          Optional.empty());
    }
    Duration deadline = backup.getSpec().deadline().orElse(DEFAULT_DEADLINE);
    return state
        .failure(now)
        .or(() ->
            Optional.of(
                    "VolumeSnapshot %s was not ready within %d s."
                        .formatted(name(), deadline.toSeconds()))
                .filter(_ ->
                    now.isAfter(
                        Instant.parse(backup.getMetadata().getCreationTimestamp()).plus(deadline))))
        .map(this::fail)
        .orElseGet(
            () -> new Outcome(report(Phase.RUNNING, state.progress(), cut), Optional.empty()));
  }

  /** Returns the status of a finished Backup whose VolumeSnapshot is gone. */
  BackupStatus lost() {
    return report(
        Phase.FAILED,
        "VolumeSnapshot %s was deleted, so this backup can't be restored.".formatted(name()),
        Map.of());
  }

  Outcome fail(String message) {
    return new Outcome(
        report(Phase.FAILED, message, Map.of()),
        snapshot.map(state -> new Write(Write.Verb.DELETE, state.snapshot())));
  }

  private Optional<String> recordedCut() {
    return Optional.ofNullable(backup.getStatus()).flatMap(CatalogCodec::snapshotCut);
  }

  private BackupStatus report(Phase phase, String message, Map<String, String> added) {
    var values = new TreeMap<>(status.values());
    values.putAll(added);
    return new BackupStatus(
        status.observedGeneration(),
        phase,
        message,
        status.unit(),
        status.call(),
        status.plugin(),
        status.engineVersion(),
        status.startTime(),
        phase.isOver() ? Conditions.time(now) : null,
        status.volumesCreationTime(),
        phase == Phase.SUCCEEDED
            ? "snapshot://%s/%s".formatted(backup.getMetadata().getNamespace(), name())
            : null,
        /* bytes= */ null,
        /* storedBytes= */ null,
        values,
        /* progress= */ null,
        /* waitingFor= */ null,
        status.trial(),
        BackupReport.conditions(backup, phase, message, now));
  }

  private String name() {
    return backup.getMetadata().getName();
  }
}
