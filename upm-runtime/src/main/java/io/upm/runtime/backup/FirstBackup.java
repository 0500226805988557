package io.upm.runtime.backup;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.upm.api.Backup;
import io.upm.api.BackupStatus.Phase;
import io.upm.api.Names;
import io.upm.operations.backup.Retention;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * Decides when a schedule takes a backup out of turn, because none of its {@linkplain
 * Names#ANNOTATION_BACKUP_TARGET target} has succeeded. Archived logs are useless without one. Has
 * no side effects.
 */
final class FirstBackup {
  /** The pauses after the first, the second and each later failure. */
  private static final List<Duration> RETRY_DELAYS =
      List.of(Duration.ofMinutes(1), Duration.ofMinutes(5), Duration.ofMinutes(30));

  private FirstBackup() {}

  static Optional<String> target(HasMetadata object) {
    return Optional.ofNullable(object.getMetadata().getAnnotations())
        .map(all -> all.get(Names.ANNOTATION_BACKUP_TARGET));
  }

  private static Instant createdAt(HasMetadata object) {
    return Instant.parse(object.getMetadata().getCreationTimestamp());
  }

  /** Returns the time from which such a backup is due, or empty if none is needed now. */
  static Optional<Instant> dueFrom(ScheduleView view) {
    Optional<String> target = target(view.schedule());
    List<Backup> ofTarget =
        view.backups().stream()
            .filter(backup -> target(backup).equals(target))
            // No logs were archived while there was no schedule, so an earlier backup ends at a
            // gap.
            .filter(backup -> !createdAt(backup).isBefore(createdAt(view.schedule())))
            .toList();
    if (target.isEmpty()
        || view.spec().suspended()
        || !view.problems().isEmpty()
        || view.backups().stream().anyMatch(DecideSchedule::isActive)
        || Retention.lastSuccess(ofTarget).isPresent()) {
      return Optional.empty();
    }
    long failures =
        ofTarget.stream()
            .map(Backup::getStatus)
            .filter(status -> status != null && status.phase() == Phase.FAILED)
            .count();
    Duration delay = RETRY_DELAYS.get(Math.clamp(failures - 1, 0, RETRY_DELAYS.size() - 1));
    Instant minute = view.now().truncatedTo(ChronoUnit.MINUTES);
    // A Backup is named after its minute.
    boolean nameTaken =
        view.backups().stream()
            .anyMatch(backup -> ScheduledBackups.time(backup).equals(Optional.of(minute)));
    Instant earliest = nameTaken ? minute.plus(1, ChronoUnit.MINUTES) : minute;
    return Retention.lastEnded(ofTarget)
        .map(failed -> Retention.completionTime(failed).plus(delay))
        .filter(earliest::isBefore)
        .or(() -> Optional.of(earliest));
  }
}
