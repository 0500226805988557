package io.upm.runtime.provision;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.Conditions;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus;
import io.upm.api.Owners;
import io.upm.api.ProvisionSpec;
import io.upm.api.ProvisionStatus;
import io.upm.api.ProvisionStatus.AppliedStatus;
import io.upm.api.Reasons;
import io.upm.api.StandbyReasons;
import io.upm.runtime.kube.SecretKeys;
import io.upm.runtime.provision.ProvisionDecision.Blocker;
import io.upm.runtime.provision.ProvisionDecision.EngineRecord;
import io.upm.runtime.provision.ProvisionDecision.FinalizerChange;
import io.upm.runtime.provision.ProvisionDecision.Step;
import io.upm.spi.Problem;
import io.upm.spi.action.ProvisionDescriptor;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides the next step for a declared database or user. Has no side effects.
 *
 * <ol>
 *   <li>The declaration is compared by hash with what was last applied. No call is created while
 *       both are equal and the primary is the same.
 *   <li>A call is recorded in the status before it is created, and until its outcome is known. It
 *       may have taken effect, so reverting to the last applied declaration needs another call.
 *   <li>One call applies the declaration. Its name is derived from its purpose, so creating it is
 *       idempotent, and its action is idempotent too.
 *   <li>After a change of the primary, it is applied once on the new one, which may have missed it.
 *   <li>It is compared with the engine after a restart and periodically, and stays ready meanwhile.
 *       What was applied to a deleted set of the same name doesn't count.
 *   <li>A previous password stays valid for an overlap period, and is then discarded.
 *   <li>Only what was applied is dropped, and only on request. Nothing waits for a deleted engine,
 *       and nothing is dropped that another object declares.
 *   <li>After a user's drop, its sessions are ended on all other units that may be running.
 * </ol>
 */
final class DecideProvision {
  static final String APPLIED = "Applied";
  static final String APPLYING = "Applying";
  static final String FAILED = "Failed";
  static final String INVALID = "Invalid";
  static final String WAITING = "Waiting";
  static final String DROPPING = "Dropping";

  /** Changes of Units trigger no event here, and polling is enough. */
  static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

  /** The delay between recording a call and creating it. A status write triggers no event. */
  static final Duration IMMEDIATE_REQUEUE = Duration.ofMillis(50);

  /** Secrets are not watched, so they are polled. */
  static final Duration SECRET_POLL_INTERVAL = SecretKeys.LONG_TTL.plusSeconds(1);

  /** The delay after a refusal, whose cause may have been fixed by then. */
  static final Duration REFUSED_RETRY_DELAY = Duration.ofHours(1);

  /** How long clients have to switch to a changed password. */
  static final Duration PASSWORD_OVERLAP = Duration.ofMinutes(15);

  /** Between two checks of whether a set has a ready primary again. */
  private static final Duration PRIMARY_POLL_INTERVAL = Duration.ofSeconds(15);

  private final ProvisionView view;
  private final Declaration declared;
  private final EngineRecord known;

  private DecideProvision(ProvisionView view) {
    this.view = view;
    this.declared = view.declared();
    this.known =
        new EngineRecord(
            view.applied(),
            Optional.ofNullable(view.status())
                .map(ProvisionStatus::formerPasswordUntil)
                .map(Instant::parse),
            Optional.ofNullable(view.status()).map(ProvisionStatus::call));
  }

  static ProvisionDecision decide(ProvisionView view) {
    var decide = new DecideProvision(view);
    return view.declared().isBeingDeleted()
        ? decide.whenDeleted()
        : decide.ensureApplied().withFinalizer(decide.finalizerChange());
  }

  /** Decides for a declaration that must not be applied yet. */
  static ProvisionDecision blocked(ProvisionView view, Blocker blocker) {
    var decide = new DecideProvision(view);
    return decide.blockedBy(blocker).withFinalizer(decide.finalizerChange());
  }

  /**
   * Returns the calls to delete: those that are replaced, whose result is recorded, or that have no
   * unit to run on.
   */
  static List<GrpcCall> obsoleteCalls(ProvisionView view, ProvisionDecision decision) {
    if (view.primary().unit().isEmpty()) {
      return Stream.concat(stalled(view), replaced(view, decision).stream()).distinct().toList();
    }
    return replaced(view, decision);
  }

