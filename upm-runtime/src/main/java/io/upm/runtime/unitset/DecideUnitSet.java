package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.Service;
import io.upm.api.Names;
import io.upm.api.RestoreFromSpec;
import io.upm.api.SecretSpec;
import io.upm.api.SetTopologySpec;
import io.upm.api.Unit;
import io.upm.api.UnitLabels;
import io.upm.api.UpdateStrategySpec;
import io.upm.runtime.unitset.SetDecision.TopologyStep;
import io.upm.runtime.validation.SetSubject;
import io.upm.spi.Problem;
import io.upm.spi.topology.Backend;
import io.upm.spi.topology.CredentialRef;
import io.upm.spi.topology.CredentialRef.SecretKeyRef;
import io.upm.spi.topology.Endpoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides what to do for a UnitSet. Pure. The rules:
 *
 * <ol>
 *   <li>An invalid spec changes nothing, and all its problems are reported.
 *   <li>A missing plugin changes nothing either, and the units keep running.
 *   <li>Missing units are created at once. Surplus units are removed one at a time, highest ordinal
 *       first, each after the previous one is gone.
 *   <li>The primary is only removed after a switchover. No unit is removed while the primary is
 *       unknown, and no ready unit is removed while the topology of the remaining ones isn't ready.
 *   <li>A changed template is rolled out in {@link RollingOrder}. All other changes reach every
 *       unit at once.
 * </ol>
 */
public final class DecideUnitSet {
  private final ObservedSet view;
  private final Map<String, String> holds;

  private DecideUnitSet(ObservedSet view, Map<String, String> holds) {
    this.holds = holds;
    this.view = view;
  }

  public static SetDecision decide(ObservedSet view) {
    return decide(view, Map.of());
  }

  /** Decides for a set whose units are held back by {@link GroupRollouts}. */
  static SetDecision decide(ObservedSet view, Map<String, String> holds) {
    return new DecideUnitSet(view, holds).decide();
  }

  private SetDecision decide() {
    if (view.engines().engine().isEmpty() && !view.units().isEmpty()) {
      return SetDecision.nothing(
          List.of(),
          "no plugin is installed for \"%s\": install one; the units keep running unchanged"
              .formatted(view.set().getSpec().type()));
    }
    SetSubject subject = subject();
    Conventions conventions = Conventions.of(view, subject);
    List<Problem> implied =
        conventions.problem(view).or(() -> GroupMembership.changeOfGroup(view)).stream().toList();
    return switch (SetValidation.judge(view.set(), subject, view.references().ports())) {
      case SetValidation.Verdict.Wrong wrong ->
          SetDecision.nothing(
              Stream.concat(wrong.problems().stream(), implied.stream()).toList(), "");
      case SetValidation.Verdict.Fine _ when !implied.isEmpty() -> SetDecision.nothing(implied, "");
      case SetValidation.Verdict.Fine fine ->
          view.set().getSpec().pause()
              ? SetDecision.nothing(List.of(), "spec.pause is true: set it to false to resume")
              : goOn(fine.plan().withHosts(view.references().hosts()).with(conventions));
    };
  }

  private SetSubject subject() {
    Map<String, String> annotations = view.set().getMetadata().getAnnotations();
    return new SetSubject(
        view.set().getMetadata().getName(),
        annotations == null ? Map.of() : annotations,
        view.set().getSpec(),
        view.engines().types(),
        view.engines().engine(),
        UnitHoldings.of(view.units(), Optional.of(view.references().secrets())));
  }

  private SetDecision goOn(SetPlan plan) {
    ScaleIn removal = ScaleIn.decide(view, plan);
    int count = removal.count();
    RollingOrder.Roll roll = roll(plan, count);
    List<Unit> units = units(plan, removal, roll);
    List<String> names =
        IntStream.range(0, count).mapToObj(at -> Names.unit(plan.name(), at)).toList();
    var outside = new OutsideAddresses(view.services(), view.units(), plan.relays());
    List<Service> services = ServiceObjects.services(plan, reached(names), outside);
    return new SetDecision(
        List.of(),
        "",
        services,
        surplus(plan, services),
        units,
        removal.now(),
        removal.refusal(),
        Disruptions.decide(plan, view),
        AddOnDecision.decide(plan, names, view.addOns()),
        topology(plan, names, outside, removal.handingOver().or(roll::handingOver)),
        roll);
  }

