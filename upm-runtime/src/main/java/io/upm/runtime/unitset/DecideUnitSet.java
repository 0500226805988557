package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.Service;
import io.upm.api.Names;
import io.upm.api.RestoreFromSpec;
import io.upm.api.SecretSpec;
import io.upm.api.SetTopologySpec;
import io.upm.api.Unit;
import io.upm.api.UnitLabels;
import io.upm.api.UpdateStrategySpec;
import io.upm.runtime.engine.ImageName;
import io.upm.runtime.unit.UnitSpecMigration;
import io.upm.runtime.unitset.SetDecision.TopologyStep;
import io.upm.runtime.validation.AccountUsers;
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
 * Decides what to do for a UnitSet. Has no side effects. The rules:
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
 *   <li>A unit that can't start with its new template goes back: see {@link Rollback}.
 *   <li>An outdated status of the topology permits no removal, and no restart of a healthy unit.
 * </ol>
 */
public final class DecideUnitSet {
  private final ObservedSet view;
  private final Map<String, String> holds;
  private final Optional<RolloutHold> upgradeHold;

  private DecideUnitSet(
      ObservedSet view, Map<String, String> holds, Optional<RolloutHold> upgradeHold) {
    this.holds = holds;
    this.view = view;
    this.upgradeHold = upgradeHold;
  }

  public static SetDecision decide(ObservedSet view) {
    return decide(view, Map.of());
  }

  /** Decides for a set whose units are held back by {@link GroupRollouts}. */
  static SetDecision decide(ObservedSet view, Map<String, String> holds) {
    return decide(view, holds, Optional.empty());
  }

  /** Decides for a set whose units are also held back by the {@link UpgradeGate}. */
  static SetDecision decide(
      ObservedSet view, Map<String, String> holds, Optional<RolloutHold> upgradeHold) {
    return new DecideUnitSet(view, holds, upgradeHold).decide();
  }

  private SetDecision decide() {
    if (view.engines().engine().isEmpty() && !view.units().isEmpty()) {
      return SetDecision.nothing(
          List.of(),
          "no plugin is installed for \"%s\": install one; the units keep running unchanged"
              .formatted(view.set().getSpec().type()));
    }
    return switch (SetPlanning.plan(view)) {
      case SetValidation.Verdict.Invalid invalid -> SetDecision.nothing(invalid.problems(), "");
      case SetValidation.Verdict.Valid valid ->
          view.set().getSpec().pause()
              ? SetDecision.nothing(List.of(), "spec.pause is true: set it to false to resume")
              : onValidSpec(valid.plan());
    };
  }

  private SetDecision onValidSpec(SetPlan plan) {
    ScaleIn scaleIn = ScaleIn.decide(view, plan);
    int count = scaleIn.count();
    RollingOrder.Rollout checked = withHold(planRollout(plan, count), upgradeHold);
    var rollback = new Rollback(view, plan, checked.updateNow());
    Optional<RolloutHold> failure = rollback.hold();
    Optional<RolloutHold> hold = failure.or(() -> upgradeHold);
    VolumeReplacement replacement =
        VolumeReplacement.decide(view, plan, withHold(checked, failure));
    RollingOrder.Rollout rollout = replacement.rollout();
    List<Unit> units = desiredUnits(plan, scaleIn, rollout);
    if (hold.isPresent()) {
      units.removeIf(unit -> view.unit(UnitLabels.ordinal(unit)).isEmpty());
    }
    rollback.applyTo(units);
    DefaultsTable.of(view).recordOn(units);
    RememberedData.passOn(view, units);
    units.forEach(UnitSpecMigration::annotateForRollback);
    List<String> names =
        IntStream.range(0, count).mapToObj(at -> Names.unit(plan.name(), at)).toList();
    var outside = new ExternalAddresses(view.services(), view.units(), plan.needsRelays());
    List<Service> services = ServiceObjects.services(plan, unitsWithServices(names), outside);
    return new SetDecision(
        List.of(),
        "",
        services,
        surplusServices(plan, services),
        units,
        scaleIn.deleteNow(),
        scaleIn.refusal(),
        DisruptionBudgetDecision.decide(plan, view),
        AddOnDecision.decide(plan, names, view.addOns()),
        topologyStep(plan, names, outside, scaleIn.steppingDown().or(rollout::steppingDown)),
        rollout,
        replacement.now(),
        hold);
  }