  /**
   * Pending calls would block the unit's other calls, such as a restore. They are created again
   * later.
   */
  private static Stream<GrpcCall> stalled(ProvisionView view) {
    return view.calls().stream()
        .filter(call ->
            Owners.controls(view.declared().object(), call) || ProvisionCall.isOpenDrop(call))
        .filter(call ->
            call.getStatus() == null || call.getStatus().phase() == GrpcCallStatus.Phase.PENDING);
  }

  private static List<GrpcCall> replaced(ProvisionView view, ProvisionDecision decision) {
    boolean recorded = decision.ready() && view.status() != null && view.status().call() == null;
    if (decision.order().isEmpty() && !recorded) {
      return List.of();
    }
    Optional<String> present = decision.order().map(ProvisionCall::name);
    return view.calls().stream()
        .filter(call -> Owners.controls(view.declared().object(), call))
        .filter(call -> !present.equals(Optional.of(call.getMetadata().getName())))
        .toList();
  }

  /**
   * The finalizer is added before anything is created that would have to be dropped, and is kept
   * only while the policy requires a drop.
   */
  private FinalizerChange finalizerChange() {
    if (declared.spec().dropsOnDelete() == declared.hasDropFinalizer()) {
      return FinalizerChange.NONE;
    }
    return declared.hasDropFinalizer() ? FinalizerChange.REMOVE : FinalizerChange.ADD;
  }

  private ProvisionDecision ensureApplied() {
    if (!view.problems().isEmpty()) {
      return notReady(
              INVALID,
              view.problems().stream().map(Problem::sentence).collect(Collectors.joining("; ")))
          .recheckAfter(SECRET_POLL_INTERVAL);
    }
    if (declared.password().isPresent() && view.secretVersion().isEmpty()) {
      return blockedBy(noPassword(declared));
    }
    if (view.primary().isStandby()) {
      // GitOps tools would otherwise wait for this object for as long as the set is a standby.
      return ProvisionDecision.of(
              /* ready= */ true,
              StandbyReasons.FOLLOWING,
              "Its UnitSet is a standby, which has its source's databases and users. It is applied after a promotion.",
              known)
          .recheckAfter(PRIMARY_POLL_INTERVAL);
    }
    String hash = ProvisionCall.hash(declared, view.secretVersion().orElse(""));
    Optional<AppliedStatus> same =
        known.applied().filter(one -> one.hash().equals(hash)).filter(view::belongsToCurrentSet);
    Optional<String> unit = view.primary().unit();
    boolean mayHaveChanged =
        known.pendingCall().filter(one -> !ProvisionCall.changesNoDeclaration(one)).isPresent();
    if (same.isPresent()
        && !mayHaveChanged
        && unit.filter(now -> !now.equals(same.get().unit())).isEmpty()) {
      return mayCheck(same.get()) ? check(same.get()) : whenApplied(same.get());
    }
    Optional<Blocker> blocker = findBlocker();
    if (blocker.isPresent()) {
      return blockedBy(blocker.get());
    }
    ProvisionCall order = ProvisionCall.apply(view, hash, unit.orElseThrow());
    return view.call(order.name())
        .map(call -> followApply(order, call, same))
        .orElseGet(() -> recordThenCreate(order, inProgress("applying on " + order.unit(), same)));
  }

  /**
   * The end of a password overlap applies the user anyway, so only a restart is checked earlier.
   */
  private boolean mayCheck(AppliedStatus applied) {
    boolean due =
        view.hasJustRestarted(applied)
            || known.pendingCall().filter(ProvisionCall::isCheck).isPresent();
    return known.previousPasswordUntil().map(end -> due && view.now().isBefore(end)).orElse(true);
  }

  private ProvisionDecision check(AppliedStatus applied) {
    Optional<AppliedStatus> same = Optional.of(applied);
    boolean begun = known.pendingCall().filter(ProvisionCall::isCheck).isPresent();
    if (findBlocker().isPresent()) {
      return (begun ? inProgress(applied.message(), same) : whenApplied(applied))
          .recheckAfter(PRIMARY_POLL_INTERVAL);
    }
    if (!begun && !view.isCheckDue(applied)) {
      ProvisionDecision ready = whenApplied(applied);
      return view.timing()
          .nextCheck()
          .map(due -> ready.recheckAfter(Duration.between(view.now(), due)))
          .orElse(ready);
    }
    ProvisionCall order =
        ProvisionCall.check(view, applied.hash(), view.primary().unit().orElseThrow());
    return view.call(order.name())
        .map(call -> followApply(order, call, same))
        .orElseGet(() -> recordThenCreate(order, inProgress("applying on " + order.unit(), same)));
  }

