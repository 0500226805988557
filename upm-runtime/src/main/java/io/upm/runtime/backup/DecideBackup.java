package io.upm.runtime.backup;

import io.upm.api.BackupSpec;
import io.upm.api.BackupStatus;
import io.upm.api.BackupStatus.Phase;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus;
import io.upm.runtime.backup.BackupDecision.Blocker;
import io.upm.runtime.backup.BackupDecision.Step;
import io.upm.runtime.backup.BackupView.Candidate;
import io.upm.spi.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Decides the next step for a Backup. Has no side effects.
 *
 * <ol>
 *   <li>One call takes the backup. Its name is derived from the Backup's uid, so creating it is
 *       idempotent. Once it is known to have existed, it is never created again.
 *   <li>The result is copied into the Backup, so the call, the database and its plugin may be
 *       deleted afterwards.
 *   <li>Stored data is deleted only on request by the user or the schedule. The object is deleted
 *       last, so no stored data is orphaned.
 * </ol>
 */
final class DecideBackup {
  /** Changes of Units trigger no event here, and polling is enough. */
  static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

  /** A refused deletion may succeed later, for example after the credentials are corrected. */
  static final Duration REMOVE_RETRY_DELAY = Duration.ofMinutes(5);

  private static final Duration LOST_UNIT_TIMEOUT = Duration.ofMinutes(30);

  private final BackupView view;
  private final BackupSpec spec;

  private DecideBackup(BackupView view) {
    this.view = view;
    this.spec = view.spec();
  }

  static BackupDecision decide(BackupView view) {
    var decide = new DecideBackup(view);
    BackupStatus status = view.status();
    if (decide.spec.takesSnapshot() && decide.spec.discarded()) {
      return BackupDecision.of(
          Step.DELETE, Phase.DISCARDING, "its VolumeSnapshot is deleted with it");
    }
    if (status != null && status.finished()) {
      return decide.whenFinished(status);
    }
    return view.backupCall().map(decide::followCall).orElseGet(decide::begin);
  }

  private BackupDecision begin() {
    BackupStatus status = view.status();
    if (status != null && status.call() != null) {
      return failed(
          ("GrpcCall %s was deleted before its result was recorded, so the outcome is" + " unknown")
              .formatted(status.call()));
    }
    if (spec.discarded()) {
      return BackupDecision.of(Step.DELETE, Phase.FAILED, "it was not started");
    }
    if (!view.problems().isEmpty()) {
      return failed(
          view.problems().stream().map(Problem::sentence).collect(Collectors.joining("; ")));
    }
    Optional<Candidate> unit = BackupUnitSelector.toBackUp(view.backup(), view.units());
    if (isOverdue()) {
      return failed("its deadline of %d s has expired".formatted(spec.deadlineSeconds()));
    }
    if (!view.pluginAvailable()) {
      return blockedBy(Phase.PENDING, noPlugin());
    }
    return unit.map(chosen ->
            BackupDecision.of(Step.CREATE_CALL, Phase.PENDING, "starting on " + chosen.name())
                .onUnit(chosen))
        .orElseGet(() -> blockedBy(Phase.PENDING, noUnit()));
  }

  private Blocker noUnit() {
    boolean needsFirst =
        view.units().stream()
            .anyMatch(
                unit -> unit.set().equals(spec.unitSet()) && BackupUnitSelector.hasOtherData(unit));
    String subject =
        spec.unitSet() == null
            ? spec.subject()
            : (needsFirst ? "the first Unit of " : "a Unit of ") + spec.subject();
    return BackupUnitSelector.ready(spec, view.units())
        .findFirst()
        .map(unit ->
            new Blocker(
                subject
                    + " is the primary, or a healthy replica that is not fenced and doesn't lag",
                unit.set().isEmpty()
                    ? "kubectl get unit " + unit.name()
                    : "upm status " + unit.set()))
        .orElseGet(() ->
            new Blocker(
                subject + " is ready",
                spec.unitSet() == null
                    ? "kubectl get unit " + spec.unit()
                    : "upm status " + spec.unitSet()));
  }

  private BackupDecision followCall(GrpcCall call) {
    GrpcCallStatus status = call.getStatus();
    if (status == null || status.phase() == null) {
      return BackupDecision.of(cancelIfDiscarded(call), Phase.PENDING, "starting");
    }
    String message = Objects.requireNonNullElse(status.message(), "");
    return switch (status.phase()) {
      case PENDING -> whileQueued(call, message);
      case RUNNING -> BackupDecision.of(cancelIfDiscarded(call), Phase.RUNNING, message);
      case SUCCEEDED -> BackupDecision.of(Step.NONE, Phase.SUCCEEDED, message);
      case FAILED, CANCELLED -> failed(message);
    };
  }

