package io.upm.operations.advice;

import io.upm.api.Backup;
import io.upm.api.ConditionTypes;
import io.upm.api.Unit;
import io.upm.operations.Snapshot;
import io.upm.operations.StatusRemedy;
import io.upm.operations.StatusRemedy.Page;
import io.upm.operations.StatusView.Concern;
import io.upm.operations.unit.EngineReport;
import java.util.List;
import java.util.Optional;

/**
 * Replaces the hint of a primary that has no backup while one is in progress. Its agent reports
 * that, and doesn't know of Backup objects. It does no I/O.
 */
public record FirstBackupHint(Snapshot snapshot) {

  /** Returns a problem of a unit, with a hint to wait if it is about the missing backup. */
  public Concern withHintToWait(Unit unit, Concern concern) {
    if (!concern.condition().equals(ConditionTypes.HEALTHY + "=False")
        || !EngineReport.of(unit).lacksBackup()) {
      return concern;
    }
    return inProgress()
        .map(backup ->
            concern.withAdvice(
                "Wait for Backup %s, which is in progress. You don't need to take another one."
                    .formatted(backup.getMetadata().getName())))
        .orElse(concern)
        .withRemedies(List.of(StatusRemedy.open(Page.BACKUPS)));
  }

  private Optional<Backup> inProgress() {
    return snapshot.related().backups().stream()
        .filter(backup ->
            backup.getStatus() == null
                || backup.getStatus().phase() == null
                || !backup.getStatus().phase().isOver())
        .findFirst();
  }
}
