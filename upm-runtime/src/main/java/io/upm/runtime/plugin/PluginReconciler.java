package io.upm.runtime.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.upm.api.EngineContainer;
import io.upm.api.Plugin;
import io.upm.api.PluginPackageStatus;
import io.upm.api.PluginPackageStatus.Phase;
import io.upm.api.PluginPackageStatus.VersionStatus;
import io.upm.api.UnitLabels;
import io.upm.host.archive.PluginKey;
import io.upm.runtime.definition.CrdCompatibility;
import io.upm.runtime.definition.CrdParser;
import io.upm.runtime.engine.CircuitBreaker;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.engine.PluginDirectory;
import io.upm.runtime.engine.SetRef;
import io.upm.runtime.kube.DeletedResources;
import io.upm.runtime.kube.ErrorBarrier;
import io.upm.runtime.kube.Events;
import io.upm.runtime.kube.ReconcileTrigger;
import io.upm.runtime.kube.ReconcilerEnvironment;
import io.upm.runtime.kube.StatusWriter;
import io.upm.runtime.metrics.RuntimeMetrics;
import io.upm.runtime.plugin.source.DesiredBuild;
import io.upm.runtime.rollout.RolloutProgress;
import io.upm.spi.Problem;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Reconciles a Plugin: observes its downloads and loaded builds, lets {@link DecidePlugin} choose
 * the active build, and writes the status. It activates nothing itself. {@link PluginFollower}
 * applies the status in every replica.
 */
@ControllerConfiguration(
    name = "plugin",
    fieldManager = PluginReconciler.FIELD_MANAGER,
    generationAwareEventProcessing = false)
public final class PluginReconciler implements Reconciler<Plugin> {
  static final String FIELD_MANAGER = "upm-plugin";

  /** Changes of UnitSets trigger no event here, and counting them periodically is cheap. */
  private static final Duration RESYNC_INTERVAL = Duration.ofMinutes(1);

  /** The shorter interval while a UnitSet blocks an upgrade, or a version is on probation. */
  private static final Duration BLOCKED_RECHECK_INTERVAL = Duration.ofSeconds(10);

  private static final Duration ROLLOUT_RECHECK_INTERVAL = Duration.ofSeconds(2);

  /** An observation or decision that takes this long may be about to time out. */
  private static final Duration SLOW_CALL = Duration.ofSeconds(6);

  private final KubernetesClient client;
  private final Events events;
  private final RuntimeMetrics metrics;
  private final InstantSource clock;
  private final PluginDirectory plugins;
  private final PluginDownloads downloads;
  private final DesiredBuilds desiredBuilds;
  private final ArchiveRetention retention;
  private final PluginUsers users;
  private final StatusWriter<PluginPackageStatus, Plugin> statuses;
  private final ReconcileTrigger<Plugin> trigger = new ReconcileTrigger<>("plugin-nudges");
  private volatile boolean stopping;

  /** The generation whose rollback was counted last, by the Plugin's UID. */
  private final Map<String, Long> countedRollbacks = new ConcurrentHashMap<>();

  PluginReconciler(
      ReconcilerEnvironment environment,
      PluginDirectory plugins,
      PluginDownloads downloads,
      DesiredBuilds desiredBuilds,
      ArchiveRetention retention,
      PluginUsers users) {
    this.client = environment.client();
    this.events = environment.events();
    this.metrics = environment.metrics();
    this.clock = environment.clock();
    this.plugins = plugins;
    this.downloads = downloads;
    this.desiredBuilds = desiredBuilds;
    this.retention = retention;
    this.users = users;
    // Events come from changes of builds, not only from conditions.
    // The lock keeps a reconciliation of an outdated object from undoing a rollback.
    this.statuses =
        new StatusWriter<PluginPackageStatus, Plugin>(
                environment.events(),
                environment.clock(),
                Plugin::new,
                PluginPackageStatus::conditions,
                Set.of())
            .withOptimisticLock();
  }

  @Override
  public List<EventSource<?, Plugin>> prepareEventSources(EventSourceContext<Plugin> context) {
    downloads.onChange(id -> trigger.requestReconcile(new ResourceID(id)));
    plugins.onRetirement(key -> trigger.requestReconcile(new ResourceID(key.id())));
    plugins.onMisbehavior(key -> trigger.requestReconcile(new ResourceID(key.id())));
    users
        .rollout()
        .onChange(id ->
            context.getPrimaryCache().get(new ResourceID(id)).ifPresent(trigger::requestReconcile));
    plugins.onTrip(key -> trigger.requestReconcile(new ResourceID(key.id())));
    plugins.onChange(engine -> context.getPrimaryCache().list().forEach(trigger::requestReconcile));
    return List.of(trigger.source());
  }