  /**
   * A scheduled backup that waits for a lost unit would block all later ones, so it is cancelled.
   */
  private BackupDecision whileQueued(GrpcCall call, String message) {
    if (!ScheduledBackups.isScheduled(view.backup()) || call.getSpec().cancelled()) {
      return BackupDecision.of(cancelIfDiscarded(call), Phase.PENDING, message);
    }
    boolean isStranded =
        view.now().isAfter(created().plus(LOST_UNIT_TIMEOUT))
            && view.units().stream()
                .noneMatch(unit ->
                    unit.name().equals(call.getSpec().targetUnit())
                        && unit.ready()
                        && unit.current())
            && BackupUnitSelector.toBackUp(view.backup(), view.units()).isPresent();
    return BackupDecision.of(
            isStranded ? Step.CANCEL : cancelIfDiscarded(call), Phase.PENDING, message)
        .recheckAfter(Duration.ofMinutes(1));
  }

  private Step cancelIfDiscarded(GrpcCall call) {
    return spec.discarded() && !call.getSpec().cancelled() ? Step.CANCEL : Step.NONE;
  }

  private BackupDecision whenFinished(BackupStatus status) {
    Phase phase = Objects.requireNonNull(status.phase());
    if (!spec.discarded()) {
      return BackupDecision.of(Step.NONE, phase, Objects.requireNonNullElse(status.message(), ""));
    }
    if (status.location() == null) {
      return BackupDecision.of(Step.DELETE, phase, "nothing is stored");
    }
    return view.discardCall().map(this::followRemoval).orElseGet(this::startRemoval);
  }

  private BackupDecision startRemoval() {
    if (view.removal().isEmpty()) {
      return blockedBy(
          Phase.DISCARDING,
          new Blocker(
              "there is a plugin for \"%s\" that can delete backups of %s"
                  .formatted(spec.type(), spec.action()),
              "upm plugin list"));
    }
    return BackupUnitSelector.toRemove(spec, view.units())
        .map(chosen ->
            BackupDecision.of(
                    Step.REMOVE,
                    Phase.DISCARDING,
                    "deleting the stored data through " + chosen.name())
                .onUnit(chosen))
        .orElseGet(() ->
            blockedBy(
                Phase.DISCARDING,
                new Blocker(
                    "a Unit of %s is ready to delete the stored data".formatted(spec.type()),
                    "upm get units; or delete the stored data yourself, and then this object")));
  }

  private BackupDecision followRemoval(GrpcCall call) {
    GrpcCallStatus status = call.getStatus();
    if (status == null || !status.ended()) {
      return BackupDecision.of(
          Step.NONE,
          Phase.DISCARDING,
          status == null
              ? "deleting the stored data"
              : Objects.requireNonNullElse(status.message(), ""));
    }
    if (status.phase() == GrpcCallStatus.Phase.SUCCEEDED) {
      return BackupDecision.of(Step.DELETE, Phase.DISCARDING, "the stored data is deleted");
    }
    Duration remaining =
        Duration.between(view.now(), completionTime(status).plus(REMOVE_RETRY_DELAY));
    String message = "cannot delete the stored data, will retry: " + status.message();
    return remaining.isPositive()
        ? BackupDecision.of(Step.NONE, Phase.DISCARDING, message).recheckAfter(remaining)
        : BackupDecision.of(Step.RETRY_REMOVE, Phase.DISCARDING, message)
            .recheckAfter(POLL_INTERVAL);
  }

  private Instant completionTime(GrpcCallStatus status) {
    String time = status.completionTime();
    return time == null ? view.now() : Instant.parse(time);
  }

  private static BackupDecision failed(String message) {
    return BackupDecision.of(Step.NONE, Phase.FAILED, message);
  }

  private static BackupDecision blockedBy(Phase phase, Blocker blocker) {
    return BackupDecision.of(Step.NONE, phase, "waiting until " + blocker.predicate())
        .waiting(blocker, POLL_INTERVAL);
  }

  private Blocker noPlugin() {
    return new Blocker("there is a plugin for \"%s\"".formatted(spec.type()), "upm plugin list");
  }

  private boolean isOverdue() {
    return remainingSeconds(view.backup().getSpec(), created(), view.now())
        .filter(seconds -> seconds <= 0)
        .isPresent();
  }

  /** Returns the seconds until the deadline, if there is one. */
  static Optional<Long> remainingSeconds(BackupSpec spec, Instant created, Instant now) {
    return spec.deadline()
        .map(deadline -> Duration.between(now, created.plus(deadline)).toSeconds());
  }

  private Instant created() {
    return Instant.parse(view.backup().getMetadata().getCreationTimestamp());
  }
}
