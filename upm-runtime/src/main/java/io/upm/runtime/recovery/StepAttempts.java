package io.upm.runtime.recovery;

import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallSpec;
import io.upm.api.GrpcCallStatus;
import io.upm.api.UnitStatus;
import io.upm.operations.operation.ActionCall;
import io.upm.records.recovery.RecoveryCodec;
import io.upm.records.time.ExponentialBackoff;
import io.upm.runtime.recovery.RecoveryDecision.Verb;
import io.upm.runtime.recovery.RecoveryDecision.Write;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Decides about the attempts of one step of a Recovery. Each attempt is a numbered GrpcCall of its
 * own, because the next one may have to run on a new primary. Has no side effects.
 */
record StepAttempts(RecoveryObservation observed, String step, int maxAttempts) {
  /** A failover or a Pod's start passes through states that look like problems, and are none. */
  private static final Duration LASTING_WAIT = Duration.ofSeconds(30);

  /** A failover explains this many failed attempts, so the progress doesn't show them. */
  private static final int QUIET_ATTEMPTS = 2;

  /** The pauses double, so that the attempts outlast a slow failover. */
  private static final ExponentialBackoff PAUSES =
      new ExponentialBackoff(Duration.ofSeconds(2), Duration.ofSeconds(64));

  /** The state of the step. */
  sealed interface State {}

  /**
   * The step is not finished.
   *
   * @param detail its progress or what it waits for; may be empty
   */
  record Running(String detail, List<Write> writes) implements State {}

  record Done(Map<String, String> values) implements State {}

  /** The step was refused, or its last attempt has failed. */
  record GivenUp(String cause) implements State {}

  /**
   * Returns the state, with the writes that start the next attempt if one is due.
   *
   * @param desired the call for the unit that should run the step now; empty while none can
   */
  State decide(Optional<GrpcCallSpec> desired) {
    int attempt =
        IntStream.rangeClosed(1, maxAttempts)
            .filter(number -> find(number).isPresent())
            .max()
            .orElse(0);
    GrpcCall last = find(attempt).orElse(null);
    if (last == null) {
      return start(1, desired);
    }
    GrpcCallStatus status = last.getStatus();
    if (status != null && status.ended()) {
      return afterAttempt(attempt, status, desired);
    }
    if (last.getSpec().cancelled()) {
      // Its agent may never answer again, and its server can no longer write.
      return attempt < maxAttempts
          ? start(attempt + 1, desired)
          : new GivenUp("The primary has changed too often.");
    }
    boolean hasMoved =
        desired.filter(next -> !next.targetUnit().equals(last.getSpec().targetUnit())).isPresent();
    return hasMoved
        ? new Running("the primary has changed", List.of(new Write(Verb.CANCEL, last)))
        : new Running(progressOf(last, observed.now()), List.of());
  }

  private State afterAttempt(int attempt, GrpcCallStatus status, Optional<GrpcCallSpec> desired) {
    if (status.phase() == GrpcCallStatus.Phase.SUCCEEDED) {
      return RecoveryCodec.decodeRefusal(status.values())
          .<State>map(GivenUp::new)
          .orElseGet(() -> new Done(status.values()));
    }
    if (status.conditions().stream()
        .anyMatch(one -> GrpcCallStatus.UNKNOWN_ACTION.equals(one.getReason()))) {
      return new GivenUp("The set's version of its plugin can't recover a table or a database.");
    }
    if (attempt == maxAttempts) {
      return new GivenUp(
          "The last of %d attempts has failed: %s".formatted(attempt, status.message()));
    }
    boolean isDue =
        status.completionTime() == null
            || !Instant.parse(status.completionTime())
                .plus(PAUSES.delayAfter(attempt))
                .isAfter(observed.now());
    if (isDue) {
      return start(attempt + 1, desired);
    }
    return new Running(
        attempt <= QUIET_ATTEMPTS
            ? ""
            : "attempt %d of %d has failed: %s".formatted(attempt, maxAttempts, status.message()),
        List.of());
  }

  private State start(int attempt, Optional<GrpcCallSpec> desired) {
    var objects = new RecoveryObjects(observed.recovery());
    return desired
        .map(spec ->
            new Running(
                "",
                List.of(
                    new Write(Verb.CREATE, objects.call(objects.callName(step, attempt), spec)))))
        .orElseGet(() ->
            new Running(
                "waiting for a ready primary; upm status %s says why there is none"
                    .formatted(observed.recovery().getSpec().unitSet()),
                List.of()));
  }

  boolean hasStarted() {
    return IntStream.rangeClosed(1, maxAttempts).anyMatch(attempt -> find(attempt).isPresent());
  }

  private Optional<GrpcCall> find(int attempt) {
    String name = new RecoveryObjects(observed.recovery()).callName(step, attempt);
    return observed.calls().stream()
        .filter(call -> call.getMetadata().getName().equals(name))
        .findFirst();
  }

  /** Returns a call's progress or a wait that has lasted, and otherwise nothing. */
  static String progressOf(GrpcCall call, Instant now) {
    GrpcCallStatus status = call.getStatus();
    if (status == null) {
      return "";
    }
    String message = ActionCall.checkProgress(call).message();
    if (status.waitingFor() != null) {
      return hasLasted(status.waitingFor(), now) ? "waiting until " + message : "";
    }
    return status.progress() == null ? "" : message;
  }

  static boolean hasLasted(UnitStatus.WaitingFor wait, Instant now) {
    return Instant.parse(wait.since()).plus(LASTING_WAIT).isBefore(now);
  }
}
