package io.upm.operations.backup;

import io.upm.api.Backup;
import io.upm.api.BackupSchedule;
import io.upm.api.BackupScheduleSpec;
import io.upm.api.BackupScheduleSpec.RetentionSpec;
import io.upm.api.BackupStatus;
import io.upm.api.BackupStatus.Phase;
import io.upm.api.Names;
import io.upm.api.TrialStatus;
import io.upm.records.time.TypedDuration;
import io.upm.records.time.TypedPeriod;
import io.upm.spi.action.BackupDescriptor;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides which backups of a schedule expire. Has no side effects. The last successful one never
 * does: if backups fail for a long time, or the clock is wrong, an old backup is better than none.
 *
 * <p>A backup whose test restore failed, or has not finished, doesn't replace a good one. The rules
 * are applied to the good backups alone and to all backups, and a backup is kept if either keeps
 * it.
 *
 * <p>A set on new volumes may be empty, so its backups never replace the last one of the previous
 * volumes. That one stays until the user discards it.
 */
public final class Retention {
  private static final Comparator<Dated> NEWEST_FIRST =
      Comparator.comparing(Dated::time)
          .thenComparing(dated -> dated.backup().getMetadata().getName())
          .reversed();

  /** Saves parsing the time for each comparison. */
  private record Dated(Instant time, Backup backup) {
    static Dated of(Backup backup) {
      return new Dated(completionTime(backup), backup);
    }
  }

  private Retention() {}

  /** Returns {@code keepFor} as a duration. An invalid one keeps all backups. */
  public static Optional<Duration> keepDuration(RetentionSpec rule) {
    return Optional.ofNullable(rule.keepFor())
        .map(text -> TypedPeriod.parse(text).orElse(TypedDuration.MAXIMUM));
  }

  /** Returns the retention that the backup's own set had; empty if it is unknown. */
  public static Optional<String> recordedPeriod(Backup backup) {
    return Optional.ofNullable(backup.getMetadata().getAnnotations().get(Names.ANNOTATION_KEEP_FOR))
        .map(TypedPeriod::normalize)
        .filter(TypedPeriod::isValid);
  }

  public static boolean isSuperseded(BackupSchedule schedule) {
    return schedule.getMetadata().getAnnotations().containsKey(Names.ANNOTATION_SUPERSEDED);
  }

  /** Returns the backups that are older than {@code keepFor}, including the last one. */
  public static List<Backup> expiredByAge(
      List<Backup> backups, BackupScheduleSpec spec, Instant now) {
    Instant since =
        Optional.ofNullable(spec.retention())
            .flatMap(Retention::keepDuration)
            .map(now::minus)
            .orElse(Instant.MIN);
    return inPhase(backups, Phase.SUCCEEDED).stream()
        .filter(backup -> completionTime(backup).isBefore(since))
        .toList();
  }

  /** Returns the backups that have expired. */
  public static List<Backup> expired(List<Backup> backups, BackupScheduleSpec spec, Instant now) {
    return spec.retention() == null ? List.of() : expired(backups, spec.retention(), now);
  }

  /** Returns the backups that a rule doesn't keep, newest first. */
  public static List<Backup> expired(List<Backup> backups, RetentionSpec rule, Instant now) {
    List<Backup> succeeded = inPhase(backups, Phase.SUCCEEDED);
    List<Backup> good = succeeded.stream().filter(Retention::isGood).toList();
    Set<String> kept =
        Stream.concat(retained(succeeded, rule, now), retained(good, rule, now))
            .map(backup -> backup.getMetadata().getName())
            .collect(Collectors.toSet());
    return succeeded.stream().filter(one -> !kept.contains(one.getMetadata().getName())).toList();
  }

  /**
   * Returns the backups that a rule keeps. With {@code keepFor}, that includes the newest one
   * before the window, because a restore to the start of the window needs it.
   */
  private static Stream<Backup> retained(
      List<Backup> newestFirst, RetentionSpec rule, Instant now) {
    long byCount = Math.max(1, Objects.requireNonNullElse(rule.keepLast(), 1));
    long byAge =
        keepDuration(rule)
            .map(now::minus)
            .map(since ->
                1 + newestFirst.stream().filter(one -> completionTime(one).isAfter(since)).count())
            .orElse(0L);
    return IntStream.range(0, newestFirst.size())
        .filter(at ->
            at < Math.max(byCount, byAge)
                || volumesReplacedBetween(newestFirst.get(at), newestFirst.get(at - 1)))
        .mapToObj(newestFirst::get);
  }

