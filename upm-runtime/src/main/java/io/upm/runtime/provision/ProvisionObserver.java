package io.upm.runtime.provision;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.DatabaseUserSpec.PasswordReference;
import io.upm.api.EngineContainer;
import io.upm.api.GrpcCall;
import io.upm.api.Names;
import io.upm.api.ProvisionStatus;
import io.upm.api.Unit;
import io.upm.api.UnitLabels;
import io.upm.api.UnitSet;
import io.upm.api.UnitStatus;
import io.upm.runtime.agent.UnitKey;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.engine.Provision;
import io.upm.runtime.kube.ReconcilerEnvironment;
import io.upm.runtime.kube.SecretKeys;
import io.upm.runtime.kube.SecretKeys.Keys;
import io.upm.runtime.provision.PrimaryUnit.Candidate;
import io.upm.runtime.provision.ProvisionView.Server;
import io.upm.runtime.provision.ProvisionView.Timing;
import io.upm.runtime.topology.TopologyObjects;
import io.upm.runtime.topology.TopologyObjects.TopologyState;
import io.upm.runtime.topology.standby.StandbyRole;
import io.upm.runtime.unit.UnitIndex;
import io.upm.runtime.validation.AccountUsers;
import io.upm.runtime.validation.IndependentUnits;
import io.upm.spi.Problem;
import io.upm.spi.action.ProvisionDescriptor;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Collects the inputs of a decision about a declared database or user. */
final class ProvisionObserver {
  private static final Comparator<ObjectMeta> OLDEST_FIRST =
      Comparator.comparing(ObjectMeta::getCreationTimestamp).thenComparing(ObjectMeta::getName);

  private final KubernetesClient client;
  private final InstantSource clock;
  private final UnitIndex index;
  private final TopologyObjects topologies;
  private final SecretKeys secrets;
  private final DriftCheckScheduler driftChecks = new DriftCheckScheduler();

  ProvisionObserver(
      ReconcilerEnvironment environment, UnitIndex index, TopologyObjects topologies) {
    this.client = environment.client();
    this.clock = environment.clock();
    this.index = index;
    this.topologies = topologies;
    this.secrets = new SecretKeys(environment.client());
  }

  /**
   * @param others the objects of its kind with the same UnitSet and name in the engine
   * @param calls the calls with its label
   */
  ProvisionView observe(Declaration declared, List<Declaration> others, List<GrpcCall> calls) {
    String namespace = declared.meta().getNamespace();
    String set = declared.spec().unitSet();
    List<Unit> units = units(namespace, set);
    Optional<Unit> any = units.stream().findFirst();
    Optional<String> type = any.flatMap(EngineContainer::of).map(EngineContainer::type);
    Optional<Engine> engine = any.flatMap(index::engine);
    Optional<Provision> provision =
        engine.map(Engine::provisions).map(all -> all.get(declared.subject()));
    List<Declaration> duplicates =
        declared.duplicates(others, provision.map(Provision::anywhere).orElse(""));
    Optional<TopologyState> topology = type.flatMap(one -> topologies.state(one, namespace, set));
    PrimaryUnit primary =
        type.flatMap(one -> topologies.clientRoute(one, namespace, set)).isPresent()
            ? PrimaryUnit.inUpgrade(set)
            : topology.filter(state -> state.standby().isStandby()).isPresent()
                ? PrimaryUnit.ofStandby(set)
                : PrimaryUnit.pick(
                    set,
                    units.stream().map(ProvisionObserver::candidate).toList(),
                    topology
                        .map(TopologyState::source)
                        .or(() -> engine.flatMap(one -> firstIndependentUnit(set, units, one))));
    List<String> systemUsers =
        any.flatMap(EngineContainer::of)
            .flatMap(container -> engine.map(one -> AccountUsers.all(one.descriptor(), container)))
            .orElse(List.of());
    return new ProvisionView(
        engine.map(declared::withOwnerOptions).orElse(declared),
        declared.isBeingDeleted()
            ? ProvisionRules.checkName(declared, systemUsers)
            : problems(declared, duplicates, engine, systemUsers),
        !declared.isBeingDeleted() || set(declared).isPresent(),
        type,
        provision,
        primary,
        declared.isBeingDeleted()
            ? Optional.empty()
            : declared.password().flatMap(where -> secretVersion(declared, where)),
        calls.stream().filter(call -> call.getMetadata().getDeletionTimestamp() == null).toList(),
        provision.filter(Provision::everywhere).isPresent()
            ? units.stream().map(ProvisionObserver::server).toList()
            : List.of(),
        clock.instant(),
        duplicates.stream().anyMatch(other -> !other.isBeingDeleted()),
        declared.isBeingDeleted() && engine.filter(one -> endsSessions(one, declared)).isPresent()
            ? units.stream()
                .filter(ProvisionObserver::mayBeRunning)
                .map(unit -> unit.getMetadata().getName())
                .sorted()
                .toList()
            : List.of(),
        timing(declared, units, primary));
  }

