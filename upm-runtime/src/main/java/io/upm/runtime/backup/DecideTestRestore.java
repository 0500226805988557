package io.upm.runtime.backup;

import io.upm.api.Backup;
import io.upm.api.BackupSpec;
import io.upm.api.BackupStatus;
import io.upm.api.Conditions;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus;
import io.upm.api.Owners;
import io.upm.api.TrialStatus;
import io.upm.api.TrialStatus.Phase;
import io.upm.api.UnitSet;
import io.upm.api.UnitStatus;
import io.upm.api.VerifySpec;
import io.upm.runtime.backup.TestRestoreDecision.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides the next step for the test restore of a Backup ({@code status.trial}). Has no side
 * effects.
 *
 * <ol>
 *   <li>The status records that an object may exist before it is created. Names are derived from
 *       the Backup's uid, so after any crash every object is known and is created only once.
 *   <li>The result is recorded before anything is deleted, and the test restore ends when
 *       everything is gone.
 *   <li>A UnitSet that the Backup does not own is never deleted.
 *   <li>If the Backup is discarded, its test restore is ended first.
 * </ol>
 */
final class DecideTestRestore {
  /** Changes of UnitSets trigger no event here, so they are polled. */
  static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

  /** Time for a write to reach the cache. */
  static final Duration NEXT_STEP_DELAY = Duration.ofSeconds(1);

  private final TestRestoreView view;
  private final Backup backup;

  private DecideTestRestore(TestRestoreView view) {
    this.view = view;
    this.backup = view.backup();
  }

  /** Returns whether a test restore must be started or continued. */
  static boolean needsWork(Backup backup) {
    BackupStatus status = backup.getStatus();
    if (status == null || !status.finished()) {
      return false;
    }
    TrialStatus trial = status.trial();
    if (trial == null) {
      return isRequested(backup.getSpec()) && status.phase() == BackupStatus.Phase.SUCCEEDED;
    }
    return trial.inProgress() || (!trial.ended() && !backup.getSpec().discarded());
  }

  static boolean isRequested(BackupSpec spec) {
    return spec.verify() != null && !spec.discarded();
  }

  static TestRestoreDecision decide(TestRestoreView view) {
    var decide = new DecideTestRestore(view);
    TrialStatus trial = view.trial();
    return trial == null || !trial.inProgress() ? decide.begin() : decide.proceed(trial);
  }

  /** Fails the test restore because the API server permanently refuses one of its objects. */
  static TestRestoreDecision refused(TestRestoreView view, TrialStatus trial, String reason) {
    return new DecideTestRestore(view).failed(trial, reason);
  }

  private TestRestoreDecision begin() {
    if (!isRequested(backup.getSpec())) {
      return finish(TrialStatus.pending("it was not started, because spec.verify was removed"));
    }
    if (!view.pluginAvailable()) {
      return pending(
          "waiting until there is a plugin for \"%s\"".formatted(backup.getSpec().type()));
    }
    if (view.check().isEmpty()) {
      return impossible(
          "its plugin has no action that checks the data of a %s"
              .formatted(backup.getSpec().action()));
    }
    if (view.original().isEmpty()) {
      return impossible(
          "the backup's UnitSet doesn't exist, and is needed as the template for the"
              + " test restore");
    }
    if (view.blockedBy().isPresent()) {
      return pending(
          ("waiting for the test restore of Backup %s: only one runs at a time in a" + " namespace")
              .formatted(view.blockedBy().get()));
    }
    String set = TestRestoreObjects.setName(backup);
    return new TestRestoreDecision(
        Step.NONE,
        TrialStatus.starting(
            "creating UnitSet %s".formatted(set), Conditions.time(view.now()), set),
        Optional.of(NEXT_STEP_DELAY));
  }

  private TestRestoreDecision pending(String message) {
    return new TestRestoreDecision(
        Step.NONE, TrialStatus.pending(message), Optional.of(POLL_INTERVAL));
  }

  private TestRestoreDecision impossible(String reason) {
    return finish(TrialStatus.pending(reason).withResult(false, Map.of()));
  }

  private TestRestoreDecision finish(TrialStatus trial) {
    return new TestRestoreDecision(
        Step.NONE, trial.finishedAt(Conditions.time(view.now())), Optional.empty());
  }

  private TestRestoreDecision proceed(TrialStatus trial) {
    if (trial.phase() == Phase.REMOVING) {
      return remove(trial);
    }
    if (!isRequested(backup.getSpec())) {
      return conclude(trial, null, Map.of(), "it was cancelled, because it is no longer requested");
    }
    Optional<UnitSet> set = view.temporary().set();
    if (set.isPresent() && !Owners.controls(backup, set.get())) {
      // The UnitSet is not deleted, because this Backup does not own it.
      return finish(
          trial
              .withPhase(
                  Phase.FAILED,
                  "UnitSet %s already exists and doesn't belong to this Backup"
                      .formatted(name(trial)))
              .withResult(false, Map.of()));
    }
    TestRestoreDecision next =
        trial.phase() == Phase.STARTING ? start(trial, set) : whileRunning(trial, set);
    return isOverdue(trial) && next.status().passed() == null
        ? failed(trial, "did not finish within %d s: %s".formatted(limit(), trial.message()))
        : next;
  }

  private TestRestoreDecision start(TrialStatus trial, Optional<UnitSet> set) {
    return set.isPresent()
        ? step(Step.NONE, trial.withPhase(Phase.RESTORING, "waiting for UnitSet " + name(trial)))
        : step(Step.CREATE_SET, trial);
  }