  /**
   * A Service lasts as long as its Unit, because a new one would get other node ports and
   * addresses.
   */
  private List<String> reached(List<String> staying) {
    Stream<String> there = view.units().stream().map(unit -> unit.getMetadata().getName());
    return Stream.concat(staying.stream(), there).distinct().toList();
  }

  private Map<String, String> zones() {
    return view.units().stream()
        .filter(unit -> unit.getStatus() != null && unit.getStatus().hostIP() != null)
        .collect(
            Collectors.toMap(
                unit -> unit.getMetadata().getName(),
                unit -> Objects.requireNonNullElse(unit.getStatus().zone(), "")));
  }

  private RollingOrder.Roll roll(SetPlan plan, int count) {
    Set<String> restarts = ParameterRestart.due(plan, view.units());
    List<RollingOrder.Candidate> candidates =
        view.units().stream()
            .filter(unit -> UnitLabels.ordinal(unit) < count)
            .map(unit -> candidate(plan, unit, restarts))
            .toList();
    boolean serving = candidates.stream().anyMatch(RollingOrder.Candidate::serving);
    if (view.isBlind() && serving) {
      List<String> outdated =
          candidates.stream()
              .filter(RollingOrder.Candidate::outdated)
              .map(RollingOrder.Candidate::name)
              .toList();
      return new RollingOrder.Roll(Set.of(), outdated, "the state of the topology");
    }
    UpdateStrategySpec strategy = UpdateStrategySpec.orDefault(plan.spec().updateStrategy());
    Optional<RollingOrder.Roll> apart =
        isPrepared(plan) && !strategy.onDelete() && strategy.partition() == 0
            ? RollingOrder.apart(candidates, view.source(), replaced())
            : Optional.empty();
    Map<String, String> needed =
        new HashMap<>(view.topology().state().map(state -> state.needed()).orElse(Map.of()));
    needed.putAll(holds);
    return apart.orElseGet(() -> RollingOrder.next(candidates, strategy, source(), needed));
  }

  /** Whether the primary's data is prepared for the desired version, which it doesn't run yet. */
  private boolean isPrepared(SetPlan plan) {
    String wanted = plan.version().toString();
    return view.units().stream()
        .filter(unit -> unit.getMetadata().getName().equals(view.source()))
        .filter(unit -> UnitState.isReady(unit) && !UnitObjects.version(unit).equals(wanted))
        .anyMatch(unit -> UnitState.preparedFor(unit).equals(Optional.of(wanted)));
  }

  private Set<String> replaced() {
    return view.units().stream()
        .filter(UnitState::isUpdated)
        .map(unit -> unit.getMetadata().getName())
        .collect(Collectors.toSet());
  }

  /** The replicas must have everything that the primary acknowledged before it is restarted. */
  private RollingOrder.Source source() {
    return new RollingOrder.Source(
        view.source(),
        view.topology()
            .state()
            .filter(state -> !state.ready())
            .map(state -> "the topology: " + state.message())
            .orElse(""),
        view.successor());
  }

  private RollingOrder.Candidate candidate(SetPlan plan, Unit unit, Set<String> restarts) {
    String name = unit.getMetadata().getName();
    boolean olderPod = !unit.getSpec().replacesPod() && !UnitState.isUpdated(unit);
    boolean olderTemplate = !plan.inputsHash(name).equals(UnitObjects.inputs(unit));
    return new RollingOrder.Candidate(
        name,
        UnitLabels.ordinal(unit),
        olderTemplate || olderPod || restarts.contains(name),
        UnitState.isReady(unit),
        UnitState.isSettled(unit)
            && UnitState.hasLasted(unit, plan.spec().minReady(), view.now())
            && !(unit.getSpec().running() && isPending(name)));
  }

