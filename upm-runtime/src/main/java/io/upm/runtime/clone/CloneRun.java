package io.upm.runtime.clone;

import io.upm.api.Clone;
import io.upm.api.CloneSpec;
import io.upm.api.CloneStatus.Attempt;
import io.upm.api.CloneStatus.CopiedData;
import io.upm.api.CloneStatus.Step;
import io.upm.api.Conditions;
import io.upm.api.GrpcCallStatus;
import io.upm.api.RestoreFromSpec;
import io.upm.runtime.backup.TemporarySet;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A Clone in one of its attempts, and the transitions that the steps share. Has no side effects.
 *
 * @param data the copy that the clone has, or had before its set was removed
 */
record CloneRun(Clone resource, Attempt attempt, Optional<CopiedData> data, Instant now) {
  /** A Pod or a volume that hasn't started by then is unlikely to. */
  private static final Duration START_TIMEOUT = Duration.ofMinutes(10);

  private static final int MAX_INTERRUPTIONS = 2;

  CloneObjects objects() {
    return new CloneObjects(resource, attempt.number());
  }

  String name() {
    return resource.getMetadata().getName();
  }

  /** A schedule would otherwise copy the same past again and again. */
  CloneSpec spec() {
    return attempt.scheduled() ? resource.getSpec().ofPresent() : resource.getSpec();
  }

  CopiedData copy() {
    return Objects.requireNonNull(attempt.data());
  }

  RestoreFromSpec restoreFrom() {
    return Objects.requireNonNull(attempt.restoreFrom());
  }

  /**
   * Whether a refresh has failed after the set's removal, and the previous data are brought back.
   */
  boolean reverts() {
    return attempt.failure() != null;
  }

  boolean hasLasted(Duration limit) {
    return now.isAfter(Instant.parse(attempt.since()).plus(limit));
  }

  CloneDecision stay(String message) {
    return new CloneDecision(attempt, data, message, List.of());
  }

  CloneDecision enter(Step step) {
    return enter(step, attempt.data(), attempt.restoreFrom());
  }

  CloneDecision enter(Step step, @Nullable CopiedData copy, @Nullable RestoreFromSpec from) {
    return new CloneDecision(
        next(step, copy, from, attempt.failure(), attempt.interruptions()), data, "", List.of());
  }

  /** The clone now serves the attempt's copy. */
  CloneDecision serve() {
    return new CloneDecision(enter(Step.USERS).attempt(), Optional.of(copy()), "", List.of());
  }

  /** Gives up. If the previous set is gone by now, it is restored from its snapshot first. */
  CloneDecision fail(String cause) {
    return fail(cause, /* interruptions= */ 0);
  }

  private CloneDecision fail(String cause, int interruptions) {
    boolean isRemoved = attempt.step() == Step.RESTORE && data.isPresent();
    if (isRemoved && !reverts()) {
      RestoreFromSpec previous =
          RestoreFromSpec.ofSnapshot(objects().previousSnapshot(), /* parameters= */ null);
      return new CloneDecision(
          next(Step.REMOVAL, data.get(), previous, cause, 0), data, "", List.of());
    }
    String message =
        !reverts()
            ? cause
            : "%s. The previous data are in VolumeSnapshot %s, and can't be restored: %s"
                .formatted(
                    Conditions.withoutPeriod(String.valueOf(attempt.failure())),
                    objects().previousSnapshot(),
                    cause);
    return new CloneDecision(
        next(Step.CLEANUP, null, null, message, interruptions),
        data.filter(_ -> !reverts()),
        "",
        List.of());
  }

  /**
   * Follows the restore of a set that exists.
   *
   * @param volumeError the provisioner's last error about one of its PVCs
   * @param onReady gives the decision once its server answers
   */
  CloneDecision follow(
      TemporarySet restored, Optional<String> volumeError, Supplier<CloneDecision> onReady) {
    if (restored.whyInvalid().isPresent()) {
      return fail("The copy of the source's spec is invalid: " + restored.whyInvalid().get());
    }
    Optional<GrpcCallStatus> ended = restored.endedRestore();
    if (ended.isPresent() && ended.get().phase() != GrpcCallStatus.Phase.SUCCEEDED) {
      boolean isRepeated =
          Objects.requireNonNullElse(ended.get().attempt(), 1) > 1
              && attempt.interruptions() < MAX_INTERRUPTIONS;
      return fail(
          String.valueOf(ended.get().message()), isRepeated ? attempt.interruptions() + 1 : 0);
    }
    if (ended.isPresent() && restored.isReady()) {
      return onReady.get();
    }
    // Other errors, such as timeouts, are usual while a large volume is created.
    if (volumeError.filter(error -> error.contains("code = ResourceExhausted")).isPresent()) {
      return fail(
          "The storage has no capacity for its volume: "
              + volumeError.get().replaceFirst("(?s).* desc = ", ""));
    }
    String progress =
        volumeError
            .map("its volume can't be created yet: "::concat)
            .orElseGet(() -> restored.progress(now));
    boolean isRestoring = ended.isEmpty() && !restored.restores().isEmpty();
    Instant since =
        Instant.parse(ended.map(GrpcCallStatus::completionTime).orElse(attempt.since()));
    if (!isRestoring && now.isAfter(since.plus(START_TIMEOUT))) {
      return fail("The copy's server didn't start within ten minutes: " + progress);
    }
    return stay(progress.isEmpty() ? "creating its volume and its Pod" : progress);
  }

  private Attempt next(
      Step step,
      @Nullable CopiedData copy,
      @Nullable RestoreFromSpec from,
      @Nullable String failure,
      int interruptions) {
    return new Attempt(
        attempt.number(),
        attempt.request(),
        attempt.startTime(),
        step,
        Conditions.time(now),
        copy,
        from,
        failure,
        interruptions,
        attempt.scheduled());
  }
}
