package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.upm.api.BackupSchedule;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.api.DefaultsAdoption;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.Reasons;
import io.upm.api.SharedPodTemplate;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.api.UnitSetStatus;
import io.upm.operations.coverage.SetCoverage;
import io.upm.runtime.addon.AddOns;
import io.upm.runtime.backup.BackupIndex;
import io.upm.runtime.backup.CoverageObserver;
import io.upm.runtime.backup.ResolvedBackup;
import io.upm.runtime.backup.SetSchedules;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.engine.EngineRegistry;
import io.upm.runtime.engine.SetRef;
import io.upm.runtime.kube.DeletedResources;
import io.upm.runtime.kube.ErrorBarrier;
import io.upm.runtime.kube.Events;
import io.upm.runtime.kube.Informers;
import io.upm.runtime.kube.LegacyOperator;
import io.upm.runtime.kube.ReconcileTrigger;
import io.upm.runtime.kube.ReconcilerEnvironment;
import io.upm.runtime.kube.ServedKinds;
import io.upm.runtime.kube.StatusWriter;
import io.upm.runtime.metrics.RuntimeMetrics;
import io.upm.runtime.plugin.UnitSetUse;
import io.upm.runtime.topology.TopologyObjects;
import io.upm.runtime.validation.SecretRules;
import io.upm.spi.Problem;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.PeerServers;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reconciles a UnitSet: its Units, Services, PodDisruptionBudget, topology object and proxy.
 *
 * <p>{@link SetObserver} reads the state, {@link DecideUnitSet} decides without I/O, {@link
 * SetActor} writes, and {@link SetReport} derives the status. The decision is repeated with more
 * inputs if the primary needs a successor, or if other sets of the same cluster hold units back.
 * Sets of the legacy operator are left alone.
 */
@ControllerConfiguration(
    name = "unitset",
    fieldManager = SetActor.FIELD_MANAGER,
    generationAwareEventProcessing = false,
    triggerReconcilerOnAllEvents = true)
public final class UnitSetReconciler implements Reconciler<UnitSet> {
  private static final Duration RETRY = Duration.ofSeconds(5);

  /** Secrets aren't watched, so a missing one is polled for. */
  private static final Duration SECRET_RETRY = Duration.ofSeconds(5);

  /** The deletion of a proxy triggers no reconciliation of its database. */
  private static final Duration PROXY_CHECK = Duration.ofSeconds(30);

  private final SetObserver observer;
  private final SetActor actor;
  private final GroupSecrets groupSecrets;
  private final SetAccess access;
  private final UpgradeGate upgrades;
  private final SetDeletionGuard deletionGuard;
  private final ProxySets proxies;
  private final SetSchedules schedules;
  private final CoverageObserver coverage;
  private final KubernetesClient client;
  private final GroupRollouts groupRollouts = new GroupRollouts();
  private final EngineRegistry engines;
  private final TopologyObjects topologies;
  private final AddOns addOns;
  private final StatusWriter<UnitSetStatus, UnitSet> statusWriter;
  private final RuntimeMetrics metrics;
  private final LastPrimary lastPrimary;
  private final InstantSource clock;
  private final Events events;
  private final String runtimeNamespace;
  private final LegacyOperator legacyOperator = new LegacyOperator();
  private volatile @Nullable IndexerResourceCache<UnitSet> sets;
  private volatile @Nullable InformerEventSource<BackupSchedule, UnitSet> ownSchedules;
  private volatile @Nullable SetNetworkPolicies networkPolicies;
  private volatile boolean stopping;
  private final ReconcileTrigger<UnitSet> trigger = new ReconcileTrigger<>("unitset-nudges");
  private final TemplateRollout sharedTemplates = new TemplateRollout(trigger::requestReconcile);
  private final SharedPodTemplateReconciler templateReconciler;

  public UnitSetReconciler(
      ReconcilerEnvironment environment,
      EngineRegistry engines,
      TopologyObjects topologies,
      String runtimeNamespace) {
    this.upgrades = new UpgradeGate(environment.client());
    this.access = new SetAccess(environment.client(), topologies, environment.clock());
    this.runtimeNamespace = runtimeNamespace;
    this.addOns = new AddOns(environment.client());
    this.observer =
        new SetObserver(environment.client(), engines, topologies, addOns, environment.clock());
    this.actor = new SetActor(environment.client(), topologies, addOns);
    this.groupSecrets = new GroupSecrets(environment.client(), environment.clock());
    this.proxies = new ProxySets(environment.client(), engines);
    this.schedules = new SetSchedules(environment.client(), SetActor.FIELD_MANAGER);
    this.coverage = new CoverageObserver(environment.client());
    this.client = environment.client();
    this.engines = engines;
    this.deletionGuard = new SetDeletionGuard(client, environment.clock());
    this.templateReconciler = new SharedPodTemplateReconciler(environment, sharedTemplates);
    this.topologies = topologies;
    this.statusWriter =
        new StatusWriter<UnitSetStatus, UnitSet>(
                environment.events(),
                environment.clock(),
                UnitSet::new,
                UnitSetStatus::conditions,
                SetConditions.eventTypes())
            .throttled(false);
    this.metrics = environment.metrics();
    this.clock = environment.clock();
    this.lastPrimary = new LastPrimary(environment.client());
    this.events = environment.events();
  }

