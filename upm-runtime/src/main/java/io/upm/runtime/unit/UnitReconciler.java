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
import io.upm.runtime.engine.EngineRegistry;
import io.upm.runtime.kube.Events;
import io.upm.runtime.kube.FormerOperator;
import io.upm.runtime.kube.Gone;
import io.upm.runtime.kube.Guard;
import io.upm.runtime.kube.LeanStore;
import io.upm.runtime.kube.Nudges;
import io.upm.runtime.kube.ReconcilerEnvironment;
import io.upm.runtime.kube.ServedKinds;
import io.upm.runtime.kube.StatusWriter;
import io.upm.runtime.metrics.RuntimeMetrics;
import io.upm.runtime.pki.CertificateAuthority;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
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
  private final Places places;
  private final UnitActor actor;
  private final Agents agents;
  private final StatusWriter<UnitStatus, Unit> statuses;
  private final RuntimeMetrics metrics;
  private final EngineRegistry engines;
  private final LeavingNamespaces leaving;
  private final Events events;
  private final InstantSource clock;
  private final FormerOperator former = new FormerOperator();
  private final UnitIndex index;
  private volatile boolean stopping;
  private volatile boolean followsCalls;
  private final Nudges<Unit> nudges = new Nudges<>("unit-nudges");

  /**
   * @param agentImage where agents come from
   */
  public UnitReconciler(
      ReconcilerEnvironment environment,
      EngineRegistry engines,
      Agents agents,
      CertificateAuthority authority,
      AgentImage agentImage) {
    this.places = new Places(environment.client());
    this.client = environment.client();
    this.observer =
        new UnitObserver(environment, engines, agents, agentImage, places, () -> followsCalls);
    this.actor =
        new UnitActor(
            environment.client(),
            agents,
            authority,
            new AgentTurns(key -> nudges.nudge(key.namespace(), key.name())));
    this.agents = agents;
    this.statuses =
        new StatusWriter<UnitStatus, Unit>(
                environment.events(),
                environment.clock(),
                Unit::new,
                UnitStatus::conditions,
                UnitConditions.told())
            .inCrowds(true);
    this.metrics = environment.metrics();
    this.engines = engines;
    this.leaving = new LeavingNamespaces(environment.client());
    this.events = environment.events();
    this.clock = environment.clock();
    this.index = new UnitIndex(engines);
  }

  /** The Units that this reconciler has cached, for other controllers to look up. */
  public UnitIndex index() {
    return index;
  }

  private static boolean runs(@Nullable UnitStatus status) {
    return status != null && Conditions.isTrue(status.conditions(), ConditionTypes.ENGINE_RUNNING);
  }

  @Override
  public List<EventSource<?, Unit>> prepareEventSources(EventSourceContext<Unit> context) {
    index.useCache(context.getPrimaryCache());
    var nodes = new ClusterNodes(context);
    var storage = new StorageClasses(context);
    places.watch(nodes, storage);
    agents.onChange(key -> nudges.nudge(key.namespace(), key.name()));
    engines.onChange(type ->
        context
            .getPrimaryCache()
            .list(unit -> EngineContainer.of(unit).filter(is -> is.type().equals(type)).isPresent())
            .forEach(nudges::nudge));
    var sources =
        new ArrayList<EventSource<?, Unit>>(
            List.of(
                new UnitPods(children(Pod.class, context, UnitPods::trim), context, leaving),
                new InformerEventSource<>(children(ConfigMap.class, context), context),
                new InformerEventSource<>(children(PersistentVolumeClaim.class, context), context),
                NamedConfigs.source(context),
                nodes.source(),
                storage.source(),
                nudges.source()));
    followsCalls = ServedKinds.has(client, Names.CALL_VERSION, "grpccalls");
    if (followsCalls) {
      sources.add(new InformerEventSource<>(restores(), context));
    }
    return sources;
  }

  /** Watches only the calls that restore a Unit's data volume. */
  private static InformerEventSourceConfiguration<GrpcCall> restores() {
    return InformerEventSourceConfiguration.from(GrpcCall.class, Unit.class)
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
    return metrics.reconciliation("Unit", () -> Guard.contain(unit, () -> look(unit, context)));
  }

  /** Must be called before the informers stop, because existing objects then seem to be missing. */
  public void stop() {
    stopping = true;
  }

  @Override
  public ErrorStatusUpdateControl<Unit> updateErrorStatus(
      Unit unit, Context<Unit> context, Exception failure) {
    return Gone.orRetry(unit, failure);
  }

  private UpdateControl<Unit> look(Unit unit, Context<Unit> context) {
    if (context.isPrimaryResourceDeleted()) {
      actor.forget(unit);
      nudges.afterDeletion(unit, context);
      return UpdateControl.noUpdate();
    }
    if (unit.getMetadata().getDeletionTimestamp() != null || unit.getSpec() == null) {
      // The garbage collector deletes its children.
      return UpdateControl.noUpdate();
    }
    if (FormerOperator.runs(unit)) {
      events.publish(unit, former.note(unit).stream().toList(), clock.instant());
      return UpdateControl.noUpdate();
    }
    UnitView view = observer.observe(unit, context);
    if (stopping) {
      return UpdateControl.noUpdate();
    }
    UnitDecision decision = DecideUnit.decide(view);
    List<String> failures = actor.act(view, decision);
    UnitDecision done =
        (failures.isEmpty() ? decision : decision.withoutDeletion())
            .withAgentRefused(actor.changeAgent(unit, decision));
    UnitStatus status = UnitReport.status(view, done, failures);
    if (runs(status) != runs(unit.getStatus())) {
      index.notifyEngineChange(unit);
    }
    return statuses.write(unit, status, failures.isEmpty() ? done.recheck() : Optional.of(RETRY));
  }

  private static <T extends HasMetadata> InformerEventSourceConfiguration<T> children(
      Class<T> type, EventSourceContext<Unit> context) {
    return children(type, context, child -> {});
  }

  private static <T extends HasMetadata> InformerEventSourceConfiguration<T> children(
      Class<T> type, EventSourceContext<Unit> context, Consumer<T> trimmer) {
    return InformerEventSourceConfiguration.from(type, Unit.class)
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
