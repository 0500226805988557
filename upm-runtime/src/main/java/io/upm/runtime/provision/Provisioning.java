package io.upm.runtime.provision;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.upm.api.GrpcCall;
import io.upm.api.Names;
import io.upm.api.ProvisionStatus;
import io.upm.api.Reasons;
import io.upm.api.UnitLabels;
import io.upm.runtime.engine.EngineRegistry;
import io.upm.runtime.kube.Applier;
import io.upm.runtime.kube.DeletedResources;
import io.upm.runtime.kube.ErrorBarrier;
import io.upm.runtime.kube.Events;
import io.upm.runtime.kube.Informers;
import io.upm.runtime.kube.ReconcileTrigger;
import io.upm.runtime.kube.ReconcilerEnvironment;
import io.upm.runtime.kube.StatusWriter;
import io.upm.runtime.metrics.RuntimeMetrics;
import io.upm.runtime.provision.ProvisionDecision.FinalizerChange;
import io.upm.runtime.topology.TopologyObjects;
import io.upm.runtime.unit.UnitIndex;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The reconciliation logic for Databases and DatabaseUsers. It applies declarations to engines
 * through GrpcCalls, and drops them on deletion. {@link DecideProvision} has the rules.
 */
final class Provisioning<R extends CustomResource<?, ProvisionStatus>> {
  private static final Logger LOG = LoggerFactory.getLogger(Provisioning.class);

  /**
   * Delays after which a status that is being written is probably in the cache. On a busy API
   * server, that takes longer.
   */
  private static final List<Executor> RECHECK_DELAYS =
      Stream.of(300, 3_000, 15_000)
          .map(after -> CompletableFuture.delayedExecutor(after, TimeUnit.MILLISECONDS))
          .toList();

  /** The index of objects by namespace and UnitSet. */
  private static final String BY_SET_INDEX = "unitset";

  /** The index of objects by namespace, UnitSet and their name in the engine. */
  private static final String BY_NAME_INDEX = "name";

  private final KubernetesClient client;
  private final RuntimeMetrics metrics;
  private final Events events;
  private final EngineRegistry engines;
  private final UnitIndex units;
  private final TopologyObjects topologies;
  private final ProvisionKind<R> kind;
  private final ProvisionObserver observer;
  private final Applier applier;
  private final StatusWriter<ProvisionStatus, R> statuses;
  private final ReconcileTrigger<R> trigger;

  /** The topology that each object was last reconciled with, by UID. */
  private final Map<String, ProvisionObserver.Roles> seenRoles = new ConcurrentHashMap<>();

  private volatile @Nullable IndexerResourceCache<R> objects;
  private volatile boolean stopping;

  Provisioning(
      ReconcilerEnvironment environment,
      EngineRegistry engines,
      UnitIndex units,
      TopologyObjects topologies,
      ProvisionKind<R> kind) {
    this.client = environment.client();
    this.metrics = environment.metrics();
    this.events = environment.events();
    this.engines = engines;
    this.units = units;
    this.topologies = topologies;
    this.kind = kind;
    this.observer = new ProvisionObserver(environment, units, topologies);
    this.applier = new Applier(environment.client(), kind.fieldManager());
    this.trigger = new ReconcileTrigger<>(kind.fieldManager() + "-nudges");
    this.statuses =
        new StatusWriter<>(
                environment.events(),
                environment.clock(),
                kind.factory(),
                ProvisionStatus::conditions,
                ProvisionReport.eventConditions())
            .withOptimisticLock();
  }

  List<EventSource<?, R>> prepareEventSources(EventSourceContext<R> context) {
    IndexerResourceCache<R> cache = context.getPrimaryCache();
    cache.addIndexer(BY_SET_INDEX, this::setOf);
    cache.addIndexer(
        BY_NAME_INDEX,
        object ->
            object.getSpec() == null ? List.of() : List.of(kind.reader().apply(object).key()));
    objects = cache;
    topologies.onChange(this::triggerIfRolesChanged);
    // A restarted engine may have lost what was applied, and a deleted one has.
    units.onEngineChange(unit ->
        UnitLabels.set(unit)
            .ifPresent(set ->
                RECHECK_DELAYS.forEach(time ->
                    time.execute(() ->
                        ofSet(unit.getMetadata().getNamespace(), set)
                            .forEach(trigger::requestReconcile)))));
    engines.onChange(
        type -> cache.list(one -> one.getSpec() != null).forEach(trigger::requestReconcile));
    return List.of(
        new InformerEventSource<>(
            Informers.source(GrpcCall.class, context)
                .withLabelSelector(kind.label())
                .withSecondaryToPrimaryMapper(call ->
                    Set.of(
                        new ResourceID(
                            call.getMetadata().getLabels().get(kind.label()),
                            call.getMetadata().getNamespace())))
                .build(),
            context),
        trigger.source());
  }

