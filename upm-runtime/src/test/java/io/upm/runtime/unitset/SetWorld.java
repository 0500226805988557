package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.upm.api.ConditionTypes;
import io.upm.api.DefaultsStatus;
import io.upm.api.Reasons;
import io.upm.api.TestManifests;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UnitStatus;
import io.upm.runtime.addon.AddOnKind;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.kube.CanonicalJson;
import io.upm.runtime.testing.AcmeEngine;
import io.upm.runtime.topology.TopologyObjects.TopologyState;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A model of a UnitSet and its children, which applies decisions as Kubernetes would. */
final class SetWorld {
  static final Instant NOW = Instant.parse("2026-11-21T12:00:00Z");

  final AcmeEngine engine = new AcmeEngine();
  final Map<String, Unit> units = new TreeMap<>();
  final Map<String, Service> services = new TreeMap<>();
  final Map<String, PodDisruptionBudget> budgets = new TreeMap<>();
  final Map<String, GenericKubernetesResource> addOns = new TreeMap<>();
  Set<AddOnKind> addOnKinds = Set.of();

  /** The hostname label of each node, by node name. */
  Map<String, String> hosts = Map.of();

  String domain = "cluster.local";
  final Set<String> broken = new TreeSet<>();

  /** Units whose engines refuse the configuration that they are given. */
  final Set<String> refusing = new TreeSet<>();

  /** The condition RestartRequested of all units, which no restart ends. */
  Optional<io.fabric8.kubernetes.api.model.Condition> restartRequest = Optional.empty();

  /** Units that have a PVC which is being deleted. */
  final Set<String> losing = new TreeSet<>();

  /** Units whose volumes differ from the spec, and can only be replaced. */
  final Set<String> outdatedVolumes = new TreeSet<>();

  /**
   * The capacity of each unit's PVC, by unit name. An empty string means that the PVC is Pending.
   * Units without an entry report no PVC.
   */
  final Map<String, String> volumes = new TreeMap<>();

  /** The {@code status.dataClaim} of each unit, by unit name. */
  final Map<String, String> data = new TreeMap<>();

  /** The version that each unit has been prepared for, by unit name. */
  final Map<String, String> prepared = new TreeMap<>();

  /** The version that an image converts a unit's data to, whether or not it becomes ready. */
  final Map<String, String> dataVersionByImage = new TreeMap<>();

  /** The {@code status.dataVersion} of each unit, by unit name. */
  final Map<String, String> dataVersions = new TreeMap<>();

  /** Whether a unit with a {@link #broken} image has failed, and isn't just slow. */
  boolean reportsFailedStarts;

  /** Units that only wait for another one while they have a broken image. */
  final Set<String> waiting = new TreeSet<>();

  /** The version that the engines report, if any. */
  Optional<String> runningVersion = Optional.empty();

  /** The memory limit that the engines' data needs, if they report one. */
  Optional<String> minimumMemory = Optional.empty();

  Instant now = NOW;
  Map<String, Set<String>> secrets = Map.of("db-secret", Set.of("boss", "replication"));
  Set<String> encrypted = Set.of();
  Optional<TopologyState> topology = Optional.empty();

  /** The successor that the plugin proposes. {@link #asked} counts how often it was asked. */
  Optional<String> successor = Optional.empty();

  int asked;

  /** The defaults on the PVC of a deleted set. */
  Optional<DefaultsStatus> retained = Optional.empty();

  /** The set whose data this one continues. */
  Optional<OriginalSet> original = Optional.empty();

  UnitSet set;
  SetDecision.TopologyStep topologyStep = new SetDecision.TopologyStep.NoChange();

  SetWorld(String... changes) {
    set = TestManifests.set(changes);
  }

  /** Replaces the spec, as a user does. */
  SetWorld edit(String... changes) {
    var status = set.getStatus();
    set = TestManifests.set(changes);
    set.setStatus(status);
    return this;
  }

  ObservedSet view() {
    DefaultsStatus defaults =
        SetDefaulting.choose(
            set,
            engine.find(set.getSpec().type()),
            List.copyOf(units.values()),
            topology,
            () -> retained);
    Optional<Engine> own = engine.find(set.getSpec().type());
    List<Unit> existing = List.copyOf(units.values());
    defaults = SafetyDefaults.choose(set, defaults, own, engine.all(), existing, () -> original);
    return new ObservedSet(
        DefaultsTable.effectiveSet(set, own, existing, defaults),
        new ObservedSet.Engines(
            engine.all().stream().map(one -> one.descriptor().engine()).toList(),
            engine.find(set.getSpec().type())),
        List.copyOf(units.values()),
        List.copyOf(services.values()),
        new AddOnDecision.View(addOnKinds, List.copyOf(addOns.values()), domain),
        new ObservedSet.References(
            withGenerated(defaults), new TreeMap<>(), false, hosts, encrypted),
        new ObservedSet.Topology(topology, false),
        List.copyOf(budgets.values()),
        now,
        defaults);
  }

