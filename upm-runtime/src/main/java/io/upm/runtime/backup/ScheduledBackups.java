package io.upm.runtime.backup;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.upm.api.Backup;
import io.upm.api.BackupSchedule;
import io.upm.api.Names;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Builds the Backups of a schedule. Has no side effects. The schedule does not own them, so they
 * survive its deletion, and a new schedule of the same name adopts them.
 */
final class ScheduledBackups {
  private static final DateTimeFormatter MINUTE =
      DateTimeFormatter.ofPattern("yyyyMMddHHmm", Locale.ROOT).withZone(ZoneOffset.UTC);

  private ScheduledBackups() {}

  /** Builds the Backup for a scheduled time. Its name is deterministic. */
  static Backup backup(BackupSchedule schedule, Instant time) {
    var backup = new Backup();
    backup.setMetadata(
        new ObjectMetaBuilder()
            .withName(schedule.getMetadata().getName() + "-" + MINUTE.format(time))
            .withNamespace(schedule.getMetadata().getNamespace())
            .withLabels(Map.of(Names.LABEL_BACKUP_SCHEDULE, schedule.getMetadata().getName()))
            .withAnnotations(Map.of(Names.ANNOTATION_SCHEDULED, time.toString()))
            .build());
    FirstBackup.target(schedule)
        .ifPresent(
            id -> backup.getMetadata().getAnnotations().put(Names.ANNOTATION_BACKUP_TARGET, id));
    AdoptedBackups.periodOf(schedule)
        .ifPresent(
            period -> backup.getMetadata().getAnnotations().put(Names.ANNOTATION_KEEP_FOR, period));
    backup.setSpec(schedule.getSpec().backup());
    return backup;
  }

  /** Returns whether a schedule's retention applies to the backup. */
  static boolean isScheduled(Backup backup) {
    Map<String, String> labels = backup.getMetadata().getLabels();
    return labels != null && labels.containsKey(Names.LABEL_BACKUP_SCHEDULE);
  }

  /** Returns the time that a backup was scheduled for. */
  static Optional<Instant> time(Backup backup) {
    Map<String, String> annotations = backup.getMetadata().getAnnotations();
    try {
      return Optional.ofNullable(annotations)
          .map(all -> all.get(Names.ANNOTATION_SCHEDULED))
          .map(Instant::parse);
    } catch (DateTimeException e) {
      // The annotation was edited. The creation time is a close enough substitute.
      return Optional.empty();
    }
  }
}