  /**
   * Creates the call only after its name is recorded in the status, so that it is known after any
   * crash.
   */
  private ProvisionDecision recordThenCreate(ProvisionCall order, ProvisionDecision decision) {
    boolean recorded = known.pendingCall().equals(Optional.of(order.name()));
    return decision
        .withStep(recorded ? Step.CREATE_CALL : Step.NONE, order)
        .recheckAfter(recorded ? POLL_INTERVAL : IMMEDIATE_REQUEUE);
  }

  private ProvisionDecision followApply(
      ProvisionCall order, GrpcCall call, Optional<AppliedStatus> same) {
    GrpcCallStatus status = call.getStatus();
    if (status == null || !status.ended()) {
      String message = status == null ? "" : Objects.requireNonNullElse(status.message(), "");
      return inProgress(message.isEmpty() ? "applying on " + order.unit() : message, same)
          .withStep(Step.NONE, order);
    }
    if (status.phase() != GrpcCallStatus.Phase.SUCCEEDED) {
      return failed(FAILED, order, status);
    }
    var values = new TreeMap<>(status.values());
    boolean kept = values.remove(ProvisionDescriptor.FORMER_KEPT) != null;
    String message = Objects.requireNonNullElse(status.message(), "");
    var applied =
        new AppliedStatus(
            order.hash(),
            order.unit(),
            Conditions.time(appliedAt(call, status)),
            status.plugin(),
            view.secretVersion().orElse(null),
            message,
            values);
    boolean sameOverlap =
        ProvisionCall.isCheck(order.name()) && known.previousPasswordUntil().isPresent();
    Optional<Instant> until =
        kept && !sameOverlap
            ? Optional.of(completionTime(status).plus(PASSWORD_OVERLAP))
            : known.previousPasswordUntil();
    return ProvisionDecision.of(
            true, APPLIED, message, new EngineRecord(Optional.of(applied), until, Optional.empty()))
        .recheckAfter(POLL_INTERVAL);
  }

  /**
   * The result is never before the call's creation, because the clock of the unit's node may be
   * behind.
   */
  private Instant appliedAt(GrpcCall call, GrpcCallStatus status) {
    return Optional.ofNullable(call.getMetadata().getCreationTimestamp())
        .map(Instant::parse)
        .filter(completionTime(status)::isBefore)
        .orElseGet(() -> completionTime(status));
  }

  /**
   * The declaration is applied. What remains is to end a password overlap and to poll the Secret.
   */
  private ProvisionDecision whenApplied(AppliedStatus applied) {
    ProvisionDecision ready = ProvisionDecision.of(true, APPLIED, applied.message(), known);
    ProvisionDecision polling =
        declared.password().isPresent() ? ready.recheckAfter(SECRET_POLL_INTERVAL) : ready;
    if (known.previousPasswordUntil().isEmpty()) {
      return polling;
    }
    Duration remaining = Duration.between(view.now(), known.previousPasswordUntil().get());
    if (remaining.isPositive()) {
      return polling.recheckAfter(remaining);
    }
    Optional<String> unit = view.primary().unit();
    if (unit.isEmpty() || view.provision().isEmpty()) {
      return polling.recheckAfter(POLL_INTERVAL);
    }
    ProvisionCall order = ProvisionCall.discardPreviousPassword(view, applied.hash(), unit.get());
    return view.call(order.name())
        .map(call -> followPasswordDiscard(order, call, polling))
        .orElseGet(() -> recordThenCreate(order, polling));
  }

  private ProvisionDecision followPasswordDiscard(
      ProvisionCall order, GrpcCall call, ProvisionDecision polling) {
    GrpcCallStatus status = call.getStatus();
    if (status == null || !status.ended()) {
      return polling.withStep(Step.NONE, order);
    }
    if (status.phase() == GrpcCallStatus.Phase.SUCCEEDED) {
      Optional<Instant> until =
          status.values().containsKey(ProvisionDescriptor.FORMER_KEPT)
              ? Optional.of(completionTime(status).plus(PASSWORD_OVERLAP))
              : Optional.empty();
      return ProvisionDecision.of(
              true,
              APPLIED,
              polling.message(),
              new EngineRecord(known.applied(), until, Optional.empty()))
          .recheckAfter(POLL_INTERVAL);
    }
    // The user stays ready meanwhile, so an early retry would gain nothing.
    Duration remaining = untilRetry(order, status, RetryBackoff.MAX_DELAY);
    return remaining.isPositive()
        ? polling.withStep(Step.NONE, order).recheckAfter(remaining)
        : polling.withStep(Step.RETRY_CALL, order).recheckAfter(POLL_INTERVAL);
  }

