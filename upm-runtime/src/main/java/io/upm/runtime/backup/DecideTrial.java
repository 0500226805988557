package io.upm.runtime.backup;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.Backup;
import io.upm.api.BackupSpec;
import io.upm.api.BackupStatus;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus;
import io.upm.api.Owners;
import io.upm.api.TrialStatus;
import io.upm.api.TrialStatus.Phase;
import io.upm.api.UnitSet;
import io.upm.api.UnitStatus;
import io.upm.api.VerifySpec;
import io.upm.runtime.backup.TrialDecision.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides the next step for the test restore of a Backup ({@code status.trial}). Pure.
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
final class DecideTrial {
  /** Changes of UnitSets trigger no event here, so they are polled. */
  static final Duration PAUSE = Duration.ofSeconds(5);

  /** Time for a write to reach the cache. */
  static final Duration NEXT = Duration.ofSeconds(1);

  private final TrialView view;
  private final Backup backup;

  private DecideTrial(TrialView view) {
    this.view = view;
    this.backup = view.backup();
  }

  /** Returns whether a test restore must be started or continued. */
  static boolean concerns(Backup backup) {
    BackupStatus status = backup.getStatus();
    if (status == null || !status.over()) {
      return false;
    }
    TrialStatus trial = status.trial();
    if (trial == null) {
      return wanted(backup.getSpec()) && status.phase() == BackupStatus.Phase.SUCCEEDED;
    }
    return trial.begun() || (!trial.ended() && !backup.getSpec().discarded());
  }

  static boolean wanted(BackupSpec spec) {
    return spec.verify() != null && !spec.discarded();
  }

  static TrialDecision decide(TrialView view) {
    var decide = new DecideTrial(view);
    TrialStatus trial = view.trial();
    return trial == null || !trial.begun() ? decide.begin() : decide.goOn(trial);
  }

  /** Fails the test restore because the API server permanently refuses one of its objects. */
  static TrialDecision refused(TrialView view, TrialStatus trial, String why) {
    return new DecideTrial(view).failed(trial, why);
  }

  private TrialDecision begin() {
    if (!wanted(backup.getSpec())) {
      return over(TrialStatus.pending("it was not started, because spec.verify was removed"));
    }
    if (!view.pluginThere()) {
      return pending(
          "waiting until there is a plugin for \"%s\"".formatted(backup.getSpec().type()));
    }
    if (view.check().isEmpty()) {
      return never(
          "its plugin has no action that checks the data of a %s"
              .formatted(backup.getSpec().action()));
    }
    if (view.original().isEmpty()) {
      return never(
          "the backup's UnitSet doesn't exist, and is needed as the template for the"
              + " test restore");
    }
    if (view.before().isPresent()) {
      return pending(
          ("waiting for the test restore of Backup %s: only one runs at a time in a" + " namespace")
              .formatted(view.before().get()));
    }
    String set = TrialObjects.setName(backup);
    return new TrialDecision(
        Step.NONE,
        TrialStatus.starting(
            "creating UnitSet %s".formatted(set), Conditions.time(view.now()), set),
        Optional.of(NEXT));
  }

  private TrialDecision pending(String message) {
    return new TrialDecision(Step.NONE, TrialStatus.pending(message), Optional.of(PAUSE));
  }

  private TrialDecision never(String why) {
    return over(TrialStatus.pending(why).judged(false, Map.of()));
  }

  private TrialDecision over(TrialStatus trial) {
    return new TrialDecision(Step.NONE, trial.over(Conditions.time(view.now())), Optional.empty());
  }

  private TrialDecision goOn(TrialStatus trial) {
    if (trial.phase() == Phase.REMOVING) {
      return remove(trial);
    }
    if (!wanted(backup.getSpec())) {
      return judged(trial, null, Map.of(), "it was cancelled, because it is no longer requested");
    }
    Optional<UnitSet> set = view.made().set();
    if (set.isPresent() && !Owners.controls(backup, set.get())) {
      // The UnitSet is not deleted, because this Backup does not own it.
      return over(
          trial
              .now(
                  Phase.FAILED,
                  "UnitSet %s already exists and doesn't belong to this Backup"
                      .formatted(name(trial)))
              .judged(false, Map.of()));
    }
    TrialDecision next = trial.phase() == Phase.STARTING ? start(trial, set) : underWay(trial, set);
    return isOverdue(trial) && next.status().passed() == null
        ? failed(trial, "did not finish within %d s: %s".formatted(limit(), trial.message()))
        : next;
  }

  private TrialDecision start(TrialStatus trial, Optional<UnitSet> set) {
    return set.isPresent()
        ? step(Step.NONE, trial.now(Phase.RESTORING, "waiting for UnitSet " + name(trial)))
        : step(Step.MAKE_SET, trial);
  }

