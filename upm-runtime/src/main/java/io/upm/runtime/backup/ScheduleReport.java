package io.upm.runtime.backup;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.Backup;
import io.upm.api.BackupScheduleStatus;
import io.upm.api.BackupStatus;
import io.upm.api.BackupStoreStatus;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.api.Reasons;
import io.upm.operations.backup.Retention;
import io.upm.spi.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Builds the status of a BackupSchedule. Has no side effects. */
final class ScheduleReport {
  static final String READY = ConditionTypes.READY;
  static final String LAST_SUCCEEDED = ConditionTypes.LAST_BACKUP_SUCCEEDED;

  private ScheduleReport() {}

  /** Returns the conditions whose changes produce an Event. */
  static Set<String> eventConditions() {
    return Set.of(READY, LAST_SUCCEEDED);
  }

  static BackupScheduleStatus status(
      ScheduleView view, ScheduleDecision decision, Optional<Problem> unstatedEncryption) {
    BackupScheduleStatus last = view.status();
    Optional<Backup> success = Retention.lastSuccess(new AdoptedBackups(view).own());
    Long generation = view.schedule().getMetadata().getGeneration();
    List<String> active =
        view.backups().stream()
            .filter(DecideSchedule::isActive)
            .map(backup -> backup.getMetadata().getName())
            .sorted()
            .toList();
    return new BackupScheduleStatus(
        generation,
        decision.last().map(Conditions::time).orElse(null),
        success
            .map(backup -> Retention.completionTime(backup).toString())
            .orElse(last == null ? null : last.lastSuccessfulTime()),
        success
            .map(backup -> backup.getMetadata().getName())
            .orElse(last == null ? null : last.lastSuccessfulBackup()),
        decision.next().map(Conditions::time).orElse(null),
        active,
        view.backups().size(),
        conditions(view, last, generation, unstatedEncryption));
  }

  private static List<Condition> conditions(
      ScheduleView view,
      @Nullable BackupScheduleStatus last,
      @Nullable Long generation,
      Optional<Problem> unstatedEncryption) {
    var wanted = new ArrayList<>(List.of(ready(view)));
    Retention.lastEnded(new AdoptedBackups(view).own())
        .map(ScheduleReport::lastSucceeded)
        .or(() ->
            Conditions.find(last == null ? null : last.conditions(), LAST_SUCCEEDED)
                .map(one ->
                    new DesiredCondition(
                        one.getType(), one.getStatus(), one.getReason(), one.getMessage())))
        .filter(_ -> !Retention.isSuperseded(view.schedule()))
        .ifPresent(wanted::add);
    unstatedEncryption
        .map(problem ->
            DesiredCondition.not(
                BackupStoreStatus.ENCRYPTED,
                Reasons.NOT_CHOSEN,
                "Backups are not encrypted, because %s is missing: %s."
                    .formatted(problem.field(), problem.allowed())))
        .ifPresent(wanted::add);
    return Conditions.merge(
        last == null ? null : last.conditions(), wanted, generation, view.now());
  }

  private static DesiredCondition ready(ScheduleView view) {
    if (!view.problems().isEmpty()) {
      return DesiredCondition.not(
          READY,
          "Invalid",
          view.problems().stream().map(Problem::sentence).collect(Collectors.joining("; ")));
    }
    return view.spec().suspended()
        ? DesiredCondition.is(READY, "Suspended", "spec.suspend is true: no backup is started")
        : DesiredCondition.is(
            READY,
            "Scheduled",
            "backups are started when they are due"
                + new AdoptedBackups(view).advice().map(". "::concat).orElse(""));
  }

  private static DesiredCondition lastSucceeded(Backup backup) {
    BackupStatus status = Objects.requireNonNull(backup.getStatus());
    String name = backup.getMetadata().getName();
    return status.phase() == BackupStatus.Phase.SUCCEEDED
        ? DesiredCondition.is(LAST_SUCCEEDED, "Succeeded", "Backup %s succeeded".formatted(name))
        : DesiredCondition.not(
            LAST_SUCCEEDED, "Failed", "Backup %s failed: %s".formatted(name, status.message()));
  }
}
