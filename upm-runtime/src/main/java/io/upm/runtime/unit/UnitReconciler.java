package io.upm.runtime.unit;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.EngineContainer;
import io.upm.api.GrpcCall;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.api.UnitStatus;
import io.upm.runtime.agent.Agents;
import io.upm.runtime.agent.UnitKey;
import io.upm.runtime.engine.EngineRegistry;
import io.upm.runtime.kube.Adoption;
import io.upm.runtime.kube.CacheBudget;
import io.upm.runtime.kube.DeletedResources;
import io.upm.runtime.kube.ErrorBarrier;
import io.upm.runtime.kube.Events;
import io.upm.runtime.kube.Informers;
import io.upm.runtime.kube.LeanStore;
import io.upm.runtime.kube.LegacyOperator;
import io.upm.runtime.kube.ReconcileTrigger;
import io.upm.runtime.kube.ReconcilerEnvironment;
import io.upm.runtime.kube.ServedKinds;
import io.upm.runtime.kube.StatusWriter;
import io.upm.runtime.metrics.RuntimeMetrics;
import io.upm.runtime.pki.CertificateAuthority;
import io.upm.runtime.rollout.PluginRollout;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reconciles a Unit: its instance document, agent certificate, PVCs and Pod.
 *
 * <p>{@link UnitObserver} reads the state, {@link DecideUnit} decides without I/O, {@link
 * UnitActor} writes, and {@link UnitReport} derives the status. Units of the legacy operator are
 * left alone.
 */
@ControllerConfiguration(
    name = "unit",
    fieldManager = DecideUnit.FIELD_MANAGER,
    generationAwareEventProcessing = false,
    triggerReconcilerOnAllEvents = true)
public final class UnitReconciler implements Reconciler<Unit> {
  private static final Duration RETRY = Duration.ofSeconds(5);

  private final KubernetesClient client;
  private final UnitObserver observer;
  private final PlacementReader placement;
  private final UnitActor actor;
  private final Agents agents;
  private final StatusWriter<UnitStatus, Unit> statusWriter;
  private final RuntimeMetrics metrics;
  private final EngineRegistry engines;
  private final TerminatingNamespaces terminatingNamespaces;
  private final Events events;
  private final InstantSource clock;
  private final LegacyOperator legacyOperator = new LegacyOperator();
  private final UnitIndex index;
  private final PluginRollout rollout;
  private final PluginDelivery pluginDelivery;
  private volatile boolean stopping;
  private volatile boolean watchesCalls;
  private final ReconcileTrigger<Unit> trigger = new ReconcileTrigger<>("unit-nudges");

  /**
   * @param agentImage where agents come from
   */
  public UnitReconciler(
      ReconcilerEnvironment environment,
      EngineRegistry engines,
      Agents agents,
      CertificateAuthority authority,
      AgentImage agentImage) {
    this.placement = new PlacementReader(environment.client(), environment.clock());
    this.client = environment.client();
    this.observer =
        new UnitObserver(environment, engines, agents, agentImage, placement, () -> watchesCalls);
    this.actor =
        new UnitActor(
            environment.client(),
            agents,
            authority,
            new AgentUpgradeLimiter(key -> trigger.requestReconcile(key.namespace(), key.name())));
    this.agents = agents;
    this.statusWriter =
        new StatusWriter<UnitStatus, Unit>(
                environment.events(),
                environment.clock(),
                Unit::new,
                UnitStatus::conditions,
                UnitConditions.eventTypes())
            .throttled(true);
    this.metrics = environment.metrics();
    this.engines = engines;
    this.terminatingNamespaces = new TerminatingNamespaces(environment.client());
    this.events = environment.events();
    this.clock = environment.clock();
    this.index = new UnitIndex(engines);
    this.rollout =
        new PluginRollout(
            clock,
            () ->
                index
                    .all()
                    .filter(unit ->
                        unit.getSpec() != null
                            && unit.getMetadata().getDeletionTimestamp() == null
                            && !LegacyOperator.manages(unit)),
            key -> trigger.requestReconcile(key.namespace(), key.name()));
    this.pluginDelivery = new PluginDelivery(rollout, engines);
  }

  /** The rollout of plugin versions to the Units' agents. */
  public PluginRollout pluginRollout() {
    return rollout;
  }

  /** The Units that this reconciler has cached, for other controllers to look up. */
  public UnitIndex index() {
    return index;
  }

  /** Has every Unit reconciled, because the agents' CA has changed. */
  public void reconcileAll() {
    index.all().forEach(trigger::requestReconcile);
  }

  private static boolean isEngineRunning(@Nullable UnitStatus status) {
    return status != null && Conditions.isTrue(status.conditions(), ConditionTypes.ENGINE_RUNNING);
  }