  private static boolean endsSessions(Engine engine, Declaration declared) {
    return declared.subject() == ProvisionDescriptor.Subject.USER
        && !engine.actionParameters(ProvisionDescriptor.END_SESSIONS_ACTION).isEmpty();
  }

  private static boolean mayBeRunning(Unit unit) {
    return server(unit).since().isPresent()
        || (unit.getStatus() != null && unit.getStatus().phase() == UnitStatus.Phase.UNKNOWN);
  }

  /** The parts of a topology's status that concern declarations. */
  record Roles(String primary, boolean ready, boolean standby, long epoch) {}

  /** Reads only caches, and calls no plugin. */
  Roles roles(String namespace, String set) {
    return topologyOf(units(namespace, set), namespace, set)
        .map(state ->
            new Roles(
                state.source(),
                state.ready(),
                state.standby().isStandby(),
                state.standby().epoch()))
        .orElseGet(() -> new Roles("", false, false, 0));
  }

  private Optional<TopologyState> topologyOf(List<Unit> units, String namespace, String set) {
    return units.stream()
        .findFirst()
        .flatMap(EngineContainer::of)
        .flatMap(container -> topologies.state(container.type(), namespace, set));
  }

  ProvisionedSet role(Declaration declared) {
    String namespace = declared.meta().getNamespace();
    String set = declared.spec().unitSet();
    List<Unit> units = units(namespace, set);
    Optional<TopologyState> topology = topologyOf(units, namespace, set);
    StandbyRole role = topology.map(TopologyState::standby).orElse(StandbyRole.NONE);
    return new ProvisionedSet(
        role.isStandby(),
        role.epoch(),
        units.stream()
            .map(unit -> new UnitKey(namespace, unit.getMetadata().getName()))
            .collect(Collectors.toSet()),
        topology
            .map(TopologyState::source)
            .filter(name -> !name.isEmpty())
            .map(name -> new UnitKey(namespace, name)),
        engine(declared)
            .map(engine -> engine.provisions().get(declared.subject()))
            .map(Provision::anywhere)
            .orElse(""));
  }

  /** Reads the version of a declaration's Secret again, which may just have been written. */
  void refreshSecret(Declaration declared) {
    declared
        .password()
        .ifPresent(
            where -> secrets.of(declared.meta().getNamespace(), where.name(), Duration.ZERO));
  }

  /** Returns the engine of the object's UnitSet; empty while that has no Unit or no plugin. */
  Optional<Engine> engine(Declaration declared) {
    return units(declared.meta().getNamespace(), declared.spec().unitSet()).stream()
        .findFirst()
        .flatMap(index::engine);
  }

  /** Must be called when an object has been deleted. */
  void forget(String uid) {
    driftChecks.forget(uid);
  }

  private List<Unit> units(String namespace, String set) {
    return index
        .in(namespace)
        .filter(unit -> UnitLabels.set(unit).filter(set::equals).isPresent())
        .filter(unit -> EngineContainer.of(unit).isPresent())
        .toList();
  }

