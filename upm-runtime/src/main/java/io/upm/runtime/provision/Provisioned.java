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
 * What is decided about a declared database or user. Pure. Where each Unit has its own, each is
 * decided about as if there were no other: what one was given tells nothing of the others.
 *
 * @param shares the decisions to act upon
 * @param decision all of them together, as one that is told
 * @param units what is known of each Unit then, where each has its own
 */
record Provisioned(List<Share> shares, ProvisionDecision decision, List<UnitProvision> units) {

  /** One decision, and what it came from. */
  record Share(ProvisionView view, ProvisionDecision decision) {}

  static Provisioned of(ProvisionView view) {
    ProvisionStatus status = view.status();
    List<UnitProvision> before = status == null ? List.of() : status.units();
    if (view.servers().isEmpty()) {
      ProvisionDecision decision = DecideProvision.decide(view);
      return new Provisioned(List.of(new Share(view, decision)), decision, before);
    }
    var shares = new ArrayList<Share>();
    // One that was scaled in may come back with what it has.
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

  /** The status as that of one Unit alone; one whose engine was started since is looked at anew. */
  private static ProvisionStatus at(
      ProvisionStatus all, Server server, Optional<UnitProvision> known) {
    // An earlier build keeps no list of units, and what it says of one may be there on each.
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
    // What an engine took that was started anew since may have been lost with its volume.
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

  /** Whoever lacks something speaks for all; one whose engine doesn't run is waited for by none. */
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
            ? "; when its engine runs, also on "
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

  /** Calls that a newer one takes the place of, that are noted, or whose Unit is gone. */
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
   * What drops it from Units that were scaled in, should they come back with their volumes: calls
   * wait for their Units. Nobody waits for them.
   *
   * @param set the UnitSet, with which these calls go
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

  /** Names of the calls that were noted as begun. */
  static List<String> begun(@Nullable ProvisionStatus status) {
    return status == null
        ? List.of()
        : Stream.concat(
                Stream.ofNullable(status.call()),
                status.units().stream().map(UnitProvision::call).filter(Objects::nonNull))
            .toList();
  }
}