  private ProvisionDecision whenDeleted() {
    if (!declared.hasDropFinalizer()) {
      return notReady(DROPPING, "it is being deleted");
    }
    boolean neverApplied = known.applied().isEmpty() && known.pendingCall().isEmpty();
    boolean isSystemAccount = !view.problems().isEmpty();
    Instant dropAt =
        Instant.parse(declared.meta().getDeletionTimestamp()).plus(ProvisionSpec.DROP_DELAY);
    if (neverApplied || isSystemAccount || !view.setExists()) {
      return notReady(DROPPING, "there is nothing to drop").withFinalizer(FinalizerChange.REMOVE);
    }
    if (!declared.spec().dropsOnDelete()) {
      // The policy may also have changed just before the deletion.
      boolean wasPending = (!view.now().isBefore(dropAt) || hasReportedDrop()) && !mayHaveRunCall();
      return (wasPending
              ? notReady(Reasons.NOT_DROPPED, "Its drop was cancelled.")
              : notReady(DROPPING, "there is nothing to drop"))
          .withFinalizer(FinalizerChange.REMOVE);
    }
    if (view.primary().isStandby()) {
      return notReady(Reasons.NOT_DROPPED, "Only the source of this standby can drop it.")
          .withFinalizer(FinalizerChange.REMOVE);
    }
    if (view.declaredByOther()) {
      return notReady(Reasons.NOT_DROPPED, "It is not dropped, because another object declares it.")
          .withFinalizer(FinalizerChange.REMOVE);
    }
    if (view.now().isBefore(dropAt)) {
      return notReady(
              DROPPING,
              "It will be dropped at %s, unless another object declares it by then."
                  .formatted(Conditions.time(dropAt)))
          .recheckAfter(Duration.between(view.now(), dropAt));
    }
    Optional<Blocker> blocker = findBlocker();
    if (blocker.isPresent()) {
      return blockedBy(
          new Blocker(
              blocker.get().predicate(),
              blocker.get().unblock() + "; or set spec.deletionPolicy to Retain"));
    }
    ProvisionCall order = ProvisionCall.drop(view, view.primary().unit().orElseThrow());
    return view.call(order.name())
        .map(call -> followDrop(order, call))
        .orElseGet(
            () -> recordThenCreate(order, notReady(DROPPING, "dropping on " + order.unit())));
  }

  private boolean mayHaveRunCall() {
    return known
        .pendingCall()
        .filter(name ->
            view.call(name)
                .map(call -> call.getStatus())
                .filter(status -> status.phase() == GrpcCallStatus.Phase.FAILED)
                .isEmpty())
        .isPresent();
  }

  private boolean hasReportedDrop() {
    return Optional.ofNullable(view.status())
        .flatMap(status -> Conditions.find(status.conditions(), ProvisionReport.READY))
        .filter(ready -> DROPPING.equals(ready.getReason()))
        .isPresent();
  }

  private ProvisionDecision followDrop(ProvisionCall order, GrpcCall call) {
    GrpcCallStatus status = call.getStatus();
    if (status == null || !status.ended()) {
      return notReady(DROPPING, "dropping on " + order.unit()).withStep(Step.NONE, order);
    }
    if (status.phase() != GrpcCallStatus.Phase.SUCCEEDED) {
      return failed(FAILED, order, status);
    }
    List<ProvisionDecision> open = endSessions(view);
    if (open.isEmpty()) {
      return notReady(DROPPING, "it is dropped").withFinalizer(FinalizerChange.REMOVE);
    }
    return notReady(
            DROPPING,
            "It is dropped on %s, but may still have access to other units: %s. To stop waiting, set spec.deletionPolicy to Retain."
                .formatted(
                    order.unit(),
                    open.stream()
                        .map(ProvisionDecision::message)
                        .collect(Collectors.joining("; "))))
        .withStep(Step.NONE, order)
        .recheckAfter(POLL_INTERVAL);
  }

  /**
   * Returns a decision for each replica that may still have sessions of a user whose drop has
   * succeeded. They are independent, so a replica that lags delays no other.
   */
  static List<ProvisionDecision> endSessions(ProvisionView view) {
    Optional<String> droppedOn =
        view.primary()
            .unit()
            .filter(_ -> view.provision().isPresent() && !view.mayHaveSessions().isEmpty())
            .filter(unit -> hasSucceeded(view, ProvisionCall.drop(view, unit)));
    return view.mayHaveSessions().stream()
        .filter(unit -> droppedOn.isPresent() && !droppedOn.get().equals(unit))
        .map(unit -> ProvisionCall.endSessions(view, unit))
        .filter(order -> !hasSucceeded(view, order))
        .map(new DecideProvision(view)::followEndOfSessions)
        .toList();
  }

