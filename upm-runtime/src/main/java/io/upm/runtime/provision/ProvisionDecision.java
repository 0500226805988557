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
    FinalizerChange finalizer,
    boolean ready,
    String reason,
    String message,
    Optional<ProvisionCall> order,
    EngineRecord known,
    Optional<Blocker> blocker,
    Optional<Duration> recheck) {
  /** The step to perform. */
  enum Step {
    NONE,
    /** Create the call, unless it exists. */
    CREATE_CALL,
    /** Delete the failed call, so that a new one is created. */
    RETRY_CALL
  }

  /** The change to the finalizer. */
  enum FinalizerChange {
    NONE,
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
  record EngineRecord(
      Optional<AppliedStatus> applied,
      Optional<Instant> previousPasswordUntil,
      Optional<String> pendingCall) {}

  /**
   * The awaited state, as a clause.
   *
   * @param unblock what the user can do
   */
  record Blocker(String predicate, String unblock) {}

  static ProvisionDecision of(boolean ready, String reason, String message, EngineRecord known) {
    return new ProvisionDecision(
        Step.NONE,
        FinalizerChange.NONE,
        ready,
        reason,
        message,
        Optional.empty(),
        known,
        Optional.empty(),
        Optional.empty());
  }

  ProvisionDecision withStep(Step next, ProvisionCall call) {
    return new ProvisionDecision(
        next, finalizer, ready, reason, message, Optional.of(call), known, blocker, recheck);
  }

  ProvisionDecision withFinalizer(FinalizerChange next) {
    return new ProvisionDecision(
        step, next, ready, reason, message, order, known, blocker, recheck);
  }

  ProvisionDecision withWarning(String warning) {
    return new ProvisionDecision(
        step, finalizer, ready, reason, message + " " + warning, order, known, blocker, recheck);
  }

  ProvisionDecision waiting(Blocker blocker) {
    return new ProvisionDecision(
        step, finalizer, ready, reason, message, order, known, Optional.of(blocker), recheck);
  }

  /**
   * Returns a copy that is not ready if applications can't use the object yet. A change of what it
   * waits for triggers an event, so the recheck only repeats a refused write.
   */
  ProvisionDecision awaitingAccess(ClientAccess.Outcome access) {
    if (access.awaited().isEmpty()) {
      return this;
    }
    String cause = access.failed() ? DecideProvision.FAILED : DecideProvision.WAITING;
    return new ProvisionDecision(
            step, finalizer, false, cause, access.awaited().get(), order, known, blocker, recheck)
        .recheckAfter(Duration.ofMinutes(1));
  }

  /** Returns a copy that is rechecked after this delay, unless an earlier recheck is set. */
  ProvisionDecision recheckAfter(Duration after) {
    Duration soonest = recheck.filter(one -> one.compareTo(after) < 0).orElse(after);
    return new ProvisionDecision(
        step, finalizer, ready, reason, message, order, known, blocker, Optional.of(soonest));
  }
}
