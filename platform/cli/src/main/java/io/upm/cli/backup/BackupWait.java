package io.upm.cli.backup;

import io.upm.api.Backup;
import io.upm.api.BackupStatus;
import io.upm.api.TrialStatus;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.PlanRunner;
import io.upm.operations.SizeText;
import io.upm.operations.operation.GrowingPause;
import io.upm.operations.operation.Poller;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Waits for a Backup, and for its test restore if it has one. */
record BackupWait(PlanRunner runner, String name, boolean verify) {
  /**
   * @param notes receives what the backup lacks or may change
   * @param results receives where it is stored, and the result of the test restore
   * @throws CliException if it fails, or the timeout expires
   */
  void await(
      Duration timeout, PrintWriter progress, Consumer<String> notes, Consumer<String> results)
      throws InterruptedException {
    Supplier<CliException> deleted =
        () -> new CliException(ExitCodes.FAILURE, "Backup %s was deleted".formatted(name));
    BackupStatus status =
        runner
            .await(
                new Poller(new GrowingPause(), progress),
                timeout,
                "kubectl get backup.upm.syntropycloud.io " + name,
                () -> progress(runner.cluster().find(Backup.class, name).orElseThrow(deleted)))
            .getStatus();
    if (status.phase() != BackupStatus.Phase.SUCCEEDED) {
      throw new CliException(ExitCodes.FAILURE, "the backup failed: " + status.message());
    }
    notes.accept(String.valueOf(status.message()));
    results.accept(
        status.storedBytes() == null
            ? "stored in " + status.location()
            : "stored %s in %s"
                .formatted(SizeText.format(status.storedBytes()), status.location()));
    TrialStatus trial = status.trial();
    if (trial != null && !Boolean.TRUE.equals(trial.passed())) {
      throw new CliException(ExitCodes.FAILURE, "the test restore failed: " + trial.message());
    }
    if (trial != null) {
      results.accept(String.valueOf(trial.message()));
    }
  }

  private Poller.Result<Backup> progress(Backup backup) {
    BackupStatus status = backup.getStatus();
    if (status == null) {
      return new Poller.Result<>(backup, false, "starting");
    }
    if (!status.finished()) {
      return new Poller.Result<>(
          backup, false, RestoreWait.progressText(status.message(), status.progress()));
    }
    TrialStatus trial = status.trial();
    boolean done =
        !verify
            || status.phase() != BackupStatus.Phase.SUCCEEDED
            || (trial != null && trial.ended());
    return new Poller.Result<>(
        backup, done, done || trial == null ? "" : "test restore: " + trial.message());
  }
}
