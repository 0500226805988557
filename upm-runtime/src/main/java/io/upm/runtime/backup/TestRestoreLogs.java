package io.upm.runtime.backup;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.Backup;
import io.upm.api.BackupSpec;
import io.upm.api.BackupStatus;
import io.upm.api.BackupStoreSpec;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.UnitSet;
import io.upm.operations.backup.LogFlush;
import io.upm.operations.backup.RestoreChoice;
import io.upm.operations.catalog.CatalogCodec;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.kube.Applier;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Finds how far a test restore replays the archived logs, in the way that {@code upm restore} does.
 */
record TestRestoreLogs(KubernetesClient client, Applier applier) {
  private static final int DEADLINE_SECONDS = 300;

  /**
   * Returns the restore's parameter {@code until}, which is blank without logs, or empty while the
   * newest logs are being archived. It is also blank if that fails, which shows in the recovery
   * window and doesn't discredit the full backup.
   */
  Optional<String> findTarget(Backup backup, UnitSet set, Engine engine) {
    // The logs of a set that an online upgrade has fenced don't lead to the present.
    if (set.isUpgradeCopy()
        || set.getMetadata().getAnnotations().containsKey(Names.ANNOTATION_WRITES_MOVED_TO)) {
      return Optional.of("");
    }
    BackupSpec spec = backup.getSpec();
    Optional<SetBackupPlan> plan =
        SetBackupPlan.of(set.effectiveSpec(), engine)
            .filter(one ->
                one.backup().store().equals(spec.store())
                    && (spec.parameters() == null
                        || !spec.parameters().has(BackupStoreSpec.DESTINATION)))
            .filter(_ ->
                engine.restorers().values().stream()
                    .anyMatch(parameters -> parameters.contains("until")));
    if (plan.filter(
            one ->
                !one.archiveVariables().isEmpty()
                    || CatalogCodec.isContinuedByArchive(backup.getStatus().values()))
        .isPresent()) {
      GrpcCall flush = LogFlush.flushCall(set);
      flush.getMetadata().setName(TestRestoreObjects.setName(backup) + "-flush");
      // Without an owner, it would be deleted as a restored call.
      flush.getMetadata().setOwnerReferences(List.of(Owners.controller(backup)));
      return findOrCreate(flush)
          .map(GrpcCall::getStatus)
          .filter(GrpcCallStatus::ended)
          .map(status ->
              status.phase() == GrpcCallStatus.Phase.SUCCEEDED ? RestoreChoice.LATEST : "");
    }
    Optional<String> action = plan.flatMap(SetBackupPlan::logAction);
    if (action.isEmpty()) {
      return Optional.of("");
    }
    return findOrCreate(logBackup(backup, set, action.get()))
        .map(Backup::getStatus)
        .filter(BackupStatus::finished)
        .map(status -> CatalogCodec.logsUntil(status.values()).map(Instant::toString).orElse(""));
  }

  /** It is part of the set's log archive, so it expires with the scheduled log backups. */
  private static Backup logBackup(Backup full, UnitSet set, String action) {
    String name = set.getMetadata().getName();
    var logs = new Backup();
    logs.setMetadata(
        new ObjectMetaBuilder()
            .withName(TestRestoreObjects.setName(full))
            .withNamespace(set.getMetadata().getNamespace())
            .addToLabels(Names.LABEL_BACKUP_SCHEDULE, Names.logSchedule(name))
            .build());
    logs.setSpec(
        new BackupSpec(
            name,
            /* unit= */ null,
            full.getSpec().type(),
            action,
            full.getSpec().store(),
            /* parameters= */ null,
            /* secretRef= */ null,
            DEADLINE_SECONDS,
            /* retries= */ null,
            /* verify= */ null,
            /* discard= */ null));
    return logs;
  }

  private <T extends HasMetadata> Optional<T> findOrCreate(T object) {
    T live = client.resource(object).get();
    if (live == null) {
      applier.create(object);
    }
    return Optional.ofNullable(live);
  }
}