  /**
   * Whether the topology hasn't taken the unit back yet, such as a replica that isn't replicating.
   */
  private boolean isPending(String unit) {
    return view.topology().state().filter(state -> state.pending().contains(unit)).isPresent();
  }

  private List<Unit> units(SetPlan plan, ScaleIn removal, RollingOrder.Roll roll) {
    RestoreFromSpec restore = InitialRestore.forUnits(view).orElse(null);
    var units = new ArrayList<Unit>();
    for (int ordinal = 0; ordinal < removal.count(); ordinal++) {
      Optional<Unit> live = view.unit(ordinal);
      if (live.filter(unit -> unit.getMetadata().getDeletionTimestamp() != null).isEmpty()) {
        units.add(
            UnitObjects.unit(
                plan,
                new UnitObjects.Wish(
                    ordinal,
                    removal.count(),
                    live.orElse(null),
                    roll.now().contains(ordinal),
                    false),
                restore));
      }
    }
    removal
        .condemned()
        .filter(unit -> removal.now().isEmpty())
        .ifPresent(unit ->
            units.add(
                UnitObjects.unit(
                    plan,
                    new UnitObjects.Wish(
                        UnitLabels.ordinal(unit), removal.count(), unit, false, true),
                    restore)));
    return units;
  }

  private List<Service> surplus(SetPlan plan, List<Service> wanted) {
    Set<String> names =
        wanted.stream().map(service -> service.getMetadata().getName()).collect(Collectors.toSet());
    return view.services().stream()
        .filter(service -> !names.contains(service.getMetadata().getName()))
        .filter(service -> ServiceObjects.isOurs(plan.name(), service.getMetadata().getName()))
        .filter(service -> service.getMetadata().getDeletionTimestamp() == null)
        .toList();
  }

  private TopologyStep topology(
      SetPlan plan, List<String> units, OutsideAddresses outside, Optional<String> handingOver) {
    SetTopologySpec topology = plan.spec().topology();
    if (topology == null) {
      return view.topology().state().isPresent()
          ? new TopologyStep.Disown()
          : new TopologyStep.Leave();
    }
    int port = plan.ports().stream().filter(one -> one.client()).findFirst().orElseThrow().number();
    String subdomain = Names.headlessService(plan.name());
    SecretSpec secret = plan.secret();
    io.upm.spi.topology.SetView wish =
        new io.upm.spi.topology.SetView(
                plan.name(),
                topology.mode(),
                units.stream()
                    .map(unit ->
                        new Endpoint(unit, Names.host(unit, subdomain, plan.namespace()), port))
                    .toList(),
                secret == null ? "" : secret.name(),
                users(plan),
                topology.serviceType(),
                cipher(secret))
            .withOutside(outside.of(units))
            .withZones(zones());
    SetTopologySpec.BackendSpec backend = topology.backend();
    if (backend != null) {
      Optional<SecretKeyRef> key =
          Optional.ofNullable(backend.cipher()).map(one -> new SecretKeyRef(one.name(), one.key()));
      wish =
          wish.withBackend(
              new Backend(
                  backend.name(),
                  new CredentialRef("admin", backend.secret(), backend.user(), key)));
    }
    return new TopologyStep.Own(handingOver.map(wish::withRestarting).orElse(wish));
  }

  private static Optional<SecretKeyRef> cipher(@Nullable SecretSpec secret) {
    return secret == null || secret.cipher() == null
        ? Optional.empty()
        : Optional.of(new SecretKeyRef(secret.cipher().name(), secret.cipher().key()));
  }

  private static Map<String, String> users(SetPlan plan) {
    var users = new LinkedHashMap<String, String>();
    plan.engine()
        .descriptor()
        .accounts()
        .forEach(account ->
            users.put(
                account.purpose(),
                plan.spec().env().stream()
                    .filter(variable -> account.variable().equals(variable.getName()))
                    .map(variable -> variable.getValue())
                    .filter(value -> value != null && !value.isEmpty())
                    .findFirst()
                    .orElse(account.defaultUser())));
    return users;
  }
}
