package io.upm.runtime.backup;

import io.upm.api.TrialStatus;
import java.time.Duration;
import java.util.Optional;

/**
 * The decision for a test restore.
 *
 * @param step the step to perform now
 * @param status the status to report
 * @param recheck when to reconcile again without an event
 */
record TestRestoreDecision(Step step, TrialStatus status, Optional<Duration> recheck) {
  /** The step to perform. */
  enum Step {
    NONE,
    /** Create the UnitSet, unless it exists. */
    CREATE_SET,
    /** Create the call that checks the data, unless it exists. */
    CREATE_CHECK,
    /** Delete the UnitSet. */
    REMOVE_SET
  }
}
