package io.upm.operations.status;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.Backup;
import io.upm.api.BackupStatus;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.operations.Fields;
import io.upm.operations.StatusView.BackupRow;
import java.util.Comparator;
import java.util.List;

/** Builds the status rows for the latest backups of a UnitSet. It does no I/O. */
final class BackupRows {
  /** The status shows only the latest backups; {@code upm get backups} lists all. */
  private static final int MAX_ROWS = 3;

  private BackupRows() {}

  static List<BackupRow> of(List<Backup> backups) {
    return backups.stream()
        .sorted(
            Comparator.comparing((Backup backup) -> backup.getMetadata().getCreationTimestamp())
                .thenComparing(backup -> backup.getMetadata().getName())
                .reversed())
        .limit(MAX_ROWS)
        .map(BackupRows::row)
        .toList();
  }

  private static BackupRow row(Backup backup) {
    BackupStatus status = backup.getStatus();
    String name = backup.getMetadata().getName();
    return status == null
        ? new BackupRow(name, "", "Pending", null, null, "", "")
        : new BackupRow(
            name,
            Fields.text(status.unit()),
            status.phase() == null ? "Pending" : displayName(status.phase()),
            Fields.time(status.completionTime()),
            status.storedBytes(),
            Conditions.find(status.conditions(), ConditionTypes.VERIFIED)
                .map(Condition::getStatus)
                .orElse(""),
            Fields.text(status.location()));
  }

  private static String displayName(BackupStatus.Phase phase) {
    return phase.name().charAt(0) + phase.name().substring(1).toLowerCase(java.util.Locale.ROOT);
  }
}
