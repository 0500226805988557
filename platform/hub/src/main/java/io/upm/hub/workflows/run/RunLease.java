package io.upm.hub.workflows.run;

import java.util.Optional;

/**
 * One replica's right to work on a run. Each takeover increments the token, and each write to the
 * store checks it. A request to cancel ends the lease too, so that the run is read again.
 *
 * @param wakes how often the run had been woken when it was read
 */
record RunLease(RunStore store, long ticket, long token, long wakes) {
  /** The replica must drop what it knows about the run. */
  static final class Lost extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Lost() {
      super(null, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
    }
  }

  /**
   * @throws Lost unless the lease is still valid
   */
  void confirm() {
    store.confirm(this);
  }

  /** Locks all targets of a plan, or else none, and returns the run that is in the way. */
  Optional<RunStore.Blocker> lockTargets(RunPlan plan) {
    return store.lockTargets(this, plan);
  }
}