  private TestRestoreDecision whileRunning(TrialStatus trial, Optional<UnitSet> set) {
    if (set.isEmpty() || set.get().getMetadata().getDeletionTimestamp() != null) {
      return failed(trial, "UnitSet %s was deleted during the test restore".formatted(name(trial)));
    }
    return trial.phase() == Phase.CHECKING ? check(trial) : restore(trial);
  }

  private TestRestoreDecision restore(TrialStatus trial) {
    Optional<String> invalid = view.temporary().whyInvalid();
    if (invalid.isPresent()) {
      return failed(trial, "cannot create a UnitSet for the test restore: " + invalid.get());
    }
    Optional<GrpcCallStatus> restored = view.temporary().endedRestore();
    if (restored.filter(call -> call.phase() != GrpcCallStatus.Phase.SUCCEEDED).isPresent()) {
      return failed(trial, "the restore failed: " + restored.get().message());
    }
    Optional<UnitStatus> unit = view.temporary().unit().map(one -> one.getStatus());
    if (restored.isPresent() && view.temporary().isReady()) {
      return step(
          Step.NONE,
          trial
              .withRestoreSeconds(seconds(restored.get()))
              .withPhase(Phase.CHECKING, "checking the restored data in " + name(trial)));
    }
    String message =
        unit.map(UnitStatus::waitingFor)
            .map(one -> "the restored Unit is waiting: " + one.predicate())
            .orElse("waiting for UnitSet " + name(trial));
    return poll(Step.NONE, trial.withPhase(Phase.RESTORING, message));
  }

  private TestRestoreDecision check(TrialStatus trial) {
    Optional<GrpcCall> checkCall = view.checkCall();
    if (checkCall.isEmpty()) {
      return view.check().isPresent()
          ? step(Step.CREATE_CHECK, trial)
          : poll(
              Step.NONE,
              trial.withPhase(
                  Phase.CHECKING,
                  "waiting for a plugin of \"%s\" that checks data"
                      .formatted(backup.getSpec().type())));
    }
    GrpcCallStatus status = checkCall.get().getStatus();
    if (status == null || !status.ended()) {
      String message = status == null || status.message() == null ? "" : status.message();
      return poll(
          Step.NONE,
          trial.withPhase(
              Phase.CHECKING, message.isEmpty() ? "checking the restored data" : message));
    }
    String message = Objects.requireNonNullElse(status.message(), "");
    return status.phase() == GrpcCallStatus.Phase.SUCCEEDED
        ? conclude(trial, true, status.values(), "restored and verified: " + message)
        : conclude(trial, false, status.values(), "restored, but the check failed: " + message);
  }

  private TestRestoreDecision failed(TrialStatus trial, String reason) {
    return conclude(trial, false, Map.of(), reason);
  }

  private TestRestoreDecision conclude(
      TrialStatus trial, @Nullable Boolean passed, Map<String, String> values, String message) {
    return step(Step.NONE, trial.withPhase(Phase.REMOVING, message).withResult(passed, values));
  }

  private TestRestoreDecision remove(TrialStatus trial) {
    Optional<UnitSet> set = view.temporary().set().filter(one -> Owners.controls(backup, one));
    if (set.isPresent()) {
      return poll(
          set.get().getMetadata().getDeletionTimestamp() == null ? Step.REMOVE_SET : Step.NONE,
          trial);
    }
    return view.temporary().hasNoData() ? finish(trial) : poll(Step.NONE, trial);
  }

  private static TestRestoreDecision step(Step step, TrialStatus trial) {
    return new TestRestoreDecision(step, trial, Optional.of(NEXT_STEP_DELAY));
  }

  private static TestRestoreDecision poll(Step step, TrialStatus trial) {
    return new TestRestoreDecision(step, trial, Optional.of(POLL_INTERVAL));
  }

  private static String name(TrialStatus trial) {
    return Objects.requireNonNullElse(trial.unitSet(), "");
  }

  private @Nullable Long seconds(GrpcCallStatus call) {
    return RestoreDuration.of(call, view.temporary().unit())
        .map(RestoreDuration::seconds)
        .orElse(null);
  }

  private boolean isOverdue(TrialStatus trial) {
    return remainingSeconds(trial, backup.getSpec(), view.now()) <= 0
        && (hasOwnTimeout(backup.getSpec()) || !hasProgressed());
  }

  static boolean hasOwnTimeout(BackupSpec spec) {
    return spec.verify() != null && spec.verify().timeoutSeconds() != null;
  }

  /** Whether a call has reported progress within the timeout. */
  private boolean hasProgressed() {
    return Stream.concat(view.temporary().restores().stream(), view.checkCall().stream())
        .flatMap(call -> LastWrite.of(call).stream())
        .anyMatch(view.now().minusSeconds(limit())::isBefore);
  }

  private long limit() {
    return limit(backup.getSpec()).toSeconds();
  }

  private static Duration limit(BackupSpec spec) {
    return Optional.ofNullable(spec.verify()).map(VerifySpec::timeout).orElse(Duration.ZERO);
  }

  /** Returns the seconds until the test restore times out. */
  static long remainingSeconds(TrialStatus trial, BackupSpec spec, Instant now) {
    Instant began = trial.startTime() == null ? now : Instant.parse(trial.startTime());
    return Duration.between(now, began.plus(limit(spec))).toSeconds();
  }
}
