package io.upm.runtime.provision;

import io.upm.api.GrpcCall;
import io.upm.api.Owners;
import io.upm.api.ProvisionStatus;
import io.upm.api.ProvisionStatus.AppliedStatus;
import io.upm.api.ProvisionStatus.UnitProvision;
import io.upm.api.UnitSet;
import io.upm.runtime.provision.ProvisionDecision.EngineRecord;
import io.upm.runtime.provision.ProvisionDecision.FinalizerChange;
import io.upm.runtime.provision.ProvisionDecision.Step;
import io.upm.runtime.provision.ProvisionView.Server;
import io.upm.spi.action.ProvisionDescriptor;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All decisions for a declared database or user. Has no side effects. If each Unit is provisioned
 * separately, each is decided independently, because what was applied to one says nothing about the
 * others.
 *
 * @param decisions the decisions to act on
 * @param decision their combination, which is reported
 * @param units the resulting state of each Unit, if they are provisioned separately
 */
record ProvisionPlan(
    List<UnitDecision> decisions, ProvisionDecision decision, List<UnitProvision> units) {

  /** One decision with its inputs. */
  record UnitDecision(ProvisionView view, ProvisionDecision decision) {}

  static ProvisionPlan of(ProvisionView view, ClientAccess.Preparation preparation) {
    return preparation instanceof ClientAccess.MustWait wait && view.problems().isEmpty()
        ? new ProvisionPlan(List.of(), DecideProvision.blocked(view, wait.blocker()), List.of())
        : of(view);
  }

  static ProvisionPlan of(ProvisionView view) {
    ProvisionStatus status = view.status();
    List<UnitProvision> before = status == null ? List.of() : status.units();
    if (view.servers().isEmpty()) {
      ProvisionDecision decision = DecideProvision.decide(view);
      List<ProvisionDecision> onReplicas =
          decision.finalizer() == FinalizerChange.REMOVE
              ? List.of()
              : DecideProvision.endSessions(view);
      return new ProvisionPlan(
          Stream.concat(Stream.of(decision), onReplicas.stream())
              .map(one -> new UnitDecision(view, one))
              .toList(),
          decision,
          before);
    }
    var decisions = new ArrayList<UnitDecision>();
    // Keep the entries of Units that were scaled in, because they may return with their data.
    var units =
        new ArrayList<>(
            before.stream().filter(one -> find(view.servers(), one).isEmpty()).toList());
    for (Server server : view.servers()) {
      Optional<UnitProvision> known =
          before.stream().filter(one -> one.unit().equals(server.unit())).findFirst();
      ProvisionView unitView =
          view.of(server, status == null ? null : statusOfUnit(status, server, known));
      ProvisionDecision decision = DecideProvision.decide(unitView);
      decisions.add(new UnitDecision(unitView, decision));
      if (!unitView.declared().isBeingDeleted() || decision.finalizer() != FinalizerChange.REMOVE) {
        unitStatusAfter(server, known, unitView, decision).ifPresent(units::add);
      }
    }
    units.sort(Comparator.comparing(UnitProvision::unit));
    return new ProvisionPlan(decisions, combine(view, decisions, units), units);
  }

  private static Optional<Server> find(List<Server> servers, UnitProvision unit) {
    return servers.stream().filter(one -> one.unit().equals(unit.unit())).findFirst();
  }

  /**
   * Returns the status of one Unit alone. If its engine has restarted since, the declaration is
   * applied again.
   */
  private static ProvisionStatus statusOfUnit(
      ProvisionStatus all, Server server, Optional<UnitProvision> known) {
    // An older version kept no list of units, so what it applied may exist on any of them.
    Optional<AppliedStatus> applied =
        known
            .map(UnitProvision::applied)
            .or(() ->
                all.units().isEmpty()
                    ? Optional.ofNullable(all.applied()).map(one -> one.withUnit(""))
                    : Optional.empty());
    boolean same =
        server.since().isEmpty() || server.since().equals(known.map(UnitProvision::engineSince));
    return new ProvisionStatus(
        all.observedGeneration(),
        all.name(),
        known.map(UnitProvision::call).orElse(null),
        applied.map(one -> same ? one : one.withUnit("")).orElse(null),
        known.map(UnitProvision::formerPasswordUntil).orElse(null),
        List.of(),
        null,
        all.binding(),
        all.conditions());
  }

  private static Optional<UnitProvision> unitStatusAfter(
      Server server,
      Optional<UnitProvision> before,
      ProvisionView view,
      ProvisionDecision decision) {
    EngineRecord known = decision.known();
    boolean newlyApplied = !known.applied().equals(view.applied());
    @Nullable AppliedStatus applied =
        (newlyApplied ? known.applied() : before.map(UnitProvision::applied)).orElse(null);
    @Nullable String call =
        decision.order().map(ProvisionCall::name).or(known::pendingCall).orElse(null);
    if (applied == null && call == null) {
      return Optional.empty();
    }
    // If the engine restarted after the application, it may have lost it together with its volume.
    Optional<String> since =
        newlyApplied && applied != null
            ? server
                .since()
                .filter(one -> !Instant.parse(one).isAfter(Instant.parse(applied.time())))
            : before.map(UnitProvision::engineSince);
    return Optional.of(
        new UnitProvision(
            server.unit(),
            since.orElse(null),
            call,
            applied,
            known.previousPasswordUntil().map(Instant::toString).orElse(null)));
  }

  /**
   * The first Unit that is not done determines the result. Units whose engine is not running are
   * not waited for.
   */
  private static ProvisionDecision combine(
      ProvisionView view, List<UnitDecision> decisions, List<UnitProvision> units) {
    boolean leaving = view.declared().isBeingDeleted();
    List<UnitDecision> deferred =
        decisions.stream()
            .filter(one -> !leaving && !one.decision().ready())
            .filter(one -> one.view().primary().unit().isEmpty())
            .toList();
    List<UnitDecision> current =
        deferred.size() == decisions.size()
            ? decisions
            : decisions.stream().filter(one -> !deferred.contains(one)).toList();
    ProvisionDecision representative =
        current.stream()
            .map(UnitDecision::decision)
            .filter(one -> leaving ? one.finalizer() != FinalizerChange.REMOVE : !one.ready())
            .findFirst()
            .orElseGet(() -> current.getFirst().decision());
    String missing =
        representative.ready() && !deferred.isEmpty()
            ? "; pending until the engine runs on "
                + deferred.stream()
                    .map(one -> view.servers().get(decisions.indexOf(one)).unit())
                    .collect(Collectors.joining(", "))
            : "";
    return new ProvisionDecision(
        Step.NONE,
        representative.finalizer(),
        representative.ready(),
        representative.reason(),
        representative.message() + missing,
        Optional.empty(),
        known(units),
        representative.blocker(),
        decisions.stream()
            .flatMap(one -> one.decision().recheck().stream())
            .min(Comparator.<Duration>naturalOrder()));
  }

  private static EngineRecord known(List<UnitProvision> units) {
    return new EngineRecord(
        units.stream()
            .map(UnitProvision::applied)
            .filter(Objects::nonNull)
            .max(Comparator.comparing(AppliedStatus::time).thenComparing(AppliedStatus::unit)),
        units.stream()
            .map(UnitProvision::formerPasswordUntil)
            .filter(Objects::nonNull)
            .map(Instant::parse)
            .max(Comparator.naturalOrder()),
        units.stream().map(UnitProvision::call).filter(Objects::nonNull).findFirst());
  }

  /** Returns the calls that are replaced, whose result is recorded, or whose Unit is gone. */
  List<GrpcCall> obsoleteCalls(ProvisionView view) {
    Stream<GrpcCall> orphaned =
        view.servers().isEmpty()
            ? view.calls().stream().filter(call -> endsSessionsOfStoppedUnit(view, call))
            : view.calls().stream()
                .filter(call -> Owners.controls(view.declared().object(), call))
                .filter(call ->
                    view.servers().stream()
                        .noneMatch(one -> one.unit().equals(call.getSpec().targetUnit())));
    return Stream.concat(
            orphaned,
            decisions.stream()
                .flatMap(one -> DecideProvision.obsoleteCalls(one.view(), one.decision()).stream()))
        .toList();
  }

  /** Such a call would block the Unit's other calls. */
  private static boolean endsSessionsOfStoppedUnit(ProvisionView view, GrpcCall call) {
    return ProvisionCall.isOpenDrop(call)
        && call.getSpec().action().equals(ProvisionDescriptor.END_SESSIONS_ACTION)
        && !view.mayHaveSessions().contains(call.getSpec().targetUnit());
  }

  /**
   * Returns drop calls for Units that were scaled in, in case they return with their volumes. The
   * calls wait for their Units, and nothing waits for the calls.
   *
   * @param set the UnitSet, which owns these calls
   */
  List<GrpcCall> dropCallsForRemovedUnits(ProvisionView view, UnitSet set) {
    return units.stream()
        .filter(one -> find(view.servers(), one).isEmpty())
        .map(one -> {
          ProvisionView unitView = view.of(new Server(one.unit(), Optional.empty()), view.status());
          GrpcCall call = ProvisionCall.drop(unitView, one.unit()).call(unitView);
          call.getMetadata().setOwnerReferences(List.of(Owners.reference(set)));
          return call;
        })
        .toList();
  }

  /** Returns the names of the calls that the status records as started. */
  static List<String> recordedCalls(@Nullable ProvisionStatus status) {
    return status == null
        ? List.of()
        : Stream.concat(
                Stream.ofNullable(status.call()),
                status.units().stream().map(UnitProvision::call).filter(Objects::nonNull))
            .toList();
  }
}
