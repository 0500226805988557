package io.upm.runtime.provision;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.Conditions;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus;
import io.upm.api.Owners;
import io.upm.api.ProvisionStatus;
import io.upm.api.ProvisionStatus.AppliedStatus;
import io.upm.runtime.kube.SecretKeys;
import io.upm.runtime.provision.ProvisionDecision.Hold;
import io.upm.runtime.provision.ProvisionDecision.Known;
import io.upm.runtime.provision.ProvisionDecision.Lacking;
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
 * Decides the next step for a declared database or user. Pure.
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
  static final Duration PAUSE = Duration.ofSeconds(5);

  /** The delay between recording a call and creating it. A status write triggers no event. */
  static final Duration AT_ONCE = Duration.ofMillis(50);

  /** Secrets are not watched, so they are polled. */
  static final Duration LOOK = SecretKeys.LONG.plusSeconds(1);

  /** The delay after a transient failure that persisted through all attempts of the call. */
  static final Duration AGAIN = Duration.ofMinutes(5);

  /** The delay after a refusal, whose cause may have been fixed by then. */
  static final Duration REFUSED_AGAIN = Duration.ofHours(1);

  /** How long clients have to switch to a changed password. */
  static final Duration OVERLAP = Duration.ofMinutes(15);

  /** A tool that renames an object may delete the old one before it creates the new one. */
  static final Duration DROP_DELAY = Duration.ofSeconds(30);

  /** Between two checks of whether a set has a ready primary again. */
  private static final Duration WRITER_POLL = Duration.ofSeconds(15);

  private final ProvisionView view;
  private final Declared declared;
  private final Known known;

  private DecideProvision(ProvisionView view) {
    this.view = view;
    this.declared = view.declared();
    this.known =
        new Known(
            view.applied(),
            Optional.ofNullable(view.status())
                .map(ProvisionStatus::formerPasswordUntil)
                .map(Instant::parse),
            Optional.ofNullable(view.status()).map(ProvisionStatus::call));
  }

  static ProvisionDecision decide(ProvisionView view) {
    var decide = new DecideProvision(view);
    return view.declared().leaving() ? decide.leave() : decide.keep().holding(decide.hold());
  }

  /**
   * Returns the calls to delete: those that are replaced, whose result is recorded, or that have no
   * unit to run on.
   */
  static List<GrpcCall> over(ProvisionView view, ProvisionDecision decision) {
    if (view.writer().unit().isEmpty()) {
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
            Owners.controls(view.declared().object(), call) || ProvisionOrder.isOpenDrop(call))
        .filter(call ->
            call.getStatus() == null || call.getStatus().phase() == GrpcCallStatus.Phase.PENDING);
  }

  private static List<GrpcCall> replaced(ProvisionView view, ProvisionDecision decision) {
    boolean noted = decision.ready() && view.status() != null && view.status().call() == null;
    if (decision.order().isEmpty() && !noted) {
      return List.of();
    }
    Optional<String> present = decision.order().map(ProvisionOrder::name);
    return view.calls().stream()
        .filter(call -> Owners.controls(view.declared().object(), call))
        .filter(call -> !present.equals(Optional.of(call.getMetadata().getName())))
        .toList();
  }

  /**
   * The finalizer is added before anything is created that would have to be dropped, and is kept
   * only while the policy requires a drop.
   */
  private Hold hold() {
    if (declared.spec().dropped() == declared.held()) {
      return Hold.AS_IT_IS;
    }
    return declared.held() ? Hold.REMOVE : Hold.ADD;
  }

  private ProvisionDecision keep() {
    if (!view.problems().isEmpty()) {
      return not(
              INVALID,
              view.problems().stream().map(Problem::sentence).collect(Collectors.joining("; ")))
          .again(LOOK);
    }
    if (declared.password().isPresent() && view.secretVersion().isEmpty()) {
      return waits(noPassword());
    }
    String hash = ProvisionOrder.hash(declared, view.secretVersion().orElse(""));
    Optional<AppliedStatus> same =
        known.applied().filter(one -> one.hash().equals(hash)).filter(view::isOfPresentSet);
    Optional<String> unit = view.writer().unit();
    boolean doubtful = known.begun().filter(one -> !ProvisionOrder.settles(one)).isPresent();
    if (same.isPresent()
        && !doubtful
        && unit.filter(now -> !now.equals(same.get().unit())).isEmpty()) {
      return mayCheck(same.get()) ? check(same.get()) : settled(same.get());
    }
    Optional<Lacking> lacking = lacking();
    if (lacking.isPresent()) {
      return waits(lacking.get());
    }
    ProvisionOrder order = ProvisionOrder.apply(view, hash, unit.orElseThrow());
    return view.call(order.name())
        .map(call -> follow(order, call, same))
        .orElseGet(() -> make(order, underWay("applying on " + order.unit(), same)));
  }

  /**
   * The end of a password overlap applies the user anyway, so only a restart is checked earlier.
   */
  private boolean mayCheck(AppliedStatus applied) {
    boolean due =
        view.hasJustRestarted(applied) || known.begun().filter(ProvisionOrder::checks).isPresent();
    return known.formerUntil().map(end -> due && view.now().isBefore(end)).orElse(true);
  }

  private ProvisionDecision check(AppliedStatus applied) {
    Optional<AppliedStatus> same = Optional.of(applied);
    boolean begun = known.begun().filter(ProvisionOrder::checks).isPresent();
    if (lacking().isPresent()) {
      return (begun ? underWay(applied.message(), same) : settled(applied)).again(WRITER_POLL);
    }
    if (!begun && !view.isCheckDue(applied)) {
      ProvisionDecision ready = settled(applied);
      return view.timing()
          .nextCheck()
          .map(due -> ready.again(Duration.between(view.now(), due)))
          .orElse(ready);
    }
    ProvisionOrder order =
        ProvisionOrder.check(view, applied.hash(), view.writer().unit().orElseThrow());
    return view.call(order.name())
        .map(call -> follow(order, call, same))
        .orElseGet(() -> make(order, underWay("applying on " + order.unit(), same)));
  }

  /**
   * Creates the call only after its name is recorded in the status, so that it is known after any
   * crash.
   */
  private ProvisionDecision make(ProvisionOrder order, ProvisionDecision said) {
    boolean noted = known.begun().equals(Optional.of(order.name()));
    return said.by(noted ? Step.MAKE : Step.NONE, order).again(noted ? PAUSE : AT_ONCE);
  }

  private ProvisionDecision follow(
      ProvisionOrder order, GrpcCall call, Optional<AppliedStatus> same) {
    GrpcCallStatus status = call.getStatus();
    if (status == null || !status.ended()) {
      String message = status == null ? "" : Objects.requireNonNullElse(status.message(), "");
      return underWay(message.isEmpty() ? "applying on " + order.unit() : message, same)
          .by(Step.NONE, order);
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
    boolean sameOverlap = ProvisionOrder.checks(order.name()) && known.formerUntil().isPresent();
    Optional<Instant> until =
        kept && !sameOverlap ? Optional.of(ended(status).plus(OVERLAP)) : known.formerUntil();
    return ProvisionDecision.is(
            true, APPLIED, message, new Known(Optional.of(applied), until, Optional.empty()))
        .again(PAUSE);
  }

  /**
   * The result is never before the call's creation, because the clock of the unit's node may be
   * behind.
   */
  private Instant appliedAt(GrpcCall call, GrpcCallStatus status) {
    return Optional.ofNullable(call.getMetadata().getCreationTimestamp())
        .map(Instant::parse)
        .filter(ended(status)::isBefore)
        .orElseGet(() -> ended(status));
  }

  /**
   * The declaration is applied. What remains is to end a password overlap and to poll the Secret.
   */
  private ProvisionDecision settled(AppliedStatus applied) {
    ProvisionDecision ready = ProvisionDecision.is(true, APPLIED, applied.message(), known);
    ProvisionDecision looking = declared.password().isPresent() ? ready.again(LOOK) : ready;
    if (known.formerUntil().isEmpty()) {
      return looking;
    }
    Duration left = Duration.between(view.now(), known.formerUntil().get());
    if (left.isPositive()) {
      return looking.again(left);
    }
    Optional<String> unit = view.writer().unit();
    if (unit.isEmpty() || view.provision().isEmpty()) {
      return looking.again(PAUSE);
    }
    ProvisionOrder order = ProvisionOrder.settle(view, applied.hash(), unit.get());
    return view.call(order.name())
        .map(call -> settling(order, call, looking))
        .orElseGet(() -> make(order, looking));
  }

  private ProvisionDecision settling(
      ProvisionOrder order, GrpcCall call, ProvisionDecision looking) {
    GrpcCallStatus status = call.getStatus();
    if (status == null || !status.ended()) {
      return looking.by(Step.NONE, order);
    }
    if (status.phase() == GrpcCallStatus.Phase.SUCCEEDED) {
      Optional<Instant> until =
          status.values().containsKey(ProvisionDescriptor.FORMER_KEPT)
              ? Optional.of(ended(status).plus(OVERLAP))
              : Optional.empty();
      return ProvisionDecision.is(
              true, APPLIED, looking.message(), new Known(known.applied(), until, Optional.empty()))
          .again(PAUSE);
    }
    Duration left = untilAgain(order, status);
    return left.isPositive()
        ? looking.by(Step.NONE, order).again(left)
        : looking.by(Step.MAKE_AGAIN, order).again(PAUSE);
  }

  private ProvisionDecision leave() {
    if (!declared.held()) {
      return not(DROPPING, "it is being deleted");
    }
    boolean nothingGiven = known.applied().isEmpty() && known.begun().isEmpty();
    if (!declared.spec().dropped() || nothingGiven || !view.setThere()) {
      return not(DROPPING, "there is nothing to drop").holding(Hold.REMOVE);
    }
    if (view.declaredByOther()) {
      return not(DROPPING, "It is not dropped, because another object declares it.")
          .holding(Hold.REMOVE);
    }
    Instant dropAt = Instant.parse(declared.meta().getDeletionTimestamp()).plus(DROP_DELAY);
    if (view.now().isBefore(dropAt)) {
      return not(
              DROPPING,
              "It will be dropped at %s, unless another object declares it by then."
                  .formatted(Conditions.time(dropAt)))
          .again(Duration.between(view.now(), dropAt));
    }
    Optional<Lacking> lacking = lacking();
    if (lacking.isPresent()) {
      return waits(
          new Lacking(
              lacking.get().predicate(),
              lacking.get().unblock() + "; or set spec.deletionPolicy to Retain"));
    }
    ProvisionOrder order = ProvisionOrder.drop(view, view.writer().unit().orElseThrow());
    return view.call(order.name())
        .map(call -> dropping(order, call))
        .orElseGet(() -> make(order, not(DROPPING, "dropping on " + order.unit())));
  }

  private ProvisionDecision dropping(ProvisionOrder order, GrpcCall call) {
    GrpcCallStatus status = call.getStatus();
    if (status == null || !status.ended()) {
      return not(DROPPING, "dropping on " + order.unit()).by(Step.NONE, order);
    }
    return status.phase() == GrpcCallStatus.Phase.SUCCEEDED
        ? not(DROPPING, "it is dropped").holding(Hold.REMOVE)
        : failed(DROPPING, order, status);
  }

  private ProvisionDecision failed(String reason, ProvisionOrder order, GrpcCallStatus status) {
    ProvisionDecision said = not(reason, Objects.requireNonNullElse(status.message(), ""));
    Duration left = untilAgain(order, status);
    if (!left.isPositive()) {
      return said.by(Step.MAKE_AGAIN, order).again(PAUSE);
    }
    ProvisionDecision later = said.by(Step.NONE, order).again(left);
    return declared.password().isPresent() ? later.again(LOOK) : later;
  }

  /**
   * A call that ended before its last attempt was refused. The long delay applies only if the
   * plugin refused it, because an agent may not have received the plugin with this action yet.
   */
  private Duration untilAgain(ProvisionOrder order, GrpcCallStatus status) {
    int attempt = status.attempt() == null ? 1 : status.attempt();
    boolean refused =
        !order.drops() && attempt <= ProvisionOrder.RETRIES && status.plugin() != null;
    return Duration.between(view.now(), ended(status).plus(refused ? REFUSED_AGAIN : AGAIN));
  }

  private Instant ended(GrpcCallStatus status) {
    return status.completionTime() == null ? view.now() : Instant.parse(status.completionTime());
  }

  /**
   * An applied declaration stays ready during a comparison, and a failure stays reported until a
   * retry has finished.
   */
  private ProvisionDecision underWay(String message, Optional<AppliedStatus> same) {
    Optional<Condition> last =
        Optional.ofNullable(view.status())
            .flatMap(one -> Conditions.find(one.conditions(), ProvisionReport.READY));
    Optional<Condition> failure =
        last.filter(one -> FAILED.equals(one.getReason()))
            .filter(one ->
                Objects.equals(one.getObservedGeneration(), declared.meta().getGeneration()));
    if (failure.isPresent()) {
      return not(FAILED, failure.get().getMessage());
    }
    boolean ready = last.filter(one -> Conditions.TRUE.equals(one.getStatus())).isPresent();
    return same.filter(one -> ready)
        .map(one -> ProvisionDecision.is(true, APPLIED, one.message(), known))
        .orElseGet(() -> not(APPLYING, message));
  }

  private Optional<Lacking> lacking() {
    if (view.type().isPresent() && view.provision().isEmpty()) {
      return Optional.of(
          new Lacking(
              "there is a plugin for \"%s\"".formatted(view.type().get()), "upm plugin list"));
    }
    return view.writer().unit().isPresent()
        ? Optional.empty()
        : Optional.of(
            new Lacking(view.writer().awaited(), "upm status " + declared.spec().unitSet()));
  }

  private Lacking noPassword() {
    var where = declared.password().orElseThrow();
    return new Lacking(
        "there is a Secret %s with a value for the key %s".formatted(where.name(), where.key()),
        "create it");
  }

  private ProvisionDecision waits(Lacking what) {
    return not(WAITING, "waiting until " + what.predicate()).waiting(what).again(PAUSE);
  }

  private ProvisionDecision not(String reason, String message) {
    return ProvisionDecision.is(false, reason, message, known);
  }
}