  @Override
  public UpdateControl<Plugin> reconcile(Plugin plugin, Context<Plugin> context) {
    return metrics.reconciliation(
        "Plugin", () -> ErrorBarrier.wrapErrors(plugin, () -> reconcileOnce(plugin)));
  }

  /** Must be called before the informers stop. */
  public void stop() {
    stopping = true;
  }

  @Override
  public ErrorStatusUpdateControl<Plugin> updateErrorStatus(
      Plugin plugin, Context<Plugin> context, Exception failure) {
    return DeletedResources.errorControl(plugin, failure);
  }

  private UpdateControl<Plugin> reconcileOnce(Plugin plugin) {
    boolean skip = plugin.getMetadata().getDeletionTimestamp() != null || stopping;
    if (skip || plugin.getSpec() == null) {
      return UpdateControl.noUpdate();
    }
    PluginView view = observe(plugin);
    PluginDecision decision = refuseIfIncompatible(view, DecidePlugin.decide(view));
    var report = new PluginReport(view, decision);
    PluginPackageStatus status = report.status(retention.store(view.id(), report.versions()));
    UpdateControl<Plugin> control = write(plugin, status, decision, requeueDelay(view, decision));
    if (control.isPatchStatus()) {
      events.publish(plugin, PluginReport.notes(plugin.getStatus(), status), view.now());
      recordMetrics(DesiredBuilds.id(plugin), status);
      Long generation = plugin.getMetadata().getGeneration();
      if (decision.rollback().isPresent()
          && !generation.equals(countedRollbacks.put(plugin.getMetadata().getUid(), generation))) {
        metrics.countRollback(DesiredBuilds.id(plugin));
      }
    }
    return control;
  }

  /**
   * The check reads every UnitSet's objects, so it runs only just before a new build would serve
   * any.
   */
  private PluginDecision refuseIfIncompatible(PluginView view, PluginDecision decision) {
    List<SetRef> sets =
        view.uses().stream()
            .filter(UnitSetUse::followsActiveVersion)
            .filter(use ->
                Optional.ofNullable(view.engines().get(use.engine()))
                    .filter(key -> key.id().equals(view.id()))
                    .isPresent())
            .map(use -> new SetRef(use.namespace(), use.name()))
            .toList();
    return decision
        .activate()
        .or(decision::canary)
        .filter(build -> !RolloutReport.isKnownGood(view.plugin(), build))
        .map(build ->
            users
                .compatibility()
                .findInvalidated(build.archive(), view.plugin().getSpec().images(), sets))
        .filter(findings -> !findings.isEmpty())
        .map(findings -> DecidePlugin.invalidating(view, findings))
        .orElse(decision);
  }

  /**
   * Download progress is throttled. Everything else is written immediately, because replicas and
   * users wait for it.
   */
  private UpdateControl<Plugin> write(
      Plugin plugin, PluginPackageStatus status, PluginDecision decision, Duration requeueDelay) {
    return DecidePlugin.FETCHING.equals(decision.reason())
        ? statuses.write(plugin, status, Optional.of(requeueDelay))
        : statuses.writeImmediately(plugin, status, Optional.of(requeueDelay));
  }

  private static Duration requeueDelay(PluginView view, PluginDecision decision) {
    return switch (decision.reason()) {
      case DecidePlugin.IN_USE -> BLOCKED_RECHECK_INTERVAL;
      case DecideCanary.CANARY -> untilPauseIsOver(view);
      case DecidePlugin.ROLLING_OUT -> ROLLOUT_RECHECK_INTERVAL;
      default ->
          DecideRollback.isOnProbation(view.plugin(), view.now())
              ? BLOCKED_RECHECK_INTERVAL
              : RESYNC_INTERVAL;
    };
  }

  /** The canary may have no UnitSet when the pause ends, and may get one at any time. */
  private static Duration untilPauseIsOver(PluginView view) {
    Duration remaining = DecideCanary.remainingPause(view);
    return remaining.isPositive() && remaining.compareTo(BLOCKED_RECHECK_INTERVAL) < 0
        ? remaining
        : BLOCKED_RECHECK_INTERVAL;
  }

  private void recordMetrics(String id, PluginPackageStatus status) {
    Map<String, Long> phases =
        status.versions().stream()
            .map(VersionStatus::phase)
            .collect(Collectors.groupingBy(Phase::name, Collectors.counting()));
    metrics.pluginVersions(id, phases);
  }

