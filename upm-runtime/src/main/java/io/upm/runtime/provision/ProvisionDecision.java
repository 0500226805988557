package io.upm.runtime.provision;

import io.upm.api.ProvisionStatus.AppliedStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The decision for a declared database or user.
 *
 * @param step the step to perform now
 * @param finalizer the change to the object's finalizer, made before the step
 * @param ready whether the engine matches the declaration
 * @param reason the condition's reason
 * @param message the condition's message
 * @param order the call that the step refers to, or that is awaited
 * @param known what is known about the engine afterwards
 * @param blocker what it is waiting for, and what the user can do
 * @param recheck when to reconcile again without an event
 */
record ProvisionDecision(
    Step step,
    Hold hold,
    boolean ready,
    String reason,
    String message,
    Optional<ProvisionOrder> order,
    Known known,
    Optional<Lacking> lacking,
    Optional<Duration> recheck) {
  /** The step to perform. */
  enum Step {
    NONE,
    /** Create the call, unless it exists. */
    MAKE,
    /** Delete the failed call, so that a new one is created. */
    MAKE_AGAIN
  }

  /** The change to the finalizer. */
  enum Hold {
    AS_IT_IS,
    ADD,
    REMOVE
  }

  /**
   * What has been applied to the engine.
   *
   * @param applied the last applied declaration, if any
   * @param previousPasswordUntil until when a previous password stays valid, if there is one
   * @param pendingCall name of a call that may have taken effect since, even if it no longer exists
   */
  record Known(
      Optional<AppliedStatus> applied, Optional<Instant> formerUntil, Optional<String> begun) {}

  /**
   * The awaited state, as a clause.
   *
   * @param unblock what the user can do
   */
  record Lacking(String predicate, String unblock) {}

  static ProvisionDecision is(boolean ready, String reason, String message, Known known) {
    return new ProvisionDecision(
        Step.NONE,
        Hold.AS_IT_IS,
        ready,
        reason,
        message,
        Optional.empty(),
        known,
        Optional.empty(),
        Optional.empty());
  }

  ProvisionDecision by(Step next, ProvisionOrder call) {
    return new ProvisionDecision(
        next, hold, ready, reason, message, Optional.of(call), known, lacking, recheck);
  }

  ProvisionDecision holding(Hold next) {
    return new ProvisionDecision(
        step, next, ready, reason, message, order, known, lacking, recheck);
  }

  ProvisionDecision waiting(Lacking what) {
    return new ProvisionDecision(
        step, hold, ready, reason, message, order, known, Optional.of(what), recheck);
  }

  /** Returns a copy that is rechecked after this delay, unless an earlier recheck is set. */
  ProvisionDecision again(Duration after) {
    Duration soonest = recheck.filter(one -> one.compareTo(after) < 0).orElse(after);
    return new ProvisionDecision(
        step, hold, ready, reason, message, order, known, lacking, Optional.of(soonest));
  }
}