  private static boolean hasSucceeded(ProvisionView view, ProvisionCall order) {
    return view.call(order.name())
        .map(call -> call.getStatus())
        .filter(status -> status.phase() == GrpcCallStatus.Phase.SUCCEEDED)
        .isPresent();
  }

  private ProvisionDecision followEndOfSessions(ProvisionCall order) {
    Optional<GrpcCall> call = view.call(order.name());
    Optional<GrpcCallStatus> status = call.map(one -> one.getStatus());
    Step step =
        status
            .filter(GrpcCallStatus::ended)
            .map(failure -> failed(FAILED, order, failure).step())
            .orElse(call.isPresent() ? Step.NONE : Step.CREATE_CALL);
    String detail = status.map(GrpcCallStatus::message).map(" (%s)"::formatted).orElse("");
    return notReady(DROPPING, order.unit() + detail).withStep(step, order);
  }

  private ProvisionDecision failed(String reason, ProvisionCall order, GrpcCallStatus status) {
    ProvisionDecision decision = notReady(reason, Objects.requireNonNullElse(status.message(), ""));
    Duration remaining =
        untilRetry(order, status, RetryBackoff.delayAfter(completionTime(status), view));
    if (!remaining.isPositive()) {
      return decision.withStep(Step.RETRY_CALL, order).recheckAfter(POLL_INTERVAL);
    }
    ProvisionDecision later = decision.withStep(Step.NONE, order).recheckAfter(remaining);
    return declared.password().isPresent() ? later.recheckAfter(SECRET_POLL_INTERVAL) : later;
  }

  /**
   * A call that ended before its last attempt was refused. The long delay applies only if the
   * plugin refused it, because an agent may not have received the plugin with this action yet.
   */
  private Duration untilRetry(ProvisionCall order, GrpcCallStatus status, Duration transientDelay) {
    int attempt = status.attempt() == null ? 1 : status.attempt();
    boolean refused = !order.drops() && attempt <= ProvisionCall.RETRIES && status.plugin() != null;
    return Duration.between(
        view.now(), completionTime(status).plus(refused ? REFUSED_RETRY_DELAY : transientDelay));
  }

  private Instant completionTime(GrpcCallStatus status) {
    return status.completionTime() == null ? view.now() : Instant.parse(status.completionTime());
  }

  /**
   * An applied declaration stays ready during a comparison, and a failure stays reported until a
   * retry has finished.
   */
  private ProvisionDecision inProgress(String message, Optional<AppliedStatus> same) {
    Optional<Condition> last = view.readyCondition();
    Optional<Condition> failure =
        last.filter(one -> FAILED.equals(one.getReason()))
            .filter(one ->
                Objects.equals(one.getObservedGeneration(), declared.meta().getGeneration()));
    if (failure.isPresent()) {
      return notReady(FAILED, failure.get().getMessage());
    }
    boolean ready = last.filter(one -> Conditions.TRUE.equals(one.getStatus())).isPresent();
    return same.filter(one -> ready)
        .map(one -> ProvisionDecision.of(true, APPLIED, one.message(), known))
        .orElseGet(() -> notReady(APPLYING, message));
  }

  private Optional<Blocker> findBlocker() {
    if (view.type().isPresent() && view.provision().isEmpty()) {
      return Optional.of(
          new Blocker(
              "there is a plugin for \"%s\"".formatted(view.type().get()), "upm plugin list"));
    }
    return view.primary().unit().isPresent()
        ? Optional.empty()
        : Optional.of(
            new Blocker(view.primary().awaited(), "upm status " + declared.spec().unitSet()));
  }

  static Blocker noPassword(Declaration declared) {
    var where = declared.password().orElseThrow();
    return new Blocker(
        "there is a Secret %s with a value for the key %s".formatted(where.name(), where.key()),
        "create it");
  }

  private ProvisionDecision blockedBy(Blocker blocker) {
    return notReady(WAITING, "waiting until " + blocker.predicate())
        .waiting(blocker)
        .recheckAfter(POLL_INTERVAL);
  }

  private ProvisionDecision notReady(String reason, String message) {
    return ProvisionDecision.of(false, reason, message, known);
  }
}
