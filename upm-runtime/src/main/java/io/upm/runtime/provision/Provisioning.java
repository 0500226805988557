package io.upm.runtime.provision;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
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
import io.upm.api.UnitLabels;
import io.upm.runtime.engine.EngineRegistry;
import io.upm.runtime.kube.Applier;
import io.upm.runtime.kube.Gone;
import io.upm.runtime.kube.Guard;
import io.upm.runtime.kube.Nudges;
import io.upm.runtime.kube.ReconcilerEnvironment;
import io.upm.runtime.kube.StatusWriter;
import io.upm.runtime.metrics.RuntimeMetrics;
import io.upm.runtime.provision.ProvisionDecision.Hold;
import io.upm.runtime.topology.TopologyObjects;
import io.upm.runtime.unit.UnitIndex;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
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
  private static final List<Executor> SOON =
      Stream.of(300, 3_000, 15_000)
          .map(after -> CompletableFuture.delayedExecutor(after, TimeUnit.MILLISECONDS))
          .toList();

  /** The index of objects by namespace and UnitSet. */
  private static final String OF_SET = "unitset";

  private final KubernetesClient client;
  private final RuntimeMetrics metrics;
  private final EngineRegistry engines;
  private final UnitIndex units;
  private final TopologyObjects topologies;
  private final ProvisionKind<R> kind;
  private final ProvisionObserver observer;
  private final Applier applier;
  private final StatusWriter<ProvisionStatus, R> statuses;
  private final Nudges<R> nudges;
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
    this.engines = engines;
    this.units = units;
    this.topologies = topologies;
    this.kind = kind;
    this.observer = new ProvisionObserver(environment, units, topologies);
    this.applier = new Applier(environment.client(), kind.fieldManager());
    this.nudges = new Nudges<>(kind.fieldManager() + "-nudges");
    this.statuses =
        new StatusWriter<>(
                environment.events(),
                environment.clock(),
                kind.maker(),
                ProvisionStatus::conditions,
                ProvisionReport.told())
            .exact();
  }

  List<EventSource<?, R>> prepareEventSources(EventSourceContext<R> context) {
    IndexerResourceCache<R> cache = context.getPrimaryCache();
    cache.addIndexer(OF_SET, this::setOf);
    objects = cache;
    // The primary may have changed.
    topologies.onChange((namespace, set) -> ofSet(namespace, set).forEach(nudges::nudge));
    // A restarted engine may have lost what was applied.
    units.onEngineChange(unit ->
        UnitLabels.set(unit)
            .ifPresent(set ->
                SOON.forEach(time ->
                    time.execute(() ->
                        ofSet(unit.getMetadata().getNamespace(), set).forEach(nudges::nudge)))));
    engines.onChange(type -> cache.list(one -> one.getSpec() != null).forEach(nudges::nudge));
    return List.of(
        new InformerEventSource<>(
            InformerEventSourceConfiguration.from(GrpcCall.class, kind.type())
                .withLabelSelector(kind.label())
                .withSecondaryToPrimaryMapper(call ->
                    Set.of(
                        new ResourceID(
                            call.getMetadata().getLabels().get(kind.label()),
                            call.getMetadata().getNamespace())))
                .build(),
            context),
        nudges.source());
  }

  UpdateControl<R> reconcile(R object, Context<R> context) {
    return metrics.reconciliation(
        object.getKind(), () -> Guard.contain(object, () -> look(object, context)));
  }

  void stop() {
    stopping = true;
  }

  /**
   * An object with the finalizer is retried until that is removed. No call can be created in a
   * terminating namespace, but soon none is needed, because the UnitSet is deleted too.
   */
  ErrorStatusUpdateControl<R> failed(R object, Exception failure) {
    return object.getMetadata().getDeletionTimestamp() != null
            && object.hasFinalizer(Names.FINALIZER_DROP)
        ? ErrorStatusUpdateControl.defaultErrorProcessing()
        : Gone.orRetry(object, failure);
  }

  private UpdateControl<R> look(R object, Context<R> context) {
    if (context.isPrimaryResourceDeleted()) {
      nudges.afterDeletion(object, context);
      observer.forget(object.getMetadata().getUid());
      nudgeNamesakes(object);
      return UpdateControl.noUpdate();
    }
    if (object.getSpec() == null) {
      return UpdateControl.noUpdate();
    }
    Declared declared = kind.reader().apply(object);
    if (declared.leaving() && !declared.held()) {
      return UpdateControl.noUpdate();
    }
    ProvisionView view =
        observer.observe(
            declared,
            ofSet(object.getMetadata().getNamespace(), declared.spec().unitSet())
                .map(kind.reader())
                .toList(),
            context.getSecondaryResourcesAsStream(GrpcCall.class).toList());
    if (stopping) {
      return UpdateControl.noUpdate();
    }
    if (!view.problems().isEmpty()) {
      // An older object that is being deleted must not go on to drop what this one declares.
      namesakes(declared).filter(Declared::leaving).map(Declared::object).forEach(nudges::nudge);
    }
    Provisioned outcome = Provisioned.of(view);
    ProvisionDecision decision = outcome.decision();
    act(view, outcome);
    if (declared.leaving() && decision.hold() == Hold.REMOVE) {
      return UpdateControl.noUpdate();
    }
    ProvisionStatus status = ProvisionReport.status(view, decision, outcome.units());
    // Write immediately if a call is waiting to be recorded.
    return Provisioned.begun(status).equals(Provisioned.begun(object.getStatus()))
        ? statuses.write(object, status, decision.recheck())
        : statuses.writeAtOnce(object, status, decision.recheck());
  }

  /** An object with the same name in the engine may have waited for this deletion. */
  private void nudgeNamesakes(R deleted) {
    if (deleted.getSpec() != null) {
      namesakes(kind.reader().apply(deleted)).map(Declared::object).forEach(nudges::nudge);
    }
  }

  private Stream<Declared> namesakes(Declared declared) {
    return ofSet(declared.meta().getNamespace(), declared.spec().unitSet())
        .map(kind.reader())
        .filter(other -> other.name().equals(declared.name()));
  }

  /**
   * A drop call has no owner, so it would outlive the object and run later. The calls are read from
   * the API server, because a new one may not be cached yet.
   */
  private void withdrawDrops(Declared declared) {
    client
        .resources(GrpcCall.class)
        .inNamespace(declared.meta().getNamespace())
        .withLabel(kind.label(), declared.meta().getName())
        .list()
        .getItems()
        .stream()
        .filter(ProvisionOrder::isOpenDrop)
        .forEach(call -> client.resource(call).delete());
  }

  private void act(ProvisionView view, Provisioned outcome) {
    Declared declared = view.declared();
    boolean released = declared.leaving() && outcome.decision().hold() == Hold.REMOVE;
    if (released) {
      withdrawDrops(declared);
    }
    if (released
        && declared.spec().dropped()
        && !view.declaredByOther()
        && !view.servers().isEmpty()) {
      observer.set(declared).ifPresent(set -> outcome.whenBack(view, set).forEach(applier::create));
    }
    if (outcome.decision().hold() != Hold.AS_IT_IS) {
      hold(view.declared(), outcome.decision());
    }
    outcome.over(view).forEach(call -> client.resource(call).delete());
    outcome.shares().forEach(one -> act(one.view(), one.decision()));
  }

  private void act(ProvisionView view, ProvisionDecision decision) {
    switch (decision.step()) {
      case MAKE -> decision.order().ifPresent(order -> applier.create(order.call(view)));
      case MAKE_AGAIN ->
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
  private void hold(Declared declared, ProvisionDecision decision) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    ObjectNode metadata = patch.putObject("metadata");
    metadata.put("resourceVersion", declared.meta().getResourceVersion());
    ArrayNode finalizers = metadata.putArray("finalizers");
    declared.meta().getFinalizers().stream()
        .filter(one -> !one.equals(Names.FINALIZER_DROP))
        .forEach(finalizers::add);
    if (decision.hold() == Hold.ADD) {
      finalizers.add(Names.FINALIZER_DROP);
    } else if (declared.leaving()) {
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
    return cache == null ? Stream.empty() : cache.byIndex(OF_SET, namespace + "/" + set).stream();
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