  /** A topology's status changes far more often than its primary. */
  private void triggerIfRolesChanged(String namespace, String set) {
    List<R> declared = ofSet(namespace, set).toList();
    if (!declared.isEmpty()) {
      ProvisionObserver.Roles roles = observer.roles(namespace, set);
      declared.stream()
          .filter(object -> !roles.equals(seenRoles.get(object.getMetadata().getUid())))
          .forEach(trigger::requestReconcile);
    }
  }

  UpdateControl<R> reconcile(R object, Context<R> context) {
    return metrics.reconciliation(
        object.getKind(),
        () -> ErrorBarrier.wrapErrors(object, () -> reconcileOnce(object, context)));
  }

  void stop() {
    stopping = true;
  }

  /**
   * An object with the finalizer is retried until that is removed. No call can be created in a
   * terminating namespace, but soon none is needed, because the UnitSet is deleted too.
   */
  ErrorStatusUpdateControl<R> handleError(R object, Exception failure) {
    return object.getMetadata().getDeletionTimestamp() != null
            && object.hasFinalizer(Names.FINALIZER_DROP)
        ? ErrorStatusUpdateControl.defaultErrorProcessing()
        : DeletedResources.errorControl(object, failure);
  }

  private UpdateControl<R> reconcileOnce(R object, Context<R> context) {
    if (context.isPrimaryResourceDeleted()) {
      trigger.retriggerIfRecreated(object, context);
      observer.forget(object.getMetadata().getUid());
      seenRoles.remove(object.getMetadata().getUid());
      triggerSameName(object);
      return UpdateControl.noUpdate();
    }
    if (object.getSpec() == null) {
      return UpdateControl.noUpdate();
    }
    Declaration declared = kind.reader().apply(object);
    if (declared.isBeingDeleted() && !declared.hasDropFinalizer()) {
      return UpdateControl.noUpdate();
    }
    seenRoles.put(
        declared.meta().getUid(),
        observer.roles(declared.meta().getNamespace(), declared.spec().unitSet()));
    ProvisionedSet set = observer.role(declared);
    ClientAccess.Preparation preparation =
        declared.isBeingDeleted()
            ? new ClientAccess.MayApply()
            : kind.access().prepare(declared, set);
    ProvisionView view =
        observer.observe(
            declared,
            withSameName(declared).toList(),
            context.getSecondaryResourcesAsStream(GrpcCall.class).toList());
    if (stopping) {
      return UpdateControl.noUpdate();
    }
    // What was prepared for a standby doesn't allow applying anything after its promotion.
    if (preparation instanceof ClientAccess.ObjectChanged || !set.equals(observer.role(declared))) {
      observer.refreshSecret(declared);
      return UpdateControl.<R>noUpdate().rescheduleAfter(DecideProvision.IMMEDIATE_REQUEUE);
    }
    if (!view.problems().isEmpty()) {
      // An older object that is being deleted must not go on to drop what this one declares.
      withSameName(declared)
          .filter(Declaration::isBeingDeleted)
          .map(Declaration::object)
          .forEach(trigger::requestReconcile);
    }
    ProvisionPlan plan = ProvisionPlan.of(view, preparation);
    ProvisionDecision decision = plan.decision();
    act(view, plan);
    if (declared.isBeingDeleted() && decision.finalizer() == FinalizerChange.REMOVE) {
      return UpdateControl.noUpdate();
    }
    if (preparation instanceof ClientAccess.OnStandby standby && decision.ready()) {
      decision = standby.warning().map(decision::withWarning).orElse(decision);
    }
    ClientAccess.Outcome access = completeAccess(declared, decision, preparation);
    decision = decision.awaitingAccess(access);
    ProvisionStatus status =
        ProvisionReport.status(view, decision, plan.units())
            .withBinding(access.binding().orElse(null));
    // Write immediately if a call is waiting to be recorded.
    return ProvisionPlan.recordedCalls(status)
            .equals(ProvisionPlan.recordedCalls(object.getStatus()))
        ? statuses.write(object, status, decision.recheck())
        : statuses.writeImmediately(object, status, decision.recheck());
  }

