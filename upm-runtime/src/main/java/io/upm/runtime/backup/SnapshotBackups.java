package io.upm.runtime.backup;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.Backup;
import io.upm.api.BackupStatus;
import io.upm.operations.NamespaceReader;
import io.upm.runtime.engine.EngineRegistry;
import io.upm.runtime.kube.Applier;
import io.upm.runtime.snapshot.SnapshotState;
import io.upm.runtime.snapshot.SnapshotSupport;
import io.upm.runtime.steps.PollInterval;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/** Observes the VolumeSnapshot of a Backup, and carries out what {@link DecideSnapshot} decides. */
record SnapshotBackups(KubernetesClient client, Applier applier, EngineRegistry engines) {
  /**
   * Returns the status of a snapshot.
   *
   * @param ofCall the status that it would have as any other backup
   */
  BackupStatus advance(Backup backup, BackupStatus ofCall, Instant now) {
    if (ofCall.phase() != BackupStatus.Phase.SUCCEEDED) {
      return ofCall;
    }
    var cluster = new NamespaceReader(client, backup.getMetadata().getNamespace());
    Optional<SnapshotState> snapshot = SnapshotState.find(cluster, backup.getMetadata().getName());
    if (backup.getStatus() != null && backup.getStatus().finished()) {
      return snapshot.isPresent()
          ? ofCall
          : new DecideSnapshot(backup, ofCall, snapshot, Optional.empty(), now).lost();
    }
    var decide =
        new DecideSnapshot(
            backup,
            ofCall,
            snapshot,
            snapshot.isPresent() ? Optional.empty() : Optional.of(support(cluster, backup, ofCall)),
            now);
    DecideSnapshot.Outcome outcome = decide.decide();
    return outcome
        .write()
        .flatMap(write -> write.send(client, applier))
        .map(decide::fail)
        .orElse(outcome)
        .status();
  }

  /** Returns when to check a snapshot with this status again. */
  static Optional<Duration> recheck(Backup backup, BackupStatus status, Instant now) {
    if (status.finished()) {
      return Optional.of(DecideSnapshot.CHECK_INTERVAL)
          .filter(_ -> status.phase() == BackupStatus.Phase.SUCCEEDED);
    }
    return Optional.of(
        PollInterval.after(Instant.parse(backup.getMetadata().getCreationTimestamp()), now));
  }

  private SnapshotSupport support(NamespaceReader cluster, Backup backup, BackupStatus status) {
    return engines
        .find(backup.getSpec().type())
        .map(engine ->
            SnapshotSupport.read(
                cluster,
                engine,
                Objects.requireNonNull(status.unit()),
                backup.getSpec().snapshotClass()))
        .orElse(new SnapshotSupport.Missing("its plugin is not installed"));
  }
}
