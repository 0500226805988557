package io.upm.runtime.steps;

import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallSpec;
import io.upm.api.GrpcCallStatus;
import io.upm.api.UnitStatus;
import io.upm.operations.operation.ActionCall;
import io.upm.records.recovery.RecoveryCodec;
import io.upm.records.time.ExponentialBackoff;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Decides about the attempts of one step. Each attempt is a numbered GrpcCall of its own, because
 * the next one may have to run on a new primary. Has no side effects.
 */
public record StepAttempts(StepCalls calls, String step, int maxAttempts) {
  /** A failover or a Pod's start passes through states that look like problems, and are none. */
  private static final Duration LASTING_WAIT = Duration.ofSeconds(30);

  private static final Duration LASTING_ACTION = Duration.ofSeconds(2);

  /** A failover explains this many failed attempts, so the progress doesn't show them. */
  private static final int QUIET_ATTEMPTS = 2;

  /** The pauses double, so that the attempts outlast a slow failover. */
  private static final ExponentialBackoff PAUSES =
      new ExponentialBackoff(Duration.ofSeconds(2), Duration.ofSeconds(64));

  /** The state of the step. */
  public sealed interface State {}

  /**
   * The step is not finished.
   *
   * @param detail its progress or what it waits for; may be empty
   */
  public record Running(String detail, List<Write> writes) implements State {}

  public record Done(Map<String, String> values, String message) implements State {}

  /** The step was refused, or its last attempt has failed. */
  public record GivenUp(String cause) implements State {}

  /**
   * Returns the state, with the writes that start the next attempt if one is due.
   *
   * @param desired the call for the unit that should run the step now; empty while none can
   */
  public State decide(Optional<GrpcCallSpec> desired) {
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
        ? new Running("the primary has changed", List.of(new Write(Write.Verb.CANCEL, last)))
        : new Running(progressOf(last, calls.now()), List.of());
  }

  private State afterAttempt(int attempt, GrpcCallStatus status, Optional<GrpcCallSpec> desired) {
    if (status.phase() == GrpcCallStatus.Phase.SUCCEEDED) {
      return RecoveryCodec.decodeRefusal(status.values())
          .<State>map(GivenUp::new)
          .orElseGet(
              () -> new Done(status.values(), Objects.requireNonNullElse(status.message(), "")));
    }
    if (status.conditions().stream()
        .anyMatch(one -> GrpcCallStatus.UNKNOWN_ACTION.equals(one.getReason()))) {
      return new GivenUp("The set's version of its plugin lacks the action for this step.");
    }
    if (attempt == maxAttempts) {
      return new GivenUp(
          attempt == 1
              ? String.valueOf(status.message())
              : "The last of %d attempts has failed: %s".formatted(attempt, status.message()));
    }
    boolean isDue =
        status.completionTime() == null
            || !Instant.parse(status.completionTime())
                .plus(PAUSES.delayAfter(attempt))
                .isAfter(calls.now());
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
    return desired
        .map(spec ->
            new Running(
                "",
                List.of(
                    new Write(Write.Verb.CREATE, calls.build(calls.name(step, attempt), spec)))))
        .orElseGet(() ->
            new Running(
                "waiting for a ready primary; upm status %s says why there is none"
                    .formatted(calls.unitSet()),
                List.of()));
  }

  public boolean hasStarted() {
    return IntStream.rangeClosed(1, maxAttempts).anyMatch(attempt -> find(attempt).isPresent());
  }

  private Optional<GrpcCall> find(int attempt) {
    String name = calls.name(step, attempt);
    return calls.existing().stream()
        .filter(call -> call.getMetadata().getName().equals(name))
        .findFirst();
  }

  /** Returns a call's progress or a wait that has lasted, and otherwise nothing. */
  public static String progressOf(GrpcCall call, Instant now) {
    GrpcCallStatus status = call.getStatus();
    if (status == null) {
      return "";
    }
    String message = ActionCall.checkProgress(call).message();
    if (status.waitingFor() != null) {
      return hasLasted(status.waitingFor(), now) ? "waiting until " + message : "";
    }
    // A step without figures, such as a masking script, is named once it takes a while.
    boolean hasLasted =
        status.phase() == GrpcCallStatus.Phase.RUNNING
            && status.startTime() != null
            && Instant.parse(status.startTime()).plus(LASTING_ACTION).isBefore(now);
    return status.progress() != null || hasLasted ? message : "";
  }

  public static boolean hasLasted(UnitStatus.WaitingFor wait, Instant now) {
    return Instant.parse(wait.since()).plus(LASTING_WAIT).isBefore(now);
  }
}
