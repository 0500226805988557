package io.upm.operations.coverage;

import io.upm.api.CoverageStatus;
import io.upm.api.CoverageStatus.LastBackup;
import io.upm.api.CoverageStatus.LastTestRestore;
import io.upm.api.CoverageStatus.MeasuredRestore;
import io.upm.api.CoverageStatus.Window;
import io.upm.operations.DurationText;
import io.upm.operations.Fields;
import io.upm.operations.coverage.Coverage.Finding;
import io.upm.operations.coverage.Coverage.Reason;
import io.upm.operations.coverage.Coverage.RestoreTime;
import io.upm.operations.coverage.Coverage.State;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a set's backups protect it, for the tool, the hub and the runtime's metrics. Has
 * no side effects.
 *
 * <p>It compares the summary in the set's status with the current time. So a backup becomes overdue
 * even while the runtime is down. A hibernated set doesn't change, so its backups don't age.
 */
public final class DecideCoverage {
  /** How late a scheduled backup may be. The alert UpmBackupTooOld allows the same. */
  private static final Duration GRACE_PERIOD = Duration.ofHours(2);

  /** A set without a schedule is protected if something else backs it up daily. */
  private static final Duration MAX_UNSCHEDULED_AGE = Duration.ofDays(1).plus(GRACE_PERIOD);

  /** With more growth, a measured restore time is only a lower bound. */
  private static final double MAX_GROWTH = 1.25;

  private final CoverageStatus facts;
  private final CoverageLimits limits;
  private final Instant now;
  private final List<Finding> findings = new ArrayList<>();

  private DecideCoverage(CoverageStatus facts, CoverageLimits limits, Instant now) {
    this.facts = facts;
    this.limits = limits;
    this.now = now;
  }

  /**
   * @param facts the set's {@code status.coverage}; null if it has none
   */
  public static Coverage decide(
      @Nullable CoverageStatus facts, CoverageLimits limits, Instant now) {
    if (facts == null) {
      var finding =
          new Finding(
              Reason.NOT_REPORTED,
              "Its backups are not reported. The set is new, its plugin is missing, or the runtime is down or too old.");
      return new Coverage(State.UNKNOWN, List.of(finding), null, null, null, null);
    }
    return new DecideCoverage(facts, limits, now).coverage();
  }

  private Coverage coverage() {
    State state = findState();
    return new Coverage(
        state,
        findings,
        facts.lastBackup(),
        facts.lastTestRestore(),
        facts.window(),
        restoreTime().orElse(null));
  }

  private State findState() {
    Optional<Finding> exemption = exemption();
    if (exemption.isPresent()) {
      findings.add(exemption.get());
      return State.EXEMPT;
    }
    // A promoted standby has a window from its previous source's backups.
    if (facts.lastBackup() == null && facts.window() == null) {
      return stateWithoutBackup();
    }
    checkUnits();
    checkScheduleState();
    checkFailedBackup();
    checkBackupAge();
    Optional.ofNullable(facts.window()).ifPresent(this::checkArchive);
    checkTestRestore();
    limits.restoreTime().ifPresent(this::checkRestoreTime);
    findings.sort(Comparator.comparing(Finding::reason));
    return findings.isEmpty() ? State.PROTECTED : State.AT_RISK;
  }

  /** An exemption of a later version is ignored, which errs towards a warning. */
  private Optional<Finding> exemption() {
    return Optional.ofNullable(facts.exemption())
        .map(exemption ->
            switch (exemption) {
              case CoverageStatus.DISPOSABLE ->
                  new Finding(Reason.DISPOSABLE, "It is declared disposable.");
              case CoverageStatus.TEMPORARY ->
                  new Finding(Reason.TEMPORARY, "It is a temporary copy of a backup.");
              case CoverageStatus.STANDBY ->
                  new Finding(Reason.STANDBY, "It is a standby, so its source takes the backups.");
              case CoverageStatus.NO_DATA -> new Finding(Reason.NO_DATA, "It stores no data.");
              case CoverageStatus.CLUSTER_MEMBER ->
                  new Finding(
                      Reason.CLUSTER_MEMBER,
                      "The backups of %s include its data.".formatted(facts.coveredBy()));
              default -> null;
            });
  }

  private State stateWithoutBackup() {
    if (hasSchedule(CoverageStatus.UNSUPPORTED)) {
      add(Reason.ENGINE_WITHOUT_BACKUPS, "It has no backup, because UPM can't back up its engine.");
      return State.UNSUPPORTED;
    }
    if (hasSchedule(CoverageStatus.ACTIVE)) {
      add(Reason.FIRST_BACKUP_PENDING, "Its first scheduled backup has not succeeded yet.");
    } else {
      add(Reason.NO_BACKUP, "It has no backup.");
    }
    checkScheduleState();
    checkFailedBackup();
    return State.UNPROTECTED;
  }

  private void checkUnits() {
    if (!facts.unitsWithoutBackup().isEmpty()) {
      add(
          Reason.UNITS_WITHOUT_BACKUP,
          "Its units are independent servers, and its backups lack the data of %s. Each unit after the first needs a BackupSchedule of its own."
              .formatted(String.join(", ", facts.unitsWithoutBackup())));
    }
  }

  private void checkScheduleState() {
    if (hasSchedule(CoverageStatus.INVALID)) {
      add(Reason.SCHEDULE_INVALID, "Its backup schedule is invalid, or could not be created.");
    } else if (hasSchedule(CoverageStatus.SUSPENDED) && !isHibernated()) {
      add(Reason.SCHEDULE_SUSPENDED, "Its backup schedule is suspended.");
    }
  }

  private void checkFailedBackup() {
    if (facts.failedBackup() != null) {
      add(Reason.BACKUP_FAILED, "Backup %s has failed.".formatted(facts.failedBackup()));
    }
  }