  private PluginView observe(Plugin plugin) {
    Optional<Problem> problem = PluginRules.check(plugin);
    boolean fulfilled = desiredBuilds.fulfilled(plugin);
    Optional<DesiredBuild> desired =
        problem.isPresent()
                || fulfilled
                || plugin.getSpec().suspended()
                || DecideRollback.rolledBack(plugin)
            ? Optional.empty()
            : Optional.of(desiredBuilds.fromSpec(plugin));
    Optional<PluginDownloads.State> download = desired.map(downloads::stateOf);
    return new PluginView(
        plugin,
        problem.stream().toList(),
        fulfilled,
        download,
        desiredBuilds.active(plugin).map(downloads::stateOf),
        engines(),
        builds(plugin),
        download.map(state -> definitions(plugin, state)).orElse(List.of()),
        calls(plugin),
        plugins.builtIn(DesiredBuilds.id(plugin)).map(PluginKey::version),
        users.sets().get(),
        clock.instant());
  }

  /** Reads the CRDs only for a build that is about to be activated, which is rare. */
  private List<JsonNode> definitions(Plugin plugin, PluginDownloads.State state) {
    if (!(state instanceof PluginDownloads.State.Ready ready)) {
      return List.of();
    }
    var names = new TreeSet<String>();
    ready.verified().findings().stream()
        .flatMap(findings -> findings.definitions().stream())
        .forEach(definition -> names.add(CrdCompatibility.name(definition)));
    plugins.engines().stream()
        .filter(engine -> engine.plugin().id().equals(DesiredBuilds.id(plugin)))
        .flatMap(engine -> engine.crds().stream())
        .forEach(yaml -> names.add(CrdParser.read(yaml).getMetadata().getName()));
    var definitions = client.apiextensions().v1().customResourceDefinitions();
    return names.stream()
        .flatMap(name -> Optional.ofNullable(definitions.withName(name).get()).stream())
        .map(CrdParser::tree)
        .toList();
  }

  private Map<String, PluginKey> engines() {
    return plugins.all().stream()
        .collect(
            Collectors.toMap(engine -> engine.descriptor().engine(), Engine::plugin, (a, b) -> a));
  }

  private Map<String, PluginView.Calls> calls(Plugin plugin) {
    var calls = new HashMap<String, PluginView.Calls>();
    for (VersionStatus entry : DesiredBuilds.entries(plugin)) {
      String digest = DesiredBuilds.bare(entry.digest());
      PluginKey key = DesiredBuilds.key(plugin, entry);
      CircuitBreaker breaker = plugins.breaker(key);
      if (hasSlowCall(key)) {
        breaker.recordDoubt();
      }
      calls.put(
          digest,
          new PluginView.Calls(
              breaker.trip(),
              breaker.callCounts(),
              breaker.suspicion(clock.instant()),
              progress(plugin, entry)));
    }
    return calls;
  }

  private boolean hasSlowCall(PluginKey key) {
    return plugins.inMemory(key).stream()
        .flatMap(build -> build.runningLongerThan(SLOW_CALL).stream())
        .anyMatch(call -> Set.of("observe", "decide", "report").contains(call.operation()));
  }

  /** An inactive build matters only in the canary's UnitSets. */
  private RolloutProgress progress(Plugin plugin, VersionStatus entry) {
    Set<SetRef> canaries =
        users.sets().get().stream()
            .filter(use -> DecideCanary.isCanaryFor(plugin, use))
            .map(use -> new SetRef(use.namespace(), use.name()))
            .collect(Collectors.toSet());
    boolean active = DesiredBuilds.isActive(plugin, entry);
    return users
        .rollout()
        .progress(
            DesiredBuilds.key(plugin, entry),
            unit ->
                active != canaries.contains(SetRef.of(unit))
                    && UnitLabels.pluginVersion(unit).isEmpty()
                    && EngineContainer.of(unit)
                        .filter(container -> container.type().equals(entry.engine()))
                        .isPresent());
  }

  private Map<String, PluginView.Build> builds(Plugin plugin) {
    var builds = new HashMap<String, PluginView.Build>();
    for (VersionStatus entry : DesiredBuilds.entries(plugin)) {
      String digest = DesiredBuilds.bare(entry.digest());
      var key = DesiredBuilds.key(plugin, entry);
      plugins
          .inMemory(key)
          .ifPresent(loaded ->
              builds.put(
                  digest,
                  new PluginView.Build(loaded.phase(), loaded.inFlight(), loaded.misbehavior())));
    }
    return builds;
  }
}
