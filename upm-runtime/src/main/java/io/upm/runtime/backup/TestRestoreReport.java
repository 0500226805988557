package io.upm.runtime.backup;

import io.upm.api.Backup;
import io.upm.api.BackupStatus;
import io.upm.api.Conditions;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.api.TrialStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Builds the status of a Backup during its test restore. Has no side effects. */
final class TestRestoreReport {
  private TestRestoreReport() {}

  static BackupStatus status(Backup backup, TrialStatus trial, Instant now) {
    BackupStatus known = Objects.requireNonNull(backup.getStatus());
    Boolean passed = trial.passed();
    if (passed == null || !trial.ended()) {
      return known.withTrial(trial, known.conditions());
    }
    var conditions =
        new ArrayList<>(
            known.conditions().stream()
                .filter(one -> !BackupReport.VERIFIED.equals(one.getType()))
                .toList());
    conditions.addAll(
        Conditions.merge(
            known.conditions(),
            List.of(
                DesiredCondition.when(
                    passed,
                    BackupReport.VERIFIED,
                    passed ? "Restored" : "TrialFailed",
                    Objects.requireNonNullElse(trial.message(), ""))),
            backup.getMetadata().getGeneration(),
            now));
    return known.withTrial(trial, conditions);
  }
}