  private void checkBackupAge() {
    Optional<Instant> backup = lastBackupTime();
    if (isHibernated()) {
      checkChangesBeforeHibernation(backup);
      return;
    }
    if (isOverdue(facts.backupDue())) {
      add(Reason.BACKUP_OVERDUE, "A backup was due %s ago.".formatted(ago(facts.backupDue())));
    }
    Duration limit = limits.backupAge().orElse(MAX_UNSCHEDULED_AGE);
    if (backup.filter(time -> !time.plus(limit).isBefore(now)).isPresent()) {
      return;
    }
    String age =
        backup
            .map(time -> "Its last backup is %s old.".formatted(since(time)))
            .orElse("It has no backup of its own.");
    if (lacksSchedule()) {
      add(Reason.NOT_SCHEDULED, "It has no backup schedule. " + age);
    } else if (limits.backupAge().isPresent()) {
      add(Reason.BACKUP_TOO_OLD, age);
    }
  }

  private void checkChangesBeforeHibernation(Optional<Instant> backup) {
    Instant saved =
        Stream.concat(
                backup.stream(),
                Optional.ofNullable(facts.window()).flatMap(one -> time(one.until())).stream())
            .max(Comparator.naturalOrder())
            .orElse(now);
    Duration unsaved = Duration.between(saved, dataTime());
    if (unsaved.compareTo(limits.backupAge().orElse(MAX_UNSCHEDULED_AGE)) > 0) {
      add(
          Reason.BACKUP_TOO_OLD,
          "No backup has the last %s before it was hibernated."
              .formatted(DurationText.format(unsaved)));
    }
  }

  private void checkArchive(Window window) {
    // A gap before the last backup is shown, but it loses no current data and can't be repaired.
    Instant backup = lastBackupTime().orElse(Instant.MIN);
    if (window.gaps().stream()
        .anyMatch(gap -> time(gap.until()).filter(backup::isBefore).isPresent())) {
      add(Reason.GAP_SINCE_BACKUP, "Logs since its last backup are missing.");
    }
    if (window.failing() || (!isHibernated() && isOverdue(facts.logsDue()))) {
      add(
          Reason.ARCHIVE_STALLED,
          time(window.until())
              .map(end -> "Its log archive has stalled, and ends %s ago.".formatted(since(end)))
              .orElse("Its log archive has stalled."));
    } else if (window.unknown() && !isHibernated()) {
      add(Reason.ARCHIVE_UNKNOWN, "No primary reports where its log archive ends.");
    }
  }

  private void checkTestRestore() {
    Optional<LastTestRestore> test = Optional.ofNullable(facts.lastTestRestore());
    if (test.isPresent() && !test.get().passed()) {
      add(
          Reason.TEST_RESTORE_FAILED,
          "The test restore of Backup %s has failed.".formatted(test.get().backup()));
      return;
    }
    limits
        .testRestoreAge()
        .filter(limit ->
            test.flatMap(one -> time(one.time()))
                .filter(time -> !time.plus(limit).isBefore(dataTime()))
                .isEmpty())
        .ifPresent(_ ->
            add(
                Reason.TEST_RESTORE_TOO_OLD,
                test.map(one -> "Its last test restore was %s ago.".formatted(ago(one.time())))
                    .orElse("It has had no test restore.")));
  }

  private void checkRestoreTime(Duration limit) {
    Optional<RestoreTime> time = restoreTime();
    if (time.isEmpty()) {
      add(Reason.RESTORE_TIME_UNKNOWN, "No restore of its data has been measured.");
    } else if (time.get().seconds() > limit.toSeconds()) {
      add(
          Reason.RESTORE_TOO_SLOW,
          "Its last restore took %s."
              .formatted(DurationText.format(Duration.ofSeconds(time.get().seconds()))));
    } else if (time.get().lowerBound()) {
      add(Reason.RESTORE_TIME_UNKNOWN, "Its data has grown since a restore was measured.");
    }
  }

  private Optional<RestoreTime> restoreTime() {
    return Optional.ofNullable(facts.measuredRestore())
        .map(one -> new RestoreTime(one.seconds(), one.source(), one.time(), hasGrownSince(one)));
  }

  private boolean hasGrownSince(MeasuredRestore restore) {
    LastBackup backup = facts.lastBackup();
    return backup != null && restore.bytes() > 0 && backup.bytes() > restore.bytes() * MAX_GROWTH;
  }

  private Optional<Instant> lastBackupTime() {
    return Optional.ofNullable(facts.lastBackup()).flatMap(backup -> time(backup.time()));
  }

  /** Returns the last time at which the data may have changed. */
  private Instant dataTime() {
    return time(facts.hibernatedSince()).orElse(now);
  }

  private boolean isHibernated() {
    return facts.hibernatedSince() != null;
  }

  /** A paused set gets no schedule for its {@code spec.backup}, so nothing is ever due. */
  private boolean lacksSchedule() {
    return facts.backupDue() == null
        && !hasSchedule(CoverageStatus.SUSPENDED)
        && !hasSchedule(CoverageStatus.INVALID);
  }

  private boolean hasSchedule(String state) {
    return state.equals(facts.schedule());
  }

  private boolean isOverdue(@Nullable String due) {
    return time(due).filter(time -> time.plus(GRACE_PERIOD).isBefore(now)).isPresent();
  }

  private String ago(@Nullable String text) {
    return since(time(text).orElse(now));
  }

  private String since(Instant time) {
    return DurationText.format(Duration.between(time, now));
  }

  private static Optional<Instant> time(@Nullable String text) {
    return Optional.ofNullable(Fields.time(text));
  }

  private void add(Reason reason, String message) {
    findings.add(new Finding(reason, message));
  }
}