  private Map<String, Set<String>> withGenerated(DefaultsStatus defaults) {
    var all = new TreeMap<>(secrets);
    Optional.ofNullable(defaults.secret())
        .ifPresent(name -> all.put(name, Set.of("root", "replication")));
    Optional.ofNullable(defaults.certificateSecret()).ifPresent(name -> all.put(name, Set.of()));
    return all;
  }

  /** Decides and applies the decision. The status of Units doesn't change until {@link #settle}. */
  SetDecision step() {
    return step(view());
  }

  SetDecision step(ObservedSet view) {
    SetDecision decision = DecideUnitSet.decide(view);
    if (decision.needsSuccessor(view)) {
      asked++;
      view = view.withSuccessor(successor);
      decision = DecideUnitSet.decide(view);
    }
    for (Unit unit : decision.units()) {
      apply(unit);
    }
    decision.services().forEach(this::apply);
    decision.budgets().desired().ifPresent(one -> budgets.put(one.getMetadata().getName(), one));
    decision.budgets().surplus().forEach(one -> budgets.remove(one.getMetadata().getName()));
    decision.surplusServices().forEach(one -> services.remove(one.getMetadata().getName()));
    decision
        .removed()
        .ifPresent(unit -> unit.getMetadata().setDeletionTimestamp("2026-11-21T12:00:00Z"));
    decision.addOns().desired().forEach(one -> addOns.put(AddOnDecision.id(one), one));
    decision.addOns().surplus().forEach(one -> addOns.remove(AddOnDecision.id(one)));
    topologyStep = decision.topology();
    set.setStatus(SetReport.status(view, decision, List.of()));
    return decision;
  }

  /** Converges all Units to their specs, except the broken ones, and removes terminating Units. */
  void settle() {
    units.values().removeIf(unit -> unit.getMetadata().getDeletionTimestamp() != null);
    units.values().forEach(unit -> unit.setStatus(status(unit)));
  }

  /** Converges one Unit to its spec. */
  void settle(int ordinal) {
    unit(ordinal).setStatus(status(unit(ordinal)));
  }

  /** Reconciles until a round changes nothing. Any later round would see the same state. */
  void run() {
    List<Object> before = List.of();
    for (int round = 0; round < 30 && !before.equals(state()); round++) {
      before = state();
      step();
      settle();
    }
  }

  /** Returns all inputs of a decision that don't depend on time. */
  private List<Object> state() {
    return List.of(
        Optional.ofNullable(set.getStatus()),
        units.values().stream()
            .map(one -> Arrays.asList(one.getMetadata(), one.getSpec(), one.getStatus()))
            .toList(),
        List.copyOf(services.values()),
        List.copyOf(budgets.values()),
        List.copyOf(addOns.values()),
        Map.copyOf(pods),
        Map.copyOf(startedWith));
  }

  Unit unit(int ordinal) {
    return Objects.requireNonNull(units.get("db-" + ordinal));
  }

  Service service(String name) {
    return Objects.requireNonNull(services.get(name));
  }

  List<String> changing() {
    return units.values().stream()
        .filter(unit -> !UnitState.isObserved(unit))
        .map(unit -> unit.getMetadata().getName())
        .toList();
  }

  private void apply(Unit wanted) {
    String name = wanted.getMetadata().getName();
    Unit live = units.get(name);
    long generation = live == null ? 0 : live.getMetadata().getGeneration();
    boolean changed =
        live == null
            || !CanonicalJson.hash(live.getSpec()).equals(CanonicalJson.hash(wanted.getSpec()));
    wanted.getMetadata().setGeneration(changed ? generation + 1 : generation);
    wanted.setStatus(live == null ? null : live.getStatus());
    units.put(name, wanted);
  }

  /** Applies a Service. It keeps its cluster IP and node ports as long as its type is unchanged. */
  private void apply(Service wanted) {
    Service live = services.put(wanted.getMetadata().getName(), wanted);
    if (live != null && Objects.equals(live.getSpec().getType(), wanted.getSpec().getType())) {
      wanted.setStatus(live.getStatus());
      wanted.getSpec().setClusterIP(live.getSpec().getClusterIP());
      for (ServicePort port : wanted.getSpec().getPorts()) {
        live.getSpec().getPorts().stream()
            .filter(former -> former.getName().equals(port.getName()))
            .forEach(former -> port.setNodePort(former.getNodePort()));
      }
    }
  }