  private RollingOrder.Rollout withHold(RollingOrder.Rollout rollout, Optional<RolloutHold> hold) {
    return hold.map(one -> one.applyTo(rollout, view)).orElse(rollout);
  }

  /**
   * A Service lasts as long as its Unit, because a new one would get other node ports and
   * addresses.
   */
  private List<String> unitsWithServices(List<String> staying) {
    Stream<String> existing = view.units().stream().map(unit -> unit.getMetadata().getName());
    return Stream.concat(staying.stream(), existing).distinct().toList();
  }

  private Map<String, String> zones() {
    return view.units().stream()
        .filter(unit -> unit.getStatus() != null && unit.getStatus().hostIP() != null)
        .collect(
            Collectors.toMap(
                unit -> unit.getMetadata().getName(),
                unit -> Objects.requireNonNullElse(unit.getStatus().zone(), "")));
  }

  private RollingOrder.Rollout planRollout(SetPlan plan, int count) {
    Set<String> restarts = ParameterRestart.unitsToRestart(plan, view.units());
    List<RollingOrder.Candidate> candidates =
        view.units().stream()
            .filter(unit -> UnitLabels.ordinal(unit) < count)
            .map(unit -> candidate(plan, unit, restarts))
            .toList();
    boolean serving = candidates.stream().anyMatch(RollingOrder.Candidate::ready);
    UpdateStrategySpec strategy = UpdateStrategySpec.orDefault(plan.spec().updateStrategy());
    if (view.isTopologyUnknown() && serving && !strategy.onDelete()) {
      List<String> outdated =
          candidates.stream()
              .filter(RollingOrder.Candidate::outdated)
              .map(RollingOrder.Candidate::name)
              .toList();
      return new RollingOrder.Rollout(Set.of(), outdated, RollingOrder.CURRENT_STATUS);
    }
    Optional<RollingOrder.Rollout> replicasFirst =
        isPrimaryPreparedForUpgrade(plan) && !strategy.onDelete() && strategy.partition() == 0
            ? RollingOrder.replicasFirst(candidates, view.primary(), unitsWithUpdatedPod())
            : Optional.empty();
    Map<String, String> needed =
        new HashMap<>(view.topology().state().map(state -> state.needed()).orElse(Map.of()));
    needed.putAll(holds);
    RollingOrder.Rollout rollout =
        replicasFirst.orElseGet(() ->
            DeferredRollout.plan(
                view,
                plan,
                candidates,
                due -> RollingOrder.nextBatch(due, strategy, primary(), needed)));
    return view.isTopologyOutdated() && !strategy.onDelete()
        ? RollingOrder.withoutCurrentStatus(rollout, candidates, view.primary())
        : rollout;
  }

  /**
   * Whether the primary's data is prepared for the desired version, and its version or image is
   * about to change.
   */
  private boolean isPrimaryPreparedForUpgrade(SetPlan plan) {
    String desired = plan.version().toString();
    return view.units().stream()
        .filter(unit -> unit.getMetadata().getName().equals(view.primary()))
        .filter(UnitState::isReady)
        .filter(unit ->
            !UnitObjects.version(unit).equals(desired)
                || !ImageName.isSame(UnitObjects.image(unit), plan.image()))
        .anyMatch(unit -> UnitState.preparedFor(unit).equals(Optional.of(desired)));
  }

  private Set<String> unitsWithUpdatedPod() {
    return view.units().stream()
        .filter(UnitState::isUpdated)
        .map(unit -> unit.getMetadata().getName())
        .collect(Collectors.toSet());
  }

  /** The replicas must have everything that the primary acknowledged before it is restarted. */
  private RollingOrder.Primary primary() {
    return new RollingOrder.Primary(
        view.primary(),
        view.topology()
            .state()
            .filter(state -> !state.ready())
            .map(state -> "the topology: " + state.message())
            .orElse(""),
        view.successor());
  }

