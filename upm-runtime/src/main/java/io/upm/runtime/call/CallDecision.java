package io.upm.runtime.call;

import io.upm.api.GrpcCallStatus.Phase;
import io.upm.runtime.agent.OperationWatch.Report;
import java.time.Duration;
import java.util.Optional;

/**
 * The decision for a GrpcCall.
 *
 * @param step the step to perform now
 * @param phase the phase to report
 * @param message the message to report
 * @param attempt the attempt that this refers to
 * @param report the agent's last report
 * @param blocker what the call is waiting for
 * @param recheck when to reconcile again without an event
 */
record CallDecision(
    Step step,
    Phase phase,
    String message,
    int attempt,
    Optional<Report> report,
    Optional<CallView.Blocker> blocker,
    Optional<Duration> recheck) {
  /** The step to perform. */
  enum Step {
    NONE,
    /** Ask the agent to start the operation, unless it has already, and watch it. */
    BEGIN,
    /** Watch the operation without starting it. */
    FOLLOW,
    CANCEL,
    /** The call has ended. Stop watching it, and let the next call in the queue run. */
    FORGET,
    /** Delete the object, because its time to live has expired. */
    DELETE
  }
}
