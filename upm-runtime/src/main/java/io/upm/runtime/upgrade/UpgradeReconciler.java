package io.upm.runtime.upgrade;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.upm.api.Names;
import io.upm.api.Upgrade;
import io.upm.api.UpgradeProgressStatus;
import io.upm.api.UpgradeProgressStatus.Phase;
import io.upm.operations.NamespaceReader;
import io.upm.runtime.engine.EngineRegistry;
import io.upm.runtime.kube.Applier;
import io.upm.runtime.kube.ErrorBarrier;
import io.upm.runtime.kube.MetadataPatch;
import io.upm.runtime.kube.ReconcilerEnvironment;
import io.upm.runtime.kube.StatusWriter;
import io.upm.runtime.steps.Finalizers;
import io.upm.runtime.steps.Write;
import io.upm.runtime.topology.ClientRoute;
import io.upm.runtime.topology.TopologyObjects;
import io.upm.runtime.upgrade.DecideUpgradeStep.UpgradeDecision;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out what {@link DecideUpgradeStep} decides. A running Upgrade polls its objects, so the
 * runtime watches nothing more for this rare kind. A finalizer holds it until it has cleaned up.
 */
@ControllerConfiguration(
    name = "upgrade",
    fieldManager = UpgradeReconciler.FIELD_MANAGER,
    triggerReconcilerOnAllEvents = true)
public final class UpgradeReconciler implements Reconciler<Upgrade> {
  static final String FIELD_MANAGER = "upm-upgrade";

  private static final Logger LOG = LoggerFactory.getLogger(UpgradeReconciler.class);

  /** Clients wait for each poll of a pause. */
  private static final long PAUSE_POLL_MILLIS = 15;

  private static final long MIN_POLL_MILLIS = 200;
  private static final long MAX_POLL_MILLIS = 5_000;

  /** Polling prolongs a phase by at most one part in this many. */
  private static final int POLLS_PER_PHASE_AGE = 40;

  private final ReconcilerEnvironment environment;
  private final KubernetesClient client;
  private final EngineRegistry engines;
  private final TopologyObjects topologies;
  private final Applier applier;
  private final StatusWriter<UpgradeProgressStatus, Upgrade> statuses;

  public UpgradeReconciler(
      ReconcilerEnvironment environment, EngineRegistry engines, TopologyObjects topologies) {
    this.environment = environment;
    this.client = environment.client();
    this.engines = engines;
    this.topologies = topologies;
    this.applier = new Applier(client, FIELD_MANAGER);
    this.statuses =
        new StatusWriter<>(
                environment.events(),
                environment.clock(),
                Upgrade::new,
                UpgradeProgressStatus::conditions,
                Set.of(UpgradeProgressStatus.COMPLETE, UpgradeProgressStatus.FAILED))
            .withOptimisticLock();
  }

  @Override
  public UpdateControl<Upgrade> reconcile(Upgrade cached, Context<Upgrade> context) {
    if (cached.ended() && !cached.hasFinalizer(Names.FINALIZER_UPGRADE)) {
      return UpdateControl.noUpdate();
    }
    // An outdated status could name the wrong writer.
    Upgrade live = client.resource(cached).get();
    return live == null
        ? UpdateControl.noUpdate()
        : environment
            .metrics()
            .reconciliation(
                "Upgrade", () -> ErrorBarrier.wrapErrors(live, () -> reconcileOnce(live)));
  }

  private UpdateControl<Upgrade> reconcileOnce(Upgrade live) {
    Instant now = environment.clock().instant();
    var cluster = new NamespaceReader(client, live.getMetadata().getNamespace());
    UpgradeObservation observed = UpgradeObservation.read(cluster, live, engines, topologies, now);
    if (live.ended()) {
      route(observed, Optional.empty());
      observed.calls().forEach(call -> client.resource(call).delete());
      Finalizers.remove(client, live, Names.FINALIZER_UPGRADE);
      return UpdateControl.noUpdate();
    }
    if (!live.hasFinalizer(Names.FINALIZER_UPGRADE) && !live.isMarkedForDeletion()) {
      Finalizers.add(client, live, Names.FINALIZER_UPGRADE);
      return UpdateControl.<Upgrade>noUpdate().rescheduleAfter(Duration.ZERO);
    }
    UpgradeProgressStatus next = act(observed, DecideUpgradeStep.decide(observed));
    UpgradeProgressStatus before = UpgradeObservation.statusOf(live, now);
    if (next.phase() != before.phase()) {
      LOG.info(
          "Upgrade {}/{}: {}", cluster.namespace(), live.getMetadata().getName(), next.message());
    }
    return statuses.writeImmediately(live, next, Optional.of(pollInterval(before, next, now)));
  }

  private UpgradeProgressStatus act(UpgradeObservation observed, UpgradeDecision decision) {
    // In the next status the writer is open, so held clients needn't wait for that to be stored.
    boolean hasOpened =
        observed.upgrade().getStatus() != null
            && observed.upgrade().getStatus().phase() == Phase.OPENING
            && decision.status().phase() == Phase.FOLLOWING;
    route(
        observed,
        decision
            .route()
            .map(route -> hasOpened ? new ClientRoute(route.servedBy(), false) : route));
    for (Write write : decision.writes()) {
      Optional<String> refusal = write.send(client, applier);
      if (refusal.isPresent() && !isRoutine(write, decision)) {
        return DecideUpgradeStep.refused(observed, refusal.get());
      }
      refusal.ifPresent(
          cause -> LOG.warn("Upgrade {}: {}", observed.upgrade().getMetadata().getName(), cause));
    }
    return decision.status();
  }

  /** A change of the original that its copy can't get must not stop the replication's checks. */
  private static boolean isRoutine(Write write, UpgradeDecision decision) {
    return write.verb() == Write.Verb.UPDATE
        && Set.of(Phase.FOLLOWING, Phase.PREPARING_MOVE).contains(decision.status().phase());
  }

  /** A rehearsal leaves the route of a running online upgrade alone. */
  private void route(UpgradeObservation observed, Optional<ClientRoute> route) {
    observed
        .original()
        .filter(_ -> !observed.upgrade().rehearses())
        .ifPresent(side -> {
          topologies.routeClients(
              side.spec().type(), side.set().getMetadata().getNamespace(), side.name(), route);
          if (route.filter(ClientRoute::holds).isEmpty()) {
            annotateWriter(
                side,
                route
                    .map(ClientRoute::servedBy)
                    .filter(name -> !name.equals(side.name()))
                    .orElse(null));
          }
        });
  }

  private void annotateWriter(UpgradeSide original, @Nullable String copy) {
    String key = Names.ANNOTATION_WRITES_MOVED_TO;
    if (!Objects.equals(original.set().getMetadata().getAnnotations().get(key), copy)) {
      MetadataPatch.merge(
          client,
          original.set(),
          Map.of("annotations", JsonNodeFactory.instance.objectNode().put(key, copy)));
    }
  }

  private static Duration pollInterval(
      UpgradeProgressStatus before, UpgradeProgressStatus next, Instant now) {
    if (before.epoch() != next.epoch()) {
      return Duration.ZERO;
    }
    long age = Duration.between(Instant.parse(next.since()), now).toMillis();
    long minimum = next.phase().pausesWrites() ? PAUSE_POLL_MILLIS : MIN_POLL_MILLIS;
    return Duration.ofMillis(Math.clamp(age / POLLS_PER_PHASE_AGE, minimum, MAX_POLL_MILLIS));
  }
}
