package io.upm.runtime.backup;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.upm.api.Backup;
import io.upm.api.BackupSchedule;
import io.upm.api.BackupScheduleSpec;
import io.upm.api.Names;
import io.upm.operations.backup.Retention;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps a recreated set, whose retention may be only the default, from expiring its predecessor's
 * backups early. Has no side effects.
 *
 * <p>A set's schedule records its retention on its own Backups. One that is older than the schedule
 * is adopted. It expires only if its recorded retention agrees, and never without one. A
 * hand-written schedule has no default retention, so it needs none of this.
 */
record AdoptedBackups(ScheduleView view) {
  /** A set may have thousands of log backups. Each patch triggers the next reconciliation. */
  private static final int PATCHES_AT_ONCE = 20;

  /** Returns the retention that a schedule records. */
  static Optional<String> periodOf(BackupSchedule schedule) {
    return Optional.ofNullable(schedule.getSpec().retention())
        .map(BackupScheduleSpec.RetentionSpec::keepFor)
        .filter(_ -> schedule.getMetadata().getLabels().containsKey(Names.LABEL_SET));
  }

  /** Returns the Backups that the schedule has taken itself. The others may be a namesake's. */
  List<Backup> own() {
    return view.backups().stream().filter(backup -> !isAdopted(backup)).toList();
  }

  /** Returns the next of the schedule's own Backups that lack its current retention. */
  List<Backup> needingRecord() {
    Optional<String> period = periodOf(view.schedule());
    return view.backups().stream()
        .filter(backup ->
            period.isPresent()
                && !isAdopted(backup)
                && isKept(backup)
                && !Retention.recordedPeriod(backup).equals(period))
        .limit(PATCHES_AT_ONCE)
        .toList();
  }

  /** Removes the adopted Backups that their own retention keeps. */
  List<Backup> withoutRetained(List<Backup> expired) {
    var byPeriod = new HashMap<String, Set<String>>();
    return expired.stream()
        .filter(backup ->
            !isAdopted(backup)
                || Retention.recordedPeriod(backup)
                    .map(period -> byPeriod.computeIfAbsent(period, this::expiredAfter))
                    .orElse(Set.of())
                    .contains(backup.getMetadata().getName()))
        .toList();
  }

  private Set<String> expiredAfter(String period) {
    return Retention.expired(
            view.backups(), new BackupScheduleSpec.RetentionSpec(null, period), view.now())
        .stream()
        .map(backup -> backup.getMetadata().getName())
        .collect(Collectors.toSet());
  }

  /** Returns what the user must do for adopted Backups of unknown retention. */
  Optional<String> advice() {
    ObjectMeta schedule = view.schedule().getMetadata();
    return view.backups().stream()
        .filter(backup ->
            isAdopted(backup) && isKept(backup) && Retention.recordedPeriod(backup).isEmpty())
        .findAny()
        .map(_ ->
            "Some Backups of an earlier set don't expire, because their retention is unknown. To set it, run: kubectl annotate backups.upm.syntropycloud.io -n %s -l %s=%s --overwrite %s=PERIOD"
                .formatted(
                    schedule.getNamespace(),
                    Names.LABEL_BACKUP_SCHEDULE,
                    schedule.getName(),
                    Names.ANNOTATION_KEEP_FOR));
  }

  private static boolean isKept(Backup backup) {
    return Retention.lastSuccess(List.of(backup)).isPresent();
  }

  private boolean isAdopted(Backup backup) {
    return periodOf(view.schedule()).isPresent()
        && Instant.parse(backup.getMetadata().getCreationTimestamp())
            .isBefore(Instant.parse(view.schedule().getMetadata().getCreationTimestamp()));
  }
}