  @Override
  public List<EventSource<?, Unit>> prepareEventSources(EventSourceContext<Unit> context) {
    index.useCache(context.getPrimaryCache());
    var nodes = new ClusterNodes(context);
    var storage = new StorageClasses(context);
    placement.watch(nodes, storage);
    agents.onChange(key -> trigger.requestReconcile(key.namespace(), key.name()));
    engines.onChange(type ->
        context
            .getPrimaryCache()
            .list(unit -> EngineContainer.of(unit).filter(is -> is.type().equals(type)).isPresent())
            .forEach(trigger::requestReconcile));
    var sources =
        new ArrayList<EventSource<?, Unit>>(
            List.of(
                new UnitPods(
                    children(Pod.class, context, UnitPods::trim), context, terminatingNamespaces),
                new InformerEventSource<>(children(ConfigMap.class, context), context),
                new InformerEventSource<>(children(PersistentVolumeClaim.class, context), context),
                ReferencedConfigMaps.source(context),
                nodes.source(),
                storage.source(),
                trigger.source()));
    watchesCalls = ServedKinds.isServed(client, Names.CALL_VERSION, "grpccalls");
    if (watchesCalls) {
      sources.add(new InformerEventSource<>(restoreCalls(context), context));
    }
    return sources;
  }

  /** Watches only the calls that restore a Unit's data volume. */
  private static InformerEventSourceConfiguration<GrpcCall> restoreCalls(
      EventSourceContext<Unit> context) {
    return Informers.source(GrpcCall.class, context)
        .withLabelSelector(Names.LABEL_RESTORES)
        .withSecondaryToPrimaryMapper(call ->
            Set.of(
                new ResourceID(
                    call.getMetadata().getLabels().get(Names.LABEL_RESTORES),
                    call.getMetadata().getNamespace())))
        .build();
  }

  @Override
  public UpdateControl<Unit> reconcile(Unit unit, Context<Unit> context) {
    return metrics.reconciliation(
        "Unit", () -> ErrorBarrier.wrapErrors(unit, () -> reconcileOnce(unit, context)));
  }

  /** Must be called before the informers stop, because existing objects then seem to be missing. */
  public void stop() {
    stopping = true;
  }

  @Override
  public ErrorStatusUpdateControl<Unit> updateErrorStatus(
      Unit unit, Context<Unit> context, Exception failure) {
    return DeletedResources.errorControl(unit, failure);
  }

  private UpdateControl<Unit> reconcileOnce(Unit unit, Context<Unit> context) {
    if (context.isPrimaryResourceDeleted()) {
      actor.forget(unit);
      rollout.forget(UnitKey.of(unit));
      index.notifyEngineChange(unit);
      trigger.retriggerIfRecreated(unit, context);
      return UpdateControl.noUpdate();
    }
    if (unit.getMetadata().getDeletionTimestamp() != null || unit.getSpec() == null) {
      rollout.forget(UnitKey.of(unit));
      // The garbage collector deletes its children.
      return UpdateControl.noUpdate();
    }
    if (LegacyOperator.manages(unit)) {
      events.publish(unit, legacyOperator.noteOnce(unit).stream().toList(), clock.instant());
      return UpdateControl.noUpdate();
    }
    UnitView view = observer.observe(unit, context);
    if (stopping) {
      return UpdateControl.noUpdate();
    }
    // It may have been shortened since the guard's check.
    if (CacheBudget.OF_PROCESS.shortenedChildOf(unit).isPresent()) {
      return UpdateControl.<Unit>noUpdate().rescheduleAfter(RETRY);
    }
    if (new Adoption(client, DecideUnit.FIELD_MANAGER)
        .adoptOrphans(
            unit,
            Stream.<HasMetadata>concat(
                    view.children().pod().stream(), view.children().configMap().stream())
                .toList())) {
      return UpdateControl.<Unit>noUpdate().rescheduleAfter(RETRY);
    }
    UnitDecision decision = pluginDelivery.applyTo(view, DecideUnit.decide(view));
    List<String> failures = actor.act(view, decision);
    UnitDecision effective =
        (failures.isEmpty() ? decision : decision.withoutDeletion())
            .withAgentRefused(actor.upgradeAgent(unit, decision));
    UnitStatus status = UnitReport.status(view, effective, failures);
    if (isEngineRunning(status) != isEngineRunning(unit.getStatus())) {
      index.notifyEngineChange(unit);
    }
    Optional<Duration> recheck =
        effective
            .recheck()
            .or(() -> StartFailure.recheck(unit))
            .or(() -> OomCondition.remainingTime(view));
    return statusWriter.write(unit, status, failures.isEmpty() ? recheck : Optional.of(RETRY));
  }

  private static <T extends HasMetadata> InformerEventSourceConfiguration<T> children(
      Class<T> type, EventSourceContext<Unit> context) {
    return children(type, context, child -> {});
  }

  private static <T extends HasMetadata> InformerEventSourceConfiguration<T> children(
      Class<T> type, EventSourceContext<Unit> context, Consumer<T> trimmer) {
    return Informers.source(type, context)
        .withLabelSelector(Names.LABEL_UNIT)
        .withItemStore(
            LeanStore.of(
                context.getControllerConfiguration().getInformerConfig().getNamespaces(), trimmer))
        .withSecondaryToPrimaryMapper(UnitReconciler::unitOf)
        .build();
  }

  private static Set<ResourceID> unitOf(HasMetadata child) {
    return Set.of(
        new ResourceID(
            child.getMetadata().getLabels().get(Names.LABEL_UNIT),
            child.getMetadata().getNamespace()));
  }
}
