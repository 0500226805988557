package io.upm.runtime.backup;

import io.upm.api.BackupStatus.Phase;
import io.upm.runtime.backup.BackupView.Candidate;
import java.time.Duration;
import java.util.Optional;

/**
 * The decision for a Backup.
 *
 * @param step the step to perform now
 * @param phase the phase to report
 * @param message the message to report
 * @param unit the target Unit, if a call is created
 * @param blocker what it is waiting for, and what the user can do
 * @param recheck when to reconcile again without an event
 */
record BackupDecision(
    Step step,
    Phase phase,
    String message,
    Optional<Candidate> unit,
    Optional<Blocker> blocker,
    Optional<Duration> recheck) {
  /** The step to perform. */
  enum Step {
    NONE,
    /** Create the backup call, unless it exists. */
    CREATE_CALL,
    /** Cancel the backup call. */
    CANCEL,
    /** Create the call that deletes the stored data, unless it exists. */
    REMOVE,
    /** Delete the failed discard call, so that a new one is created. */
    RETRY_REMOVE,
    /** Delete the Backup object, because no stored data remains. */
    DELETE
  }

  /**
   * The awaited state, as a clause.
   *
   * @param unblock what the user can do
   */
  record Blocker(String predicate, String unblock) {}

  static BackupDecision of(Step step, Phase phase, String message) {
    return new BackupDecision(
        step, phase, message, Optional.empty(), Optional.empty(), Optional.empty());
  }

  BackupDecision onUnit(Candidate chosen) {
    return new BackupDecision(step, phase, message, Optional.of(chosen), blocker, recheck);
  }

  BackupDecision recheckAfter(Duration after) {
    return new BackupDecision(step, phase, message, unit, blocker, Optional.of(after));
  }

  BackupDecision waiting(Blocker blocker, Duration after) {
    return new BackupDecision(step, phase, message, unit, Optional.of(blocker), Optional.of(after));
  }
}