  /** Returns the reconciler of the SharedPodTemplates that these sets get. */
  public Reconciler<SharedPodTemplate> templateReconciler() {
    return templateReconciler;
  }

  /** Makes each set's status summarize its Backups. */
  public void useBackups(BackupIndex backups) {
    coverage.useBackups(backups, trigger::requestReconcile);
  }

  /** Returns how well its backups protect each set. */
  public List<SetCoverage> coverage() {
    Instant now = clock.instant();
    return Stream.ofNullable(sets)
        .flatMap(cache -> cache.list(set -> set.getSpec() != null))
        .map(set -> SetCoverage.of(set, now))
        .toList();
  }

  /** Counts the UnitSets that are ready and those that aren't. */
  public Map<Boolean, Long> readiness() {
    var readiness = new TreeMap<>(Map.of(true, 0L, false, 0L));
    IndexerResourceCache<UnitSet> cache = sets;
    if (cache != null) {
      cache.list().forEach(set -> readiness.merge(isReady(set), 1L, Long::sum));
    }
    return readiness;
  }

  /** Returns the safe defaults that the sets lack. */
  public List<RuntimeMetrics.UnsafeDefault> unsafeDefaults() {
    return Stream.ofNullable(sets)
        .flatMap(IndexerResourceCache::list)
        .flatMap(this::unsafeDefaultsOf)
        .toList();
  }

  private Stream<RuntimeMetrics.UnsafeDefault> unsafeDefaultsOf(UnitSet set) {
    String namespace = set.getMetadata().getNamespace();
    String name = set.getMetadata().getName();
    Set<String> lacking = DefaultsAdoption.unsafe(set);
    // A topology object of the user's own may replicate the units.
    if (DefaultsAdoption.condition(set, ConditionTypes.INDEPENDENT_UNITS).isPresent()
        && !topologies.fitness(namespace).containsKey(Names.unit(name, 0))) {
      lacking.add(ConditionTypes.INDEPENDENT_UNITS);
    }
    return lacking.stream().map(one -> new RuntimeMetrics.UnsafeDefault(namespace, name, one));
  }

  /** Returns the engine, version and plugin version that each UnitSet uses. */
  public List<UnitSetUse> uses() {
    IndexerResourceCache<UnitSet> cache = sets;
    return cache == null
        ? List.of()
        : cache
            .list(set -> set.getSpec() != null)
            .map(set ->
                new UnitSetUse(
                    set.getMetadata().getNamespace(),
                    set.getMetadata().getName(),
                    set.getSpec().type(),
                    engineVersion(set.effectiveSpec()),
                    set.getSpec().pluginVersion(),
                    labels(set)))
            .toList();
  }

  private String engineVersion(UnitSetSpec spec) {
    return engines
        .find(spec.type())
        .flatMap(engine -> engine.supportedVersion(spec))
        .map(EngineVersion::toString)
        .orElse(spec.version());
  }

  /** Returns a UnitSet's labels, or empty if it doesn't exist or pins its plugin version. */
  public Optional<Map<String, String>> labels(SetRef set) {
    IndexerResourceCache<UnitSet> cache = sets;
    return cache == null
        ? Optional.empty()
        : cache
            .get(new ResourceID(set.name(), set.namespace()))
            .filter(one -> one.getSpec() != null && one.getSpec().pluginVersion().isEmpty())
            .map(UnitSetReconciler::labels);
  }

  private static Map<String, String> labels(UnitSet set) {
    Map<String, String> labels = set.getMetadata().getLabels();
    return labels == null ? Map.of() : labels;
  }

  private static boolean isReady(UnitSet set) {
    return set.getStatus() != null
        && Conditions.isTrue(set.getStatus().conditions(), SetConditions.READY);
  }