  private RollingOrder.Candidate candidate(SetPlan plan, Unit unit, Set<String> restarts) {
    String name = unit.getMetadata().getName();
    boolean outdatedPod = !unit.getSpec().replacesPod() && !UnitState.isUpdated(unit);
    boolean outdatedTemplate = !plan.inputsHash(name).equals(UnitObjects.inputsHash(unit));
    boolean pending = unit.getSpec().running() && isPending(name);
    return new RollingOrder.Candidate(
        name,
        UnitLabels.ordinal(unit),
        outdatedTemplate || outdatedPod || restarts.contains(name) || RequestedRestart.isDue(unit),
        UnitState.isReady(unit),
        UnitState.isSettled(unit)
            && !UnitState.isWithinMinReady(unit, plan.spec().minReady(), view.now())
            && !pending,
        pending);
  }

  /**
   * Whether the topology hasn't taken the unit back yet, such as a replica that isn't replicating.
   */
  private boolean isPending(String unit) {
    return view.topology().state().filter(state -> state.pending().contains(unit)).isPresent();
  }

  private List<Unit> desiredUnits(SetPlan plan, ScaleIn scaleIn, RollingOrder.Rollout rollout) {
    RestoreFromSpec restore = InitialRestore.forUnits(view, plan.engine()).orElse(null);
    var units = new ArrayList<Unit>();
    for (int ordinal = 0; ordinal < scaleIn.count(); ordinal++) {
      Optional<Unit> live = view.unit(ordinal);
      if (live.filter(unit -> unit.getMetadata().getDeletionTimestamp() != null).isEmpty()) {
        units.add(
            UnitObjects.unit(
                plan,
                new UnitObjects.DesiredUnit(
                    ordinal,
                    scaleIn.count(),
                    live.orElse(null),
                    rollout.updateNow().contains(ordinal),
                    /* leaving= */ false,
                    Hibernation.hibernates(view, live)),
                restore));
      }
    }
    for (Unit unit : view.units()) {
      if (UnitLabels.ordinal(unit) < scaleIn.count()
          || unit.getMetadata().getDeletionTimestamp() != null
          || scaleIn.deleteNow().equals(Optional.of(unit))) {
        continue;
      }
      boolean leaving = scaleIn.leaving().equals(Optional.of(unit));
      // The topology may still need a surplus unit, so it stops and starts with the others.
      boolean hibernates = Hibernation.hibernates(view, Optional.of(unit));
      if (leaving || hibernates != unit.getSpec().hibernates()) {
        units.add(
            UnitObjects.unit(
                plan,
                new UnitObjects.DesiredUnit(
                    UnitLabels.ordinal(unit),
                    leaving ? scaleIn.count() : UnitLabels.count(unit),
                    unit,
                    /* update= */ false,
                    leaving,
                    hibernates),
                restore));
      }
    }
    return units;
  }

  private List<Service> surplusServices(SetPlan plan, List<Service> desired) {
    Set<String> names =
        desired.stream()
            .map(service -> service.getMetadata().getName())
            .collect(Collectors.toSet());
    return view.services().stream()
        .filter(service -> !names.contains(service.getMetadata().getName()))
        .filter(
            service -> ServiceObjects.isManagedBySet(plan.name(), service.getMetadata().getName()))
        .filter(service -> service.getMetadata().getDeletionTimestamp() == null)
        .toList();
  }

  private TopologyStep topologyStep(
      SetPlan plan, List<String> units, ExternalAddresses outside, Optional<String> steppingDown) {
    SetTopologySpec topology = plan.spec().topology();
    if (topology == null) {
      return view.topology().state().isPresent()
          ? new TopologyStep.Delete()
          : new TopologyStep.NoChange();
    }
    int port = plan.ports().stream().filter(one -> one.client()).findFirst().orElseThrow().number();
    String subdomain = Names.headlessService(plan.name());
    SecretSpec secret = plan.secret();
    io.upm.spi.topology.SetView setView =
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
      setView =
          setView.withBackend(
              new Backend(
                  backend.name(),
                  new CredentialRef("admin", backend.secret(), backend.user(), key)));
    }
    return new TopologyStep.Apply(steppingDown.map(setView::withRestarting).orElse(setView));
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
        .forEach(account -> users.put(account.purpose(), AccountUsers.of(account, plan.spec())));
    return users;
  }
}
