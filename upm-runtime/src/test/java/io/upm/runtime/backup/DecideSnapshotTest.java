package io.upm.runtime.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.Backup;
import io.upm.api.BackupStatus;
import io.upm.api.BackupStatus.Phase;
import io.upm.records.catalog.CatalogKeys;
import io.upm.runtime.snapshot.SampleSnapshots;
import io.upm.runtime.snapshot.VolumeSnapshot;
import io.upm.runtime.steps.Write;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DecideSnapshotTest {
  private static final Instant START = SampleSnapshots.CREATED;
  private static final VolumeSnapshot.Status UPLOADING =
      new VolumeSnapshot.Status(false, START.toString(), null, "content", null);

  private final Backup backup =
      Serialization.unmarshal(
          """
          {"metadata": {"name": "noon", "namespace": "shop", "uid": "backup-uid", "generation": 1, "creationTimestamp": "%s"},
           "spec": {"unitSet": "orders", "type": "acme", "action": "volume-snapshot"}}
          """
              .formatted(START),
          Backup.class);
  private final BackupStatus ofCall =
      Serialization.unmarshal(
          "{\"phase\": \"Succeeded\", \"completionTime\": \"%s\", \"values\": {\"lsn\": \"0/1\"}}"
              .formatted(START),
          BackupStatus.class);
  private final VolumeSnapshot snapshot =
      (VolumeSnapshot) decide(Optional.empty(), 0).write().orElseThrow().object();

  @Test
  void slowSnapshotIsRestorableFromWhenItWasCut() {
    backup.setStatus(decide(Optional.of(UPLOADING), 2).status());
    assertThat(backup.getStatus().phase()).isEqualTo(Phase.RUNNING);
    assertThat(backup.getStatus().location()).isNull();

    BackupStatus done =
        decide(
                Optional.of(
                    new VolumeSnapshot.Status(true, START.toString(), null, "content", null)),
                900)
            .status();

    assertThat(done.phase()).isEqualTo(Phase.SUCCEEDED);
    assertThat(done.values())
        .containsEntry(CatalogKeys.FROM, START.plusSeconds(2).toString())
        .containsEntry("lsn", "0/1");
  }

  @Test
  void onlyALastingErrorFailsItAndDeletesTheSnapshot() {
    var failing =
        Optional.of(
            new VolumeSnapshot.Status(
                false,
                null,
                null,
                null,
                new VolumeSnapshot.Failure("failed: rpc error: code = Internal desc = no quota")));

    assertThat(decide(failing, 5).status().phase()).isEqualTo(Phase.RUNNING);
    assertThat(decide(failing, 60).status().message())
        .isEqualTo("VolumeSnapshot noon has failed: no quota");
    assertThat(decide(failing, 60).write().orElseThrow().verb()).isEqualTo(Write.Verb.DELETE);
  }

  @Test
  void isNotTakenAgainAfterItsDeletionOrLongAfterTheCheckpoint() {
    assertThat(decide(Optional.empty(), 600).status().phase()).isEqualTo(Phase.FAILED);

    backup.setStatus(decide(Optional.of(UPLOADING), 2).status());

    assertThat(decide(Optional.empty(), 3).status().message()).contains("was deleted");
    assertThat(decide(Optional.empty(), 3).write()).isEmpty();
  }

  @Test
  void leavesAnotherSnapshotOfItsNameAlone() {
    snapshot.getMetadata().setOwnerReferences(List.of());

    assertThat(decide(Optional.of(UPLOADING), 2).status().phase()).isEqualTo(Phase.FAILED);
    assertThat(decide(Optional.of(UPLOADING), 2).write()).isEmpty();
  }

  private DecideSnapshot.Outcome decide(Optional<VolumeSnapshot.Status> reported, int seconds) {
    return new DecideSnapshot(
            backup,
            ofCall,
            reported.map(status -> SampleSnapshots.reported(snapshot, status)),
            Optional.of(SampleSnapshots.volume("standard", "1Gi")),
            START.plusSeconds(seconds))
        .decide();
  }
}