  @Override
  public List<EventSource<?, UnitSet>> prepareEventSources(EventSourceContext<UnitSet> context) {
    sets = context.getPrimaryCache();
    sharedTemplates.watchSets(
        () -> context.getPrimaryCache().list(set -> set.getSpec() != null).toList());
    topologies.onChange(trigger::requestReconcile);
    engines.onChange(type ->
        context
            .getPrimaryCache()
            .list(set -> set.getSpec() != null && type.equals(set.getSpec().type()))
            .forEach(trigger::requestReconcile));
    addOns.start(
        new AddOns.Listener(
            Names.LABEL_SET,
            object -> setOf(object).forEach(id -> trigger.requestReconcile(id)),
            () ->
                context
                    .getPrimaryCache()
                    .list(set -> set.getSpec() != null && usesAddOns(set.getSpec()))
                    .forEach(trigger::requestReconcile)));
    var budgets = new DisruptionBudgetSource(context);
    observer.watch(budgets);
    var policies = new SetNetworkPolicies(context, runtimeNamespace);
    networkPolicies = policies;
    var sources =
        new ArrayList<EventSource<?, UnitSet>>(
            List.of(
                children(Unit.class, context),
                children(Service.class, context),
                budgets.source(),
                policies.source(),
                trigger.source()));
    if (ServedKinds.isServed(client, Names.BACKUP_VERSION, "backupschedules")) {
      InformerEventSource<BackupSchedule, UnitSet> source = children(BackupSchedule.class, context);
      ownSchedules = source;
      sources.add(source);
      sources.add(coverage.watchSchedules(context));
    }
    return sources;
  }

  @Override
  public UpdateControl<UnitSet> reconcile(UnitSet set, Context<UnitSet> context) {
    return metrics.reconciliation(
        "UnitSet", () -> ErrorBarrier.wrapErrors(set, () -> reconcileOnce(set, context)));
  }

  /** Must be called before the informers stop, because existing objects then seem to be missing. */
  public void stop() {
    stopping = true;
  }

  @Override
  public ErrorStatusUpdateControl<UnitSet> updateErrorStatus(
      UnitSet set, Context<UnitSet> context, Exception failure) {
    return SetFault.status(set, failure, clock.instant())
        .map(status -> statusWriter.writeFailure(set, status))
        .orElseGet(() -> DeletedResources.errorControl(set, failure));
  }

  private UpdateControl<UnitSet> reconcileOnce(UnitSet set, Context<UnitSet> context) {
    if (context.isPrimaryResourceDeleted()) {
      sharedTemplates.forget(set);
      lastPrimary.forget(set);
      upgrades.forget(set);
      trigger.retriggerIfRecreated(set, context);
      return UpdateControl.noUpdate();
    }
    if (set.getSpec() == null) {
      return UpdateControl.noUpdate();
    }
    if (set.isMarkedForDeletion()) {
      return continueDeletion(set, context);
    }
    List<Unit> units =
        context
            .getSecondaryResourcesAsStream(Unit.class)
            .filter(unit -> Owners.controls(set, unit))
            .toList();
    // A Unit keeps its template during a rollout, so an incomplete one would be written back.
    if (units.stream().anyMatch(unit -> unit.exceededLimit().isPresent())) {
      return UpdateControl.noUpdate();
    }
    if (LegacyOperator.manages(set, units)) {
      events.publish(set, legacyOperator.noteOnce(set).stream().toList(), clock.instant());
      return UpdateControl.noUpdate();
    }
    ObservedSet view = observer.observe(set, context);
    if (stopping) {
      return UpdateControl.noUpdate();
    }
    Set<BackupSchedule> labelled =
        Optional.ofNullable(ownSchedules)
            .map(source -> source.getSecondaryResources(set))
            .orElse(Set.of());
    if (new SetAdoption(client).adoptChildren(view, labelled, context)) {
      return UpdateControl.<UnitSet>noUpdate().rescheduleAfter(Duration.ofSeconds(1));
    }
    Optional<Problem> stale = lastPrimary.findOutsideOfNewSet(view);
    if (stale.isPresent()) {
      return actAndReport(
          view,
          SetDecision.nothing(List.of(stale.get()), ""),
          UpgradeGate.Outcome.NONE,
          List.of(),
          SECRET_RETRY);
    }
    view = view.withSharedTemplates(sharedTemplates.choose(view));
    if (stopping) {
      return UpdateControl.noUpdate();
    }
    SetDecision decision = DecideUnitSet.decide(view);
    if (decision.needsSuccessor(view)) {
      view = observer.withSuccessor(view);
      decision = DecideUnitSet.decide(view);
    }
    UnitSet effective = view.set();
    Optional<GroupMembership> member =
        view.engines().engine().flatMap(engine -> GroupMembership.of(effective, engine));
    UpgradeGate.Outcome upgrade =
        upgrades.reconcile(
            view,
            decision,
            () -> member.flatMap(own -> own.upgradesBefore(setsOfGroup(own))).isPresent(),
            request -> observer.observeUpgraded(set, request, context));
    if (upgrade.hold().isPresent()) {
      decision = DecideUnitSet.decide(view, Map.of(), upgrade.hold());
    }
    if (member.isPresent()) {
      return actInGroup(member.get(), view, decision, upgrade);
    }
    return actAndReport(view, decision, upgrade, List.of(), SetAccess.CHECK_INTERVAL);
  }