  private ClientAccess.Outcome completeAccess(
      Declaration declared, ProvisionDecision decision, ClientAccess.Preparation preparation) {
    Optional<ProvisionStatus.AppliedStatus> applied = decision.known().applied();
    Optional<String> secretVersion =
        preparation instanceof ClientAccess.OnStandby standby
            ? standby.secretVersion()
            : applied.map(ProvisionStatus.AppliedStatus::secretVersion);
    return observer
        .engine(declared)
        .filter(_ -> decision.ready())
        .filter(_ -> applied.isPresent() || preparation instanceof ClientAccess.OnStandby)
        .map(engine -> kind.access().complete(declared, secretVersion, engine))
        .orElseGet(() -> ClientAccess.Outcome.unchanged(declared));
  }

  /** An object with the same name in the engine may have waited for this deletion. */
  private void triggerSameName(R deleted) {
    if (deleted.getSpec() != null) {
      withSameName(kind.reader().apply(deleted))
          .map(Declaration::object)
          .forEach(trigger::requestReconcile);
    }
  }

  private Stream<Declaration> withSameName(Declaration declared) {
    IndexerResourceCache<R> cache = objects;
    return cache == null
        ? Stream.empty()
        : cache.byIndex(BY_NAME_INDEX, declared.key()).stream().map(kind.reader());
  }

  /**
   * A drop call has no owner, so it would outlive the object and run later. The calls are read from
   * the API server, because a new one may not be cached yet.
   */
  private void deletePendingDrops(Declaration declared) {
    client
        .resources(GrpcCall.class)
        .inNamespace(declared.meta().getNamespace())
        .withLabel(kind.label(), declared.meta().getName())
        .list()
        .getItems()
        .stream()
        .filter(ProvisionCall::isOpenDrop)
        .forEach(call -> client.resource(call).delete());
  }

  private void act(ProvisionView view, ProvisionPlan plan) {
    Declaration declared = view.declared();
    boolean released =
        declared.isBeingDeleted() && plan.decision().finalizer() == FinalizerChange.REMOVE;
    if (released) {
      deletePendingDrops(declared);
    }
    if (released
        && declared.spec().dropsOnDelete()
        && !view.declaredByOther()
        && !view.servers().isEmpty()) {
      observer
          .set(declared)
          .ifPresent(set -> plan.dropCallsForRemovedUnits(view, set).forEach(applier::create));
    }
    if (plan.decision().reason().equals(Reasons.NOT_DROPPED)) {
      // The object gets no further status, so only this tells its deletion from a drop.
      var note =
          new Events.Note(/* warning= */ false, Reasons.NOT_DROPPED, plan.decision().message());
      events.publish(view.declared().object(), List.of(note), view.now());
    }
    if (plan.decision().finalizer() != FinalizerChange.NONE) {
      patchFinalizer(view.declared(), plan.decision());
    }
    plan.obsoleteCalls(view).forEach(call -> client.resource(call).delete());
    plan.decisions().forEach(one -> act(one.view(), one.decision()));
  }

  private void act(ProvisionView view, ProvisionDecision decision) {
    switch (decision.step()) {
      case CREATE_CALL -> decision.order().ifPresent(order -> applier.create(order.call(view)));
      case RETRY_CALL ->
          decision
              .order()
              .flatMap(order -> view.call(order.name()))
              .ifPresent(call -> client.resource(call).delete());
      case NONE -> {
        // It is running, waiting or up to date.
      }
    }
  }

  /**
   * If the object has changed meanwhile, the API server refuses the patch and the reconciliation is
   * retried.
   */
  private void patchFinalizer(Declaration declared, ProvisionDecision decision) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    ObjectNode metadata = patch.putObject("metadata");
    metadata.put("resourceVersion", declared.meta().getResourceVersion());
    ArrayNode finalizers = metadata.putArray("finalizers");
    declared.meta().getFinalizers().stream()
        .filter(one -> !one.equals(Names.FINALIZER_DROP))
        .forEach(finalizers::add);
    if (decision.finalizer() == FinalizerChange.ADD) {
      finalizers.add(Names.FINALIZER_DROP);
    } else if (declared.isBeingDeleted()) {
      LOG.info(
          "removing the finalizer of {} {}: {}",
          kind.type().getSimpleName(),
          declared.name(),
          decision.message());
    }
    client
        .resource(declared.object())
        .patch(
            new PatchContext.Builder()
                .withPatchType(PatchType.JSON_MERGE)
                .withFieldManager(kind.fieldManager())
                .build(),
            patch.toString());
  }

  private Stream<R> ofSet(String namespace, String set) {
    IndexerResourceCache<R> cache = objects;
    return cache == null
        ? Stream.empty()
        : cache.byIndex(BY_SET_INDEX, namespace + "/" + set).stream();
  }

  private List<String> setOf(R object) {
    return object.getSpec() == null
        ? List.of()
        : List.of(
            object.getMetadata().getNamespace()
                + "/"
                + kind.reader().apply(object).spec().unitSet());
  }
}