  private UnitStatus status(Unit unit) {
    boolean ready =
        !unit.getSpec().hibernates()
            && !broken.contains(
                unit.getSpec().template().spec().getContainers().getFirst().getImage());
    boolean olderPod = !unit.getSpec().replacesPod() && !podOf(unit).equals(hash(unit));
    String name = unit.getMetadata().getName();
    if (!olderPod && !hash(unit).equals(pods.put(name, hash(unit)))) {
      podsSince.put(name, now);
      startedWith.put(name, buffer(unit));
    }
    Instant since = podsSince.getOrDefault(name, NOW);
    Optional.ofNullable(dataVersionByImage.get(UnitObjects.image(unit)))
        .ifPresent(version -> dataVersions.put(name, version));
    boolean hasFailed = reportsFailedStarts && !ready && !waiting.contains(name);
    return new UnitStatus(
        unit.getMetadata().getGeneration(),
        ready ? UnitStatus.Phase.READY : UnitStatus.Phase.RUNNING,
        ready ? "running" : "crashed",
        null,
        null,
        1,
        "node-a",
        "True",
        "10.0.0.1",
        null,
        List.of(),
        null,
        pvcs(name),
        data.get(name),
        prepared.get(name),
        dataVersions.get(name),
        runningVersion.orElse(null),
        minimumMemory.orElse(null),
        null,
        null,
        null,
        Stream.concat(
                restartRequest.stream(),
                Stream.of(
                    unit.getSpec().hibernates()
                        ? condition(ConditionTypes.READY, false, since)
                            .edit()
                            .withReason(Reasons.HIBERNATED)
                            .build()
                        : condition(ConditionTypes.READY, ready, since),
                    condition(ConditionTypes.ENGINE_RUNNING, ready, since),
                    condition(ConditionTypes.UPDATED, !olderPod, since),
                    config(name, buffer(unit).equals(startedWith.get(name))),
                    condition(ConditionTypes.RUNNING_VERSION, true, since)
                        .edit()
                        .withMessage(runningVersion.orElse(""))
                        .build(),
                    condition(ConditionTypes.MINIMUM_MEMORY, true, since)
                        .edit()
                        .withMessage(minimumMemory.orElse(""))
                        .build(),
                    condition(ConditionTypes.VOLUMES_SIZED, false, since)
                        .edit()
                        .withReason(Reasons.NEEDS_REPLACEMENT)
                        .build(),
                    condition(ConditionTypes.START_FAILED, true, since)
                        .edit()
                        .withMessage("it crashed")
                        .build(),
                    condition(ConditionTypes.VOLUMES_KEPT, false, since)))
            .filter(one -> hasFailed || !one.getType().equals(ConditionTypes.START_FAILED))
            .filter(one ->
                outdatedVolumes.contains(name)
                    || !one.getType().equals(ConditionTypes.VOLUMES_SIZED))
            .filter(one ->
                minimumMemory.isPresent() || !one.getType().equals(ConditionTypes.MINIMUM_MEMORY))
            .filter(one ->
                runningVersion.isPresent() || !one.getType().equals(ConditionTypes.RUNNING_VERSION))
            .filter(
                one -> losing.contains(name) || !one.getType().equals(ConditionTypes.VOLUMES_KEPT))
            .toList());
  }

  private List<UnitStatus.ClaimStatus> pvcs(String unit) {
    String size = volumes.get(unit);
    return size == null
        ? List.of()
        : List.of(
            new UnitStatus.ClaimStatus(
                unit + "-data",
                null,
                List.of(),
                size.isEmpty() ? null : new UnitStatus.ClaimCapacity(new Quantity(size)),
                size.isEmpty() ? "Pending" : "Bound"));
  }

  /** Returns the value of the only parameter that needs a restart. */
  private static String buffer(Unit unit) {
    return String.valueOf(unit.getSpec().parameters().get("buffer"));
  }

  private io.fabric8.kubernetes.api.model.Condition config(String unit, boolean inForce) {
    return new ConditionBuilder()
        .withType(ConditionTypes.CONFIG_APPLIED)
        .withStatus(inForce ? "True" : "False")
        .withReason(
            inForce
                ? Reasons.APPLIED
                : refusing.contains(unit) ? "Refused" : Reasons.RESTART_NEEDED)
        .withLastTransitionTime(now.toString())
        .build();
  }

  private final Map<String, String> pods = new TreeMap<>();
  private final Map<String, Instant> podsSince = new TreeMap<>();
  private final Map<String, String> startedWith = new TreeMap<>();

  private String podOf(Unit unit) {
    return pods.computeIfAbsent(unit.getMetadata().getName(), name -> hash(unit));
  }

  private static String hash(Unit unit) {
    return CanonicalJson.hash(unit.getSpec().template());
  }

  private static io.fabric8.kubernetes.api.model.Condition condition(
      String type, boolean holds, Instant since) {
    return new ConditionBuilder()
        .withType(type)
        .withStatus(holds ? "True" : "False")
        .withReason("Test")
        .withMessage(holds ? "fine" : "it crashed")
        .withLastTransitionTime(since.minusSeconds(60).toString())
        .build();
  }

  /** Makes all units report that they need a restart. */
  void forgetWhatUnitsStartedWith() {
    startedWith.clear();
  }

  /** The Pod of a unit is deleted by hand. */
  void deletePod(int ordinal) {
    pods.remove("db-" + ordinal);
  }
}
