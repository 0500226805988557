package io.upm.runtime.recovery;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.upm.api.GrpcCall;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.Recovery;
import io.upm.api.RecoveryStatus;
import io.upm.operations.NamespaceReader;
import io.upm.runtime.kube.Applier;
import io.upm.runtime.kube.ErrorBarrier;
import io.upm.runtime.kube.ReconcilerEnvironment;
import io.upm.runtime.kube.SavedOutcome;
import io.upm.runtime.kube.StatusWriter;
import io.upm.runtime.steps.Finalizers;
import io.upm.runtime.steps.PollInterval;
import io.upm.runtime.steps.Write;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out what {@link DecideRecovery} decides. A running Recovery polls its objects, so the
 * runtime watches nothing more for this rare kind. A finalizer holds it until it has cleaned up.
 */
@ControllerConfiguration(
    name = "recovery",
    fieldManager = RecoveryReconciler.FIELD_MANAGER,
    triggerReconcilerOnAllEvents = true)
public final class RecoveryReconciler implements Reconciler<Recovery> {
  static final String FIELD_MANAGER = "upm-recovery";

  private static final Logger LOG = LoggerFactory.getLogger(RecoveryReconciler.class);

  private final ReconcilerEnvironment environment;
  private final KubernetesClient client;
  private final Applier applier;
  private final StatusWriter<RecoveryStatus, Recovery> statuses;

  public RecoveryReconciler(ReconcilerEnvironment environment) {
    this.environment = environment;
    this.client = environment.client();
    this.applier = new Applier(client, FIELD_MANAGER);
    this.statuses =
        new StatusWriter<>(
                environment.events(),
                environment.clock(),
                Recovery::new,
                RecoveryStatus::conditions,
                Set.of(RecoveryStatus.FAILED, RecoveryStatus.CLEANED_UP))
            .withOptimisticLock();
  }

  @Override
  public UpdateControl<Recovery> reconcile(Recovery cached, Context<Recovery> context) {
    if (cached.ended() && !cached.hasFinalizer(Names.FINALIZER_RECOVERY)) {
      return UpdateControl.noUpdate();
    }
    // An outdated phase would recreate what a later one has deleted.
    Recovery live = client.resource(cached).get();
    return live == null
        ? UpdateControl.noUpdate()
        : environment
            .metrics()
            .reconciliation(
                "Recovery", () -> ErrorBarrier.wrapErrors(live, () -> reconcileOnce(live)));
  }

  private UpdateControl<Recovery> reconcileOnce(Recovery live) {
    Instant now = environment.clock().instant();
    if (live.ended()) {
      release(live);
      return UpdateControl.noUpdate();
    }
    if (SavedOutcome.ofRestored(live).isPresent()) {
      RecoveryStatus copied =
          RecoveryStatus.pending(now)
              .withFailure(
                  "This Recovery is a restored copy of an earlier one, so it doesn't run.");
      return statuses.writeImmediately(
          live,
          new RecoveryReport(live, now, /* isDirect= */ false).ended(copied, Optional.empty()),
          Optional.of(Duration.ZERO));
    }
    Recovery recovery = live.getStatus() == null && !live.isMarkedForDeletion() ? hold(live) : live;
    var cluster = new NamespaceReader(client, recovery.getMetadata().getNamespace());
    RecoveryObservation observed = RecoveryObservation.read(cluster, recovery, now);
    RecoveryStatus next = act(observed, DecideRecovery.decide(observed));
    return statuses.writeImmediately(
        recovery, next, Optional.of(pollInterval(recovery, next, now)));
  }

  private static Duration pollInterval(Recovery recovery, RecoveryStatus next, Instant now) {
    if (RecoveryObservation.statusOf(recovery, now).phase() != next.phase()) {
      return Duration.ZERO;
    }
    return PollInterval.after(Instant.parse(next.since()), now);
  }

  private RecoveryStatus act(RecoveryObservation observed, RecoveryDecision decision) {
    for (Write write : decision.writes()) {
      LOG.info(
          "Recovery {}: {} {}",
          observed.recovery().getMetadata().getName(),
          write.verb(),
          write.describe());
      Optional<String> refusal = write.send(client, applier);
      if (refusal.isPresent()) {
        return DecideRecovery.refused(observed, refusal.get());
      }
    }
    return decision.status();
  }

  /** Adds the finalizer, and the mark by which a copy that Velero has restored is recognized. */
  private Recovery hold(Recovery live) {
    Recovery marked = SavedOutcome.save(client, live, Optional.empty());
    return Finalizers.add(client, marked, Names.FINALIZER_RECOVERY);
  }

  private void release(Recovery ended) {
    client
        .resources(GrpcCall.class)
        .inNamespace(ended.getMetadata().getNamespace())
        .withLabels(new RecoveryObjects(ended).labels())
        .list()
        .getItems()
        .stream()
        .filter(call -> Owners.controls(ended, call))
        .forEach(call -> client.resource(call).delete());
    Finalizers.remove(client, ended, Names.FINALIZER_RECOVERY);
  }
}
