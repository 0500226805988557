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
import io.upm.api.Plugin;
import io.upm.api.PluginPackageStatus;
import io.upm.api.PluginPackageStatus.Phase;
import io.upm.api.PluginPackageStatus.VersionStatus;
import io.upm.host.plugin.PluginKey;
import io.upm.runtime.definition.Definitions;
import io.upm.runtime.definition.Narrowing;
import io.upm.runtime.engine.Breaker;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.engine.PluginDirectory;
import io.upm.runtime.kube.Events;
import io.upm.runtime.kube.Gone;
import io.upm.runtime.kube.Guard;
import io.upm.runtime.kube.Nudges;
import io.upm.runtime.kube.ReconcilerEnvironment;
import io.upm.runtime.kube.StatusWriter;
import io.upm.runtime.metrics.RuntimeMetrics;
import io.upm.spi.Problem;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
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
  private static final Duration COUNT_AGAIN = Duration.ofMinutes(1);

  /** The shorter interval while a UnitSet blocks an upgrade. */
  private static final Duration LOOK_AGAIN = Duration.ofSeconds(10);

  private final KubernetesClient client;
  private final Events events;
  private final RuntimeMetrics metrics;
  private final InstantSource clock;
  private final PluginDirectory plugins;
  private final Stages stages;
  private final Wishes wishes;
  private final Supplier<List<UnitSetUse>> uses;
  private final StatusWriter<PluginPackageStatus, Plugin> statuses;
  private final Nudges<Plugin> nudges = new Nudges<>("plugin-nudges");
  private volatile boolean stopping;

  /**
   * @param uses the UnitSets that there are
   */
  PluginReconciler(
      ReconcilerEnvironment environment,
      PluginDirectory plugins,
      Stages stages,
      Wishes wishes,
      Supplier<List<UnitSetUse>> uses) {
    this.client = environment.client();
    this.events = environment.events();
    this.metrics = environment.metrics();
    this.clock = environment.clock();
    this.plugins = plugins;
    this.stages = stages;
    this.wishes = wishes;
    this.uses = uses;
    // Events come from changes of builds, not only from conditions.
    this.statuses =
        new StatusWriter<>(
            environment.events(),
            environment.clock(),
            Plugin::new,
            PluginPackageStatus::conditions,
            Set.of());
  }

  @Override
  public List<EventSource<?, Plugin>> prepareEventSources(EventSourceContext<Plugin> context) {
    stages.onChange(id -> nudges.nudge(new ResourceID(id)));
    plugins.onRetirement(key -> nudges.nudge(new ResourceID(key.id())));
    plugins.onTrouble(key -> nudges.nudge(new ResourceID(key.id())));
    plugins.onTrip(key -> nudges.nudge(new ResourceID(key.id())));
    plugins.onChange(engine -> context.getPrimaryCache().list().forEach(nudges::nudge));
    return List.of(nudges.source());
  }

  @Override
  public UpdateControl<Plugin> reconcile(Plugin plugin, Context<Plugin> context) {
    return metrics.reconciliation("Plugin", () -> Guard.contain(plugin, () -> look(plugin)));
  }

  /** Must be called before the informers stop. */
  public void stop() {
    stopping = true;
  }

  @Override
  public ErrorStatusUpdateControl<Plugin> updateErrorStatus(
      Plugin plugin, Context<Plugin> context, Exception failure) {
    return Gone.orRetry(plugin, failure);
  }

  private UpdateControl<Plugin> look(Plugin plugin) {
    boolean over = plugin.getMetadata().getDeletionTimestamp() != null || stopping;
    if (over || plugin.getSpec() == null) {
      return UpdateControl.noUpdate();
    }
    PluginView view = observe(plugin);
    PluginDecision decision = DecidePlugin.decide(view);
    PluginPackageStatus status = PluginReport.status(view, decision);
    UpdateControl<Plugin> control = write(plugin, status, decision, again(view, decision));
    if (control.isPatchStatus()) {
      events.publish(plugin, PluginReport.notes(plugin.getStatus(), status), view.now());
      count(Wishes.id(plugin), status);
      if (decision.retreat().isPresent()) {
        metrics.rolledBack(Wishes.id(plugin));
      }
    }
    return control;
  }

  /**
   * Download progress is throttled. Everything else is written immediately, because replicas and
   * users wait for it.
   */
  private UpdateControl<Plugin> write(
      Plugin plugin, PluginPackageStatus status, PluginDecision decision, Duration again) {
    return DecidePlugin.FETCHING.equals(decision.reason())
        ? statuses.write(plugin, status, Optional.of(again))
        : statuses.writeAtOnce(plugin, status, Optional.of(again));
  }

  private static Duration again(PluginView view, PluginDecision decision) {
    return switch (decision.reason()) {
      case DecidePlugin.IN_USE -> LOOK_AGAIN;
      case DecideCanary.CANARY -> untilPauseIsOver(view);
      default -> COUNT_AGAIN;
    };
  }

  /** The canary may have no UnitSet when the pause ends, and may get one at any time. */
  private static Duration untilPauseIsOver(PluginView view) {
    Duration left = DecideCanary.left(view);
    return left.isPositive() && left.compareTo(LOOK_AGAIN) < 0 ? left : LOOK_AGAIN;
  }

  private void count(String id, PluginPackageStatus status) {
    Map<String, Long> phases =
        status.versions().stream()
            .map(VersionStatus::phase)
            .collect(Collectors.groupingBy(Phase::name, Collectors.counting()));
    metrics.pluginVersions(id, phases);
  }

  private PluginView observe(Plugin plugin) {
    Optional<Problem> problem = PluginRules.check(plugin);
    boolean fulfilled = wishes.fulfilled(plugin);
    Optional<Wish> wanted =
        problem.isPresent()
                || fulfilled
                || plugin.getSpec().suspended()
                || DecideRollback.tookBack(plugin)
            ? Optional.empty()
            : Optional.of(wishes.wanted(plugin));
    Optional<Stages.State> arrived = wanted.map(stages::of);
    return new PluginView(
        plugin,
        problem.stream().toList(),
        fulfilled,
        arrived,
        wishes.serving(plugin).map(stages::of),
        engines(),
        builds(plugin),
        arrived.map(state -> definitions(plugin, state)).orElse(List.of()),
        calls(plugin),
        plugins.builtIn(Wishes.id(plugin)).map(PluginKey::version),
        uses.get(),
        clock.instant());
  }

  /** Reads the CRDs only for a build that is about to be activated, which is rare. */
  private List<JsonNode> definitions(Plugin plugin, Stages.State state) {
    if (!(state instanceof Stages.State.Ready ready)) {
      return List.of();
    }
    var names = new TreeSet<String>();
    ready.staged().findings().stream()
        .flatMap(findings -> findings.definitions().stream())
        .forEach(definition -> names.add(Narrowing.name(definition)));
    plugins.engines().stream()
        .filter(engine -> engine.plugin().id().equals(Wishes.id(plugin)))
        .flatMap(engine -> engine.crds().stream())
        .forEach(yaml -> names.add(Definitions.read(yaml).getMetadata().getName()));
    var definitions = client.apiextensions().v1().customResourceDefinitions();
    return names.stream()
        .flatMap(name -> Optional.ofNullable(definitions.withName(name).get()).stream())
        .map(Definitions::tree)
        .toList();
  }

  private Map<String, PluginKey> engines() {
    return plugins.all().stream()
        .collect(
            Collectors.toMap(engine -> engine.descriptor().engine(), Engine::plugin, (a, b) -> a));
  }

  private Map<String, PluginView.Calls> calls(Plugin plugin) {
    var calls = new HashMap<String, PluginView.Calls>();
    for (VersionStatus entry : Wishes.entries(plugin)) {
      String digest = Wishes.bare(entry.digest());
      Breaker breaker = plugins.breaker(new PluginKey(Wishes.id(plugin), entry.version(), digest));
      calls.put(digest, new PluginView.Calls(breaker.trip(), breaker.tally()));
    }
    return calls;
  }

  private Map<String, PluginView.Build> builds(Plugin plugin) {
    var builds = new HashMap<String, PluginView.Build>();
    for (VersionStatus entry : Wishes.entries(plugin)) {
      String digest = Wishes.bare(entry.digest());
      var key = new PluginKey(Wishes.id(plugin), entry.version(), digest);
      plugins
          .inMemory(key)
          .ifPresent(loaded ->
              builds.put(
                  digest,
                  new PluginView.Build(loaded.phase(), loaded.inFlight(), loaded.trouble())));
    }
    return builds;
  }
}