  private TrialDecision underWay(TrialStatus trial, Optional<UnitSet> set) {
    if (set.isEmpty() || set.get().getMetadata().getDeletionTimestamp() != null) {
      return failed(trial, "UnitSet %s was deleted during the test restore".formatted(name(trial)));
    }
    return trial.phase() == Phase.CHECKING ? check(trial) : restore(trial, set.get());
  }

  private TrialDecision restore(TrialStatus trial, UnitSet set) {
    Optional<Condition> invalid =
        Optional.ofNullable(set.getStatus())
            .flatMap(status -> Conditions.find(status.conditions(), ConditionTypes.VALID))
            .filter(valid -> Conditions.FALSE.equals(valid.getStatus()));
    if (invalid.isPresent()) {
      return failed(
          trial, "cannot create a UnitSet for the test restore: " + invalid.get().getMessage());
    }
    Optional<GrpcCallStatus> restored =
        view.made().restores().stream()
            .map(call -> call.getStatus())
            .filter(Objects::nonNull)
            .filter(GrpcCallStatus::ended)
            .findFirst();
    if (restored.filter(call -> call.phase() != GrpcCallStatus.Phase.SUCCEEDED).isPresent()) {
      return failed(trial, "the restore failed: " + restored.get().message());
    }
    Optional<UnitStatus> unit = view.made().unit().map(one -> one.getStatus());
    if (restored.isPresent()
        && unit.filter(is -> is.phase() == UnitStatus.Phase.READY).isPresent()) {
      return step(
          Step.NONE,
          trial
              .restored(seconds(restored.get()))
              .now(Phase.CHECKING, "checking the restored data in " + name(trial)));
    }
    String waits =
        unit.map(UnitStatus::waitingFor)
            .map(one -> "the restored Unit is waiting: " + one.predicate())
            .orElse("waiting for UnitSet " + name(trial));
    return again(Step.NONE, trial.now(Phase.RESTORING, waits));
  }

  private TrialDecision check(TrialStatus trial) {
    Optional<GrpcCall> checker = view.made().checker();
    if (checker.isEmpty()) {
      return view.check().isPresent()
          ? step(Step.MAKE_CHECK, trial)
          : again(
              Step.NONE,
              trial.now(
                  Phase.CHECKING,
                  "waiting for a plugin of \"%s\" that checks data"
                      .formatted(backup.getSpec().type())));
    }
    GrpcCallStatus status = checker.get().getStatus();
    if (status == null || !status.ended()) {
      String message = status == null || status.message() == null ? "" : status.message();
      return again(
          Step.NONE,
          trial.now(Phase.CHECKING, message.isEmpty() ? "checking the restored data" : message));
    }
    String message = Objects.requireNonNullElse(status.message(), "");
    return status.phase() == GrpcCallStatus.Phase.SUCCEEDED
        ? judged(trial, true, status.values(), "restored and verified: " + message)
        : judged(trial, false, status.values(), "restored, but the check failed: " + message);
  }

  private TrialDecision failed(TrialStatus trial, String why) {
    return judged(trial, false, Map.of(), why);
  }

  private TrialDecision judged(
      TrialStatus trial, @Nullable Boolean passed, Map<String, String> values, String message) {
    return step(Step.NONE, trial.now(Phase.REMOVING, message).judged(passed, values));
  }

  private TrialDecision remove(TrialStatus trial) {
    Optional<UnitSet> set = view.made().set().filter(one -> Owners.controls(backup, one));
    if (set.isPresent()) {
      return again(
          set.get().getMetadata().getDeletionTimestamp() == null ? Step.REMOVE_SET : Step.NONE,
          trial);
    }
    boolean gone = view.made().unit().isEmpty() && view.made().claims().isEmpty();
    return gone ? over(trial) : again(Step.NONE, trial);
  }

  private static TrialDecision step(Step step, TrialStatus trial) {
    return new TrialDecision(step, trial, Optional.of(NEXT));
  }

  private static TrialDecision again(Step step, TrialStatus trial) {
    return new TrialDecision(step, trial, Optional.of(PAUSE));
  }

  private static String name(TrialStatus trial) {
    return Objects.requireNonNullElse(trial.unitSet(), "");
  }

  private static @Nullable Long seconds(GrpcCallStatus call) {
    return call.startTime() == null || call.completionTime() == null
        ? null
        : Duration.between(Instant.parse(call.startTime()), Instant.parse(call.completionTime()))
            .toSeconds();
  }

  private boolean isOverdue(TrialStatus trial) {
    return left(trial, backup.getSpec(), view.now()) <= 0;
  }

  private long limit() {
    return limit(backup.getSpec()).toSeconds();
  }

  private static Duration limit(BackupSpec spec) {
    return Optional.ofNullable(spec.verify()).map(VerifySpec::limit).orElse(Duration.ZERO);
  }

  /** Returns the seconds until the test restore times out. */
  static long left(TrialStatus trial, BackupSpec spec, Instant now) {
    Instant began = trial.startTime() == null ? now : Instant.parse(trial.startTime());
    return Duration.between(now, began.plus(limit(spec))).toSeconds();
  }
}
