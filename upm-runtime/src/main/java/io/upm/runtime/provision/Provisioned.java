package io.upm.runtime.provision;

import io.upm.api.GrpcCall;
import io.upm.api.Owners;
import io.upm.api.ProvisionStatus;
import io.upm.api.ProvisionStatus.AppliedStatus;
import io.upm.api.ProvisionStatus.UnitProvision;
import io.upm.api.UnitSet;
import io.upm.runtime.provision.ProvisionDecision.Hold;
import io.upm.runtime.provision.ProvisionDecision.Known;
import io.upm.runtime.provision.ProvisionDecision.Step;
import io.upm.runtime.provision.ProvisionView.Server;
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
 * All decisions for a declared database or user. Pure. If each Unit is provisioned separately, each
 * is decided independently, because what was applied to one says nothing about the others.
 *
 * @param decisions the decisions to act on
 * @param decision their combination, which is reported
 * @param units the resulting state of each Unit, if they are provisioned separately
 */
record Provisioned(List<Share> shares, ProvisionDecision decision, List<UnitProvision> units) {

  /** One decision with its inputs. */
  record Share(ProvisionView view, ProvisionDecision decision) {}

  static Provisioned of(ProvisionView view) {
    ProvisionStatus status = view.status();
    List<UnitProvision> before = status == null ? List.of() : status.units();
    if (view.servers().isEmpty()) {
      ProvisionDecision decision = DecideProvision.decide(view);
      return new Provisioned(List.of(new Share(view, decision)), decision, before);
    }
    var shares = new ArrayList<Share>();
    // Keep the entries of Units that were scaled in, because they may return with their data.
    var units =
        new ArrayList<>(
            before.stream().filter(one -> find(view.servers(), one).isEmpty()).toList());
    for (Server server : view.servers()) {
      Optional<UnitProvision> known =
          before.stream().filter(one -> one.unit().equals(server.unit())).findFirst();
      ProvisionView own = view.of(server, status == null ? null : at(status, server, known));
      ProvisionDecision decision = DecideProvision.decide(own);
      shares.add(new Share(own, decision));
      if (!own.declared().leaving() || decision.hold() != Hold.REMOVE) {
        after(server, known, own, decision).ifPresent(units::add);
      }
    }
    units.sort(Comparator.comparing(UnitProvision::unit));
    return new Provisioned(shares, together(view, shares, units), units);
  }

  private static Optional<Server> find(List<Server> servers, UnitProvision unit) {
    return servers.stream().filter(one -> one.unit().equals(unit.unit())).findFirst();
  }

  /**
   * Returns the status of one Unit alone. If its engine has restarted since, the declaration is
   * applied again.
   */
  private static ProvisionStatus at(
      ProvisionStatus all, Server server, Optional<UnitProvision> known) {
    // An older version kept no list of units, so what it applied may exist on any of them.
    Optional<AppliedStatus> applied =
        known
            .map(UnitProvision::applied)
            .or(() ->
                all.units().isEmpty()
                    ? Optional.ofNullable(all.applied()).map(one -> one.at(""))
                    : Optional.empty());
    boolean same =
        server.since().isEmpty() || server.since().equals(known.map(UnitProvision::engineSince));
    return new ProvisionStatus(
        all.observedGeneration(),
        all.name(),
        known.map(UnitProvision::call).orElse(null),
        applied.map(one -> same ? one : one.at("")).orElse(null),
        known.map(UnitProvision::formerPasswordUntil).orElse(null),
        List.of(),
        null,
        all.conditions());
  }

  private static Optional<UnitProvision> after(
      Server server,
      Optional<UnitProvision> before,
      ProvisionView view,
      ProvisionDecision decision) {
    Known known = decision.known();
    boolean anew = !known.applied().equals(view.applied());
    @Nullable AppliedStatus applied =
        (anew ? known.applied() : before.map(UnitProvision::applied)).orElse(null);
    @Nullable String call =
        decision.order().map(ProvisionOrder::name).or(known::begun).orElse(null);
    if (applied == null && call == null) {
      return Optional.empty();
    }
    // If the engine restarted after the application, it may have lost it together with its volume.
    Optional<String> since =
        anew && applied != null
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
            known.formerUntil().map(Instant::toString).orElse(null)));
  }

  /**
   * The first Unit that is not done determines the result. Units whose engine is not running are
   * not waited for.
   */
  private static ProvisionDecision together(
      ProvisionView view, List<Share> shares, List<UnitProvision> units) {
    boolean leaving = view.declared().leaving();
    List<Share> later =
        shares.stream()
            .filter(one -> !leaving && !one.decision().ready())
            .filter(one -> one.view().writer().unit().isEmpty())
            .toList();
    List<Share> now =
        later.size() == shares.size()
            ? shares
            : shares.stream().filter(one -> !later.contains(one)).toList();
    ProvisionDecision voice =
        now.stream()
            .map(Share::decision)
            .filter(one -> leaving ? one.hold() != Hold.REMOVE : !one.ready())
            .findFirst()
            .orElseGet(() -> now.getFirst().decision());
    String missing =
        voice.ready() && !later.isEmpty()
            ? "; pending until the engine runs on "
                + later.stream()
                    .map(one -> view.servers().get(shares.indexOf(one)).unit())
                    .collect(Collectors.joining(", "))
            : "";
    return new ProvisionDecision(
        Step.NONE,
        voice.hold(),
        voice.ready(),
        voice.reason(),
        voice.message() + missing,
        Optional.empty(),
        known(units),
        voice.lacking(),
        shares.stream()
            .flatMap(one -> one.decision().recheck().stream())
            .min(Comparator.<Duration>naturalOrder()));
  }

  private static Known known(List<UnitProvision> units) {
    return new Known(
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
  List<GrpcCall> over(ProvisionView view) {
    Stream<GrpcCall> lost =
        view.servers().isEmpty()
            ? Stream.empty()
            : view.calls().stream()
                .filter(call -> Owners.controls(view.declared().object(), call))
                .filter(call ->
                    view.servers().stream()
                        .noneMatch(one -> one.unit().equals(call.getSpec().targetUnit())));
    return Stream.concat(
            lost,
            shares.stream()
                .flatMap(one -> DecideProvision.over(one.view(), one.decision()).stream()))
        .toList();
  }

  /**
   * Returns drop calls for Units that were scaled in, in case they return with their volumes. The
   * calls wait for their Units, and nothing waits for the calls.
   *
   * @param set the UnitSet, which owns these calls
   */
  List<GrpcCall> whenBack(ProvisionView view, UnitSet set) {
    return units.stream()
        .filter(one -> find(view.servers(), one).isEmpty())
        .map(one -> {
          ProvisionView own = view.of(new Server(one.unit(), Optional.empty()), view.status());
          GrpcCall call = ProvisionOrder.drop(own, one.unit()).call(own);
          call.getMetadata().setOwnerReferences(List.of(Owners.reference(set)));
          return call;
        })
        .toList();
  }

  /** Returns the names of the calls that the status records as started. */
  static List<String> begun(@Nullable ProvisionStatus status) {
    return status == null
        ? List.of()
        : Stream.concat(
                Stream.ofNullable(status.call()),
                status.units().stream().map(UnitProvision::call).filter(Objects::nonNull))
            .toList();
  }
}