  /** The Units and the topology keep running meanwhile, with their own controllers. */
  private UpdateControl<UnitSet> continueDeletion(UnitSet set, Context<UnitSet> context) {
    sharedTemplates.forget(set);
    Optional<String> awaited =
        deletionGuard.finish(
            set,
            () -> {
              ObservedSet view = observer.observe(set, context);
              return view.engines()
                  .engine()
                  .flatMap(engine -> ResolvedBackup.finalBackup(view.set(), engine));
            });
    if (awaited.isEmpty()) {
      return UpdateControl.noUpdate();
    }
    ObservedSet view = observer.observe(set, context);
    return statusWriter.write(
        set,
        SetReport.withCondition(
            view,
            SetReport.status(view, SetDecision.nothing(List.of(), ""), List.of()),
            DesiredCondition.is(SetConditions.PROGRESSING, Reasons.DELETING, awaited.get())),
        Optional.of(RETRY));
  }

  /**
   * Certificates are renewed even while a set is paused or invalid, because its units keep running.
   */
  private UpdateControl<UnitSet> actInGroup(
      GroupMembership member,
      ObservedSet view,
      SetDecision ungrouped,
      UpgradeGate.Outcome upgrade) {
    boolean valid = ungrouped.problems().isEmpty();
    Map<String, String> holds =
        groupRollouts.heldBackUnits(
            member,
            valid ? setsOfGroup(member) : List.of(),
            view.units(),
            ungrouped.rollout().updateNow());
    SetDecision decision =
        holds.isEmpty() ? ungrouped : DecideUnitSet.decide(view, holds, upgrade.hold());
    var failures = new ArrayList<String>();
    if ((valid || !view.units().isEmpty()) && GroupMembership.changeOfGroup(view).isEmpty()) {
      failures.addAll(groupSecrets.ensure(member, setsOfGroup(member)));
    }
    return actAndReport(
        view, decision, upgrade, failures, holds.isEmpty() ? GroupSecrets.CHECK_INTERVAL : RETRY);
  }

  /**
   * @param latest the longest time until the next reconciliation
   */
  private UpdateControl<UnitSet> actAndReport(
      ObservedSet view,
      SetDecision decision,
      UpgradeGate.Outcome upgrade,
      List<String> earlierFailures,
      Duration latest) {
    // The Secrets come first, because the Pods mount them.
    SetAccess.Outcome accessOutcome = access.reconcile(view, decision);
    var failures = new ArrayList<>(earlierFailures);
    failures.addAll(accessOutcome.failures());
    failures.addAll(Objects.requireNonNull(networkPolicies).reconcile(view, decision.isHalted()));
    failures.addAll(deletionGuard.reconcile(view.set(), view.units()));
    failures.addAll(act(view, decision));
    lastPrimary.record(view);
    Duration next =
        Stream.of(recheck(view, decision, failures), upgrade.recheck())
            .flatMap(Optional::stream)
            .reduce(latest, BinaryOperator.minBy(Comparator.naturalOrder()));
    UnitSetStatus status = sharedTemplates.report(view, SetReport.status(view, decision, failures));
    status = status.withLackingDefaults(LackingDefaults.of(DefaultsTable.of(view)));
    for (DesiredCondition lacking : LackingDefaults.conditions(status.lackingDefaults())) {
      status = SetReport.withCondition(view, status, lacking);
    }
    status = status.withUpgrade(upgrade.upgrade().orElse(null), upgrade.requested().orElse(null));
    status = withCoverage(view, status);
    return statusWriter.write(
        view.set(), status.withBinding(accessOutcome.binding().orElse(null)), Optional.of(next));
  }