  private Timing timing(Declaration declared, List<Unit> units, PrimaryUnit primary) {
    return new Timing(
        units.stream()
            .map(unit -> Instant.parse(unit.getMetadata().getCreationTimestamp()))
            .min(Comparator.naturalOrder()),
        units.stream()
            .filter(unit -> primary.unit().equals(Optional.of(unit.getMetadata().getName())))
            .findFirst()
            .flatMap(unit -> server(unit).since())
            .map(Instant::parse),
        Optional.ofNullable(declared.status())
            .map(ProvisionStatus::applied)
            .map(applied -> Instant.parse(applied.time()))
            .map(time -> driftChecks.next(declared.meta().getUid(), time, clock.instant())));
  }

  /** The connection Secrets of a set of independent units name the first one. */
  private static Optional<String> firstIndependentUnit(
      String set, List<Unit> units, Engine engine) {
    return Optional.of(Names.unit(set, 0))
        .filter(_ ->
            units.size() > 1
                && units.stream().allMatch(unit -> IndependentUnits.isChosenFor(unit, engine)));
  }

  private static Candidate candidate(Unit unit) {
    return new Candidate(
        unit.getMetadata().getName(),
        unit.getStatus() != null
            && unit.getStatus().phase() == UnitStatus.Phase.READY
            && unit.getMetadata().getDeletionTimestamp() == null);
  }

  /** An action on each server needs a running engine, but not one that is ready for clients. */
  private static Server server(Unit unit) {
    boolean available =
        unit.getStatus() != null
            && unit.getStatus().phase() != UnitStatus.Phase.UNKNOWN
            && unit.getMetadata().getDeletionTimestamp() == null;
    return new Server(
        unit.getMetadata().getName(),
        available
            ? Conditions.find(unit.getStatus().conditions(), ConditionTypes.ENGINE_RUNNING)
                .filter(running -> Conditions.TRUE.equals(running.getStatus()))
                .map(Condition::getLastTransitionTime)
            : Optional.empty());
  }

  /**
   * Returns the UnitSet unless it is being deleted. It is read from the API server, because a set
   * that is not cached yet would look deleted.
   */
  Optional<UnitSet> set(Declaration declared) {
    return Optional.ofNullable(
            client
                .resources(UnitSet.class)
                .inNamespace(declared.meta().getNamespace())
                .withName(declared.spec().unitSet())
                .get())
        .filter(found -> found.getMetadata().getDeletionTimestamp() == null);
  }

  /** A Secret that lacks the key may get it at any moment, so it is cached only briefly. */
  private Optional<String> secretVersion(Declaration declared, PasswordReference where) {
    String namespace = declared.meta().getNamespace();
    Predicate<Keys> hasKey = keys -> keys.names().contains(where.key());
    boolean hasChanged =
        Optional.ofNullable(declared.status())
            .map(ProvisionStatus::applied)
            .filter(applied ->
                !applied
                    .hash()
                    .equals(
                        ProvisionCall.hash(
                            declared, Objects.requireNonNullElse(applied.secretVersion(), ""))))
            .isPresent();
    // The cache may hold the Secret of a deleted object with the same name, or the one from before
    // a rotation. The connection Secret is updated only for the version that was applied.
    Duration maxAge = declared.status() == null || hasChanged ? Duration.ZERO : SecretKeys.LONG_TTL;
    return secrets
        .of(namespace, where.name(), maxAge)
        .flatMap(keys ->
            hasKey.test(keys)
                ? Optional.of(keys)
                : secrets.of(namespace, where.name(), SecretKeys.SHORT_TTL))
        .filter(hasKey)
        .map(Keys::version);
  }

  private static List<Problem> problems(
      Declaration declared,
      List<Declaration> duplicates,
      Optional<Engine> engine,
      List<String> systemUsers) {
    Optional<Declaration> first =
        duplicates.stream()
            .filter(other -> OLDEST_FIRST.compare(other.meta(), declared.meta()) < 0)
            .findFirst();
    if (first.isPresent()) {
      return List.of(
          new Problem(
              "spec.name",
              declared.name(),
              "%s %s already declares it"
                  .formatted(first.get().object().getKind(), first.get().meta().getName())));
    }
    return engine.map(one -> ProvisionRules.check(declared, one, systemUsers)).orElse(List.of());
  }
}
