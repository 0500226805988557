package io.upm.runtime.clone;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.upm.api.Clone;
import io.upm.api.CloneStatus;
import io.upm.api.CloneStatus.Attempt;
import io.upm.api.CloneStatus.Step;
import io.upm.api.Names;
import io.upm.api.UnitSet;
import io.upm.runtime.engine.EngineRegistry;
import io.upm.runtime.kube.Applier;
import io.upm.runtime.kube.ErrorBarrier;
import io.upm.runtime.kube.Informers;
import io.upm.runtime.kube.ReconcilerEnvironment;
import io.upm.runtime.kube.StatusWriter;
import io.upm.runtime.steps.Finalizers;
import io.upm.runtime.steps.PollInterval;
import io.upm.runtime.steps.Write;
import io.upm.runtime.steps.Write.Verb;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out what {@link CloneLifecycle} and the steps of an attempt decide. An attempt polls its
 * objects, and a finalizer holds the Clone until it has cleaned up.
 */
@ControllerConfiguration(
    name = "clone",
    fieldManager = CloneReconciler.FIELD_MANAGER,
    triggerReconcilerOnAllEvents = true)
public final class CloneReconciler implements Reconciler<Clone> {
  static final String FIELD_MANAGER = "upm-clone";
  private static final Logger LOG = LoggerFactory.getLogger(CloneReconciler.class);
  private static final Duration REFUSAL_RETRY_DELAY = Duration.ofMinutes(1);

  private final ReconcilerEnvironment environment;
  private final KubernetesClient client;
  private final EngineRegistry engines;
  private final Applier applier;
  private final StatusWriter<CloneStatus, Clone> statuses;

  public CloneReconciler(ReconcilerEnvironment environment, EngineRegistry engines) {
    this.environment = environment;
    this.client = environment.client();
    this.engines = engines;
    this.applier = new Applier(client, FIELD_MANAGER);
    this.statuses =
        new StatusWriter<>(
                environment.events(),
                environment.clock(),
                Clone::new,
                CloneStatus::conditions,
                Set.of(CloneStatus.COPIED, CloneStatus.EXPIRED))
            .withOptimisticLock();
  }

  @Override
  public List<EventSource<?, Clone>> prepareEventSources(EventSourceContext<Clone> context) {
    return List.of(
        new InformerEventSource<>(
            Informers.source(UnitSet.class, context).withLabelSelector(Names.LABEL_CLONE).build(),
            context));
  }

  @Override
  public UpdateControl<Clone> reconcile(Clone cached, Context<Clone> context) {
    // An outdated step would recreate what a later one has deleted.
    Clone live = client.resource(cached).get();
    return live == null
        ? UpdateControl.noUpdate()
        : environment
            .metrics()
            .reconciliation(
                "Clone", () -> ErrorBarrier.wrapErrors(live, () -> reconcileOnce(live)));
  }

  private UpdateControl<Clone> reconcileOnce(Clone live) {
    var reader = new CloneReader(client, engines, live);
    var lifecycle = new CloneLifecycle(live, reader.ownSet(), environment.clock().instant());
    if (live.isMarkedForDeletion()) {
      release(live, reader);
      return UpdateControl.noUpdate();
    }
    if (lifecycle.hasExpired()) {
      Clone released = release(live, reader);
      Optional<String> refusal =
          send(live, lifecycle.set().stream().map(set -> new Write(Verb.DELETE, set)).toList())
              .or(() -> send(live, reader.keptObjects()));
      return statuses.writeImmediately(
          released, lifecycle.expired(refusal), refusal.map(_ -> REFUSAL_RETRY_DELAY));
    }
    if (lifecycle.isAbandoned()) {
      send(live, List.of(new Write(Verb.DELETE, live)));
      return UpdateControl.noUpdate();
    }
    Optional<CloneRun> run = lifecycle.run();
    if (run.isPresent()) {
      return advance(lifecycle, reader, run.get());
    }
    CloneStatus idle = lifecycle.idle();
    return statuses.writeImmediately(release(live, reader), idle, lifecycle.untilNextEvent(idle));
  }

  private UpdateControl<Clone> advance(CloneLifecycle lifecycle, CloneReader reader, CloneRun run) {
    Clone live = lifecycle.resource();
    Clone held =
        live.hasFinalizer(Names.FINALIZER_CLONE)
            ? live
            : Finalizers.add(client, live, Names.FINALIZER_CLONE);
    CloneDecision decided = reader.decide(run);
    CloneDecision decision =
        send(live, decided.writes())
            .map(refusal ->
                run.attempt().step().compareTo(Step.USERS) < 0 ? run.fail(refusal) : decided)
            .orElse(decided);
    Attempt attempt = decision.attempt();
    return statuses.writeImmediately(
        held,
        lifecycle.after(decision),
        Optional.of(
            attempt.step() == run.attempt().step()
                ? PollInterval.after(Instant.parse(attempt.since()), run.now())
                : Duration.ZERO));
  }

  /** Returns the first refusal. */
  private Optional<String> send(Clone live, List<Write> writes) {
    for (Write write : writes) {
      LOG.info("Clone {}: {} {}", live.getMetadata().getName(), write.verb(), write.describe());
      Optional<String> refusal = write.send(client, applier);
      if (refusal.isPresent()) {
        return refusal;
      }
    }
    return Optional.empty();
  }

  private Clone release(Clone live, CloneReader reader) {
    if (!live.hasFinalizer(Names.FINALIZER_CLONE)) {
      return live;
    }
    if (live.getStatus() == null || !live.getStatus().phase().isIdle()) {
      send(live, reader.temporaryObjects());
    }
    return Finalizers.remove(client, live, Names.FINALIZER_CLONE);
  }
}