  /** Without its plugin, a set keeps the previous summary. */
  private UnitSetStatus withCoverage(ObservedSet view, UnitSetStatus status) {
    return view.engines()
        .engine()
        .flatMap(engine ->
            coverage.observe(
                view.set(),
                status,
                view.units(),
                engine,
                setsOfCluster(view, engine),
                unit ->
                    topologies.fitness(view.set().getMetadata().getNamespace()).containsKey(unit),
                view.now()))
        .map(status::withCoverage)
        .orElse(status);
  }

  private List<UnitSet> setsOfCluster(ObservedSet view, Engine engine) {
    UnitSet own = view.set();
    var served = new PeerServers(engine.descriptor().engine(), own.getMetadata().getName());
    // A set that uses this one as its servers, such as its controllers, backs up their data too.
    Stream<UnitSet> users =
        Objects.requireNonNull(sets)
            .list(
                own.getMetadata().getNamespace(),
                set ->
                    set.getSpec() != null
                        && set.getSpec().type().equals(own.getSpec().type())
                        && !set.getSpec().env().isEmpty())
            .filter(set ->
                engine
                    .peerServers(GroupMembership.variablesOf(set))
                    .filter(served::equals)
                    .isPresent());
    return Stream.concat(
            GroupMembership.of(own, engine).map(this::setsOfGroup).orElse(List.of()).stream()
                .map(GroupMembership::set),
            users)
        .toList();
  }

  private List<String> act(ObservedSet view, SetDecision decision) {
    UnitSet set = view.set();
    var failures = new ArrayList<>(actor.act(view, decision));
    if (!decision.isHalted()) {
      var proxy = new ResourceID(ProxyPlan.nameFor(set), set.getMetadata().getNamespace());
      failures.addAll(
          proxies.reconcile(set, view.defaults(), Objects.requireNonNull(sets).get(proxy)));
      failures.addAll(reconcileBackupSchedules(view, decision));
    }
    // A database reverts edits of its proxy, and recreates the proxy's Secret.
    ProxySets.databaseOf(ResourceID.fromResource(set)).ifPresent(trigger::requestReconcile);
    return failures;
  }

  private List<String> reconcileBackupSchedules(ObservedSet view, SetDecision decision) {
    InformerEventSource<BackupSchedule, UnitSet> source = ownSchedules;
    Optional<Engine> engine = view.engines().engine();
    if (source == null
        || engine.isEmpty()
        || view.unconfirmedStandby().isPresent()
        || view.backupsHeldUntil().isPresent()) {
      return List.of();
    }
    return schedules.reconcile(
        view.set(),
        engine.get(),
        view.references().backup(),
        view.standbyRole(),
        List.copyOf(source.getSecondaryResources(view.set())),
        () -> decision.isRolledOut(view));
  }

  private List<GroupMembership> setsOfGroup(GroupMembership member) {
    return Objects.requireNonNull(sets)
        .list(member.namespace(), set -> set.getSpec() != null)
        .map(set -> set.copyWith(set.effectiveSpec()))
        .flatMap(set ->
            engines
                .find(set.getSpec().type())
                .flatMap(engine -> GroupMembership.of(set, engine))
                .stream())
        .filter(other -> other.group().name().equals(member.group().name()))
        .toList();
  }

  private static Optional<Duration> recheck(
      ObservedSet view, SetDecision decision, List<String> failures) {
    if (!decision.problems().isEmpty()) {
      return decision.problems().stream()
              .anyMatch(one -> SecretRules.isAboutSecret(one) || ResolvedBackup.isAboutStore(one))
          ? Optional.of(SECRET_RETRY)
          : Optional.empty();
    }
    if (!failures.isEmpty()
        || (VolumeReplacement.isPending(view) && !decision.rollout().deferred())) {
      return Optional.of(RETRY);
    }
    return SetConditions.nextRecheck(view)
        .or(() -> Optional.ofNullable(view.set().getSpec().proxy()).map(_ -> PROXY_CHECK));
  }

  private static <T extends HasMetadata> InformerEventSource<T, UnitSet> children(
      Class<T> type, EventSourceContext<UnitSet> context) {
    return new InformerEventSource<>(
        Informers.source(type, context)
            .withLabelSelector(Names.LABEL_SET)
            .withSecondaryToPrimaryMapper(UnitSetReconciler::setOf)
            .build(),
        context);
  }

  private static boolean usesAddOns(UnitSetSpec spec) {
    return spec.certificateProfile() != null || spec.monitored();
  }

  private static Set<ResourceID> setOf(HasMetadata child) {
    return Set.of(
        new ResourceID(
            child.getMetadata().getLabels().get(Names.LABEL_SET),
            child.getMetadata().getNamespace()));
  }
}