  /** The older backup may have no volume creation time, if an older release created it. */
  private static boolean volumesReplacedBetween(Backup older, Backup newer) {
    Optional<Instant> created = volumesCreated(newer);
    return !created.equals(volumesCreated(older))
        && created.filter(completionTime(older)::isBefore).isPresent();
  }

  private static Optional<Instant> volumesCreated(Backup backup) {
    return Optional.ofNullable(backup.getStatus())
        .map(BackupStatus::volumesCreationTime)
        .map(Instant::parse);
  }

  /** Returns whether it passed its test restore, or needs none. */
  private static boolean isGood(Backup backup) {
    BackupStatus status = backup.getStatus();
    TrialStatus trial = status == null ? null : status.trial();
    return trial == null ? backup.getSpec().verify() == null : Boolean.TRUE.equals(trial.passed());
  }

  /**
   * Returns the backups that are not the base of another. A chain of incremental backups is deleted
   * from its end, so it stays complete and restorable until none of it is needed.
   *
   * @param bases locations that other backups are based on
   */
  public static List<Backup> withoutDependents(List<Backup> backups, Set<String> bases) {
    return backups.stream()
        .filter(backup -> {
          BackupStatus status = backup.getStatus();
          return status == null || status.location() == null || !bases.contains(status.location());
        })
        .toList();
  }

  /** Returns the locations that these backups are based on. */
  public static Set<String> bases(Stream<Backup> backups) {
    return backups
        .map(Backup::getStatus)
        .filter(Objects::nonNull)
        .flatMap(status -> Stream.ofNullable(status.values().get(BackupDescriptor.BASE)))
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Returns the time until the next backup expires by age, if any will. */
  public static Optional<Duration> untilNextExpiry(
      List<Backup> backups, BackupScheduleSpec spec, Instant now) {
    RetentionSpec rule = spec.retention();
    return rule == null
        ? Optional.empty()
        : keepDuration(rule)
            .flatMap(span ->
                inPhase(backups, Phase.SUCCEEDED).stream()
                    .map(backup -> Duration.between(now, completionTime(backup).plus(span)))
                    .filter(Duration::isPositive)
                    .min(Comparator.naturalOrder()));
  }

  /** Returns the failed backups beyond the history limit. */
  public static List<Backup> excessFailed(List<Backup> backups, BackupScheduleSpec spec) {
    return inPhase(backups, Phase.FAILED).stream().skip(spec.failedHistory()).toList();
  }

  /** Returns the last successful backup that is not discarded. */
  public static Optional<Backup> lastSuccess(List<Backup> backups) {
    return inPhase(backups, Phase.SUCCEEDED).stream().findFirst();
  }

  /** Returns the last backup that finished, successfully or not. */
  public static Optional<Backup> lastEnded(List<Backup> backups) {
    return backups.stream()
        .filter(backup -> isIn(backup, Phase.SUCCEEDED) || isIn(backup, Phase.FAILED))
        .map(Dated::of)
        .min(NEWEST_FIRST)
        .map(Dated::backup);
  }

  private static List<Backup> inPhase(List<Backup> backups, Phase phase) {
    return backups.stream()
        .filter(backup -> isIn(backup, phase) && !backup.getSpec().discarded())
        .map(Dated::of)
        .sorted(NEWEST_FIRST)
        .map(Dated::backup)
        .toList();
  }

  private static boolean isIn(Backup backup, Phase phase) {
    BackupStatus status = backup.getStatus();
    return status != null && status.phase() == phase;
  }

  public static Instant completionTime(Backup backup) {
    BackupStatus status = backup.getStatus();
    String time = status == null ? null : status.completionTime();
    return Instant.parse(
        Objects.requireNonNullElse(time, backup.getMetadata().getCreationTimestamp()));
  }
}
