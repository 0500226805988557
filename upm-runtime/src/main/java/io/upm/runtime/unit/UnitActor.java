package io.upm.runtime.unit;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.EphemeralContainer;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.runtime.agent.Agents;
import io.upm.runtime.agent.UnitKey;
import io.upm.runtime.kube.Applier;
import io.upm.runtime.kube.RefusableWrites;
import io.upm.runtime.pki.CertificateAuthority;
import io.upm.runtime.unit.UnitDecision.PodStep;
import io.upm.runtime.unit.UnitDecision.RestoreStep;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out a {@link UnitDecision}. All writes for a Unit's children are here, and each is
 * idempotent.
 */
final class UnitActor {
  private static final Logger LOG = LoggerFactory.getLogger(UnitActor.class);
  private static final int CONFLICT = 409;
  private static final int NOT_FOUND = 404;

  /** Errors that a retry won't fix: the request is refused, or the API isn't served. */
  private static final Set<Integer> PERMANENT_ERRORS = Set.of(400, 403, 404, 405, 422);

  private final KubernetesClient client;
  private final Applier applier;
  private final Agents agents;
  private final AgentCertificates certificates;
  private final PodPatches patches;
  private final AgentUpgradeLimiter upgradeLimiter;

  /**
   * Creates an actor.
   *
   * @param upgradeLimiter limits how many agents are upgraded at once
   */
  UnitActor(
      KubernetesClient client,
      Agents agents,
      CertificateAuthority ca,
      AgentUpgradeLimiter upgradeLimiter) {
    this.upgradeLimiter = upgradeLimiter;
    this.client = client;
    this.applier = new Applier(client, DecideUnit.FIELD_MANAGER);
    this.agents = agents;
    this.certificates = new AgentCertificates(client, applier, ca);
    this.patches = new PodPatches(client);
  }

  /**
   * Carries out the decision.
   *
   * @return a message for each write that was refused
   */
  List<String> act(UnitView view, UnitDecision decision) {
    var writes = new RefusableWrites();
    decision.configMap().ifPresent(desired -> applyConfigMap(view, desired, writes));
    if (decision.configMap().isPresent() || decision.pod() instanceof PodStep.Create) {
      // A damaged Secret locks the agent out, and a missing one keeps its Pod from starting after a
      // reboot of the node.
      view.agent()
          .filter(agent -> !agent.connected() && agent.report().isPresent())
          .ifPresent(
              agent -> certificates.distrustCheckBefore(UnitKey.of(view.unit()), agent.since()));
      writes.run(
          "the Secret with the agent's certificate",
          () -> certificates.ensure(view.unit(), view.now(), certificateCheck(view, decision)));
    }
    // Create no PVC before the instance document says how to treat an empty volume, because a Pod
    // may already be waiting for that PVC.
    boolean documentWritten = writes.failures().isEmpty();
    decision.claims().stream()
        .filter(claim ->
            documentWritten || view.children().claims().containsKey(claim.getMetadata().getName()))
        .forEach(claim -> applyClaim(claim, view, writes));
    actOnPod(decision.pod(), view.now(), writes);
    decision.restore().ifPresent(step -> writes.run("the restore", () -> actOnRestore(step)));
    var key = UnitKey.of(view.unit());
    decision
        .agent()
        .ifPresentOrElse(
            attachment -> agents.attach(key, attachment.target(), attachment.desired()),
            () -> agents.detach(key));
    return writes.failures();
  }

  private static AgentCertificates.Check certificateCheck(UnitView view, UnitDecision decision) {
    if (view.isNew()) {
      return AgentCertificates.Check.CREATE_FIRST;
    }
    return decision.pod() instanceof PodStep.Create
        ? AgentCertificates.Check.BEFORE_POD
        : AgentCertificates.Check.PERIODIC;
  }

  /** Forgets a deleted Unit. */
  void forget(Unit unit) {
    agents.detach(UnitKey.of(unit));
    upgradeLimiter.release(UnitKey.of(unit));
    certificates.forget(UnitKey.of(unit));
    patches.forget(UnitKey.of(unit));
  }

  /**
   * Carries out the decision about an outdated agent.
   *
   * @return a message for each write that was refused
   */
  List<String> upgradeAgent(Unit unit, UnitDecision decision) {
    var writes = new RefusableWrites();
    UnitKey key = UnitKey.of(unit);
    UnitKey set = UnitKey.setOf(unit);
    switch (decision.agentStep().orElse(null)) {
      case AgentStep.Install install -> {
        if (decision.pod() instanceof PodStep.Keep keep && upgradeLimiter.tryAcquire(set, key)) {
          writes.run(
              "the agent upgrade", () -> addEphemeralContainer(keep.pod(), install.container()));
        }
      }
      case AgentStep.Await await -> upgradeLimiter.hold(set, key);
      case AgentStep.Refused refused -> upgradeLimiter.hold(set, key);
      case AgentStep.KeepUntilPodReplaced leave -> upgradeLimiter.release(key);
      case null -> upgradeLimiter.release(key);
    }
    return writes.failures();
  }

  /** Adding the same container again changes nothing. */
  private void addEphemeralContainer(Pod pod, EphemeralContainer container) {
    LOG.info("upgrading the agent of Pod {} to {}", name(pod), container.getImage());
    client
        .pods()
        .resource(pod)
        .subresource("ephemeralcontainers")
        .patch(
            PodPatches.context(PatchType.STRATEGIC_MERGE),
            Serialization.asJson(
                Map.of("spec", Map.of("ephemeralContainers", List.of(container)))));
  }

  /** No Pod is created or deleted while another write of this decision is refused. */
  private void actOnPod(PodStep step, Instant now, RefusableWrites writes) {
    boolean noFailures = writes.failures().isEmpty();
    switch (step) {
      case PodStep.Keep keep ->
          keep.patch().ifPresent(patch -> patches.patch(keep.pod(), patch, now));
      case PodStep.Resize resize -> resize(resize, now);
      case PodStep.Create create -> {
        if (noFailures) {
          writes.run("the Pod", () -> create(create.pod()));
        }
      }
      case PodStep.Delete delete -> {
        delete
            .replacement()
            .ifPresent(next -> writes.run("the replacement Pod", () -> dryRun(next)));
        if (noFailures && writes.failures().isEmpty()) {
          delete(delete);
        }
      }
      case PodStep.Wait wait -> LOG.debug("not changing the Pod: {}", wait.reason());
    }
  }

  private void applyConfigMap(UnitView view, ConfigMap desired, RefusableWrites writes) {
    writes.run(
        "the ConfigMap \"%s\"".formatted(desired.getMetadata().getName()),
        () -> {
          if (!view.isNew()) {
            applier.applyTo(desired, view.children().configMap());
          } else if (!applier.create(desired)) {
            applier.find(desired);
            // It is ours, so the cache will have it soon. Its revision must be known before an
            // update.
            throw new IllegalStateException(
                "the ConfigMap \"%s\" already exists; retrying"
                    .formatted(desired.getMetadata().getName()));
          }
        });
  }

  private void applyClaim(PersistentVolumeClaim desired, UnitView view, RefusableWrites writes) {
    String name = desired.getMetadata().getName();
    PersistentVolumeClaim live = view.children().claims().get(name);
    if (live != null && live.getMetadata().getDeletionTimestamp() != null) {
      return;
    }
    writes.run(
        "the PVC \"%s\"".formatted(name),
        () -> {
          if (live != null
              && !Applier.matchesLastApplied(desired, live)
              && UnboundClaims.obsolete(view).contains(name)) {
            LOG.info("deleting unbound PVC {} to recreate it", name);
            // Its deletion triggers the reconciliation that recreates it.
            delete(live, "persistentvolumeclaims", null);
          } else {
            applier.apply(desired, live);
          }
        });
  }

  private void create(Pod pod) {
    LOG.info("creating Pod {}", name(pod));
    certificates.markUsed(UnitKey.of(pod));
    try {
      // Server-side apply would change an existing Pod of this name, and the client's create method
      // sets no field manager.
      client.raw(path(pod) + "?fieldManager=" + DecideUnit.FIELD_MANAGER, "POST", pod);
    } catch (KubernetesClientException e) {
      if (e.getCode() != CONFLICT) {
        throw e;
      }
      applier.find(pod).ifPresent(live -> patches.restoreLabels(live, pod));
    }
  }

  /** Checks by a dry run under another name that Kubernetes would accept the Pod. */
  private void dryRun(Pod next) {
    Pod other =
        new PodBuilder(next)
            .editMetadata()
            .withName(next.getMetadata().getName() + "-next")
            .endMetadata()
            .build();
    try {
      client.raw(
          path(next) + "?dryRun=All&fieldManager=" + DecideUnit.FIELD_MANAGER, "POST", other);
    } catch (KubernetesClientException e) {
      String message = e.getStatus() == null ? null : e.getStatus().getMessage();
      // The Pod that is being replaced still counts against the quota, and a webhook may not
      // support dry runs.
      if (message == null
          || !(message.contains("exceeded quota") || message.contains("support dry run"))) {
        throw e;
      }
    }
  }

  private void delete(PodStep.Delete step) {
    LOG.info("deleting Pod {}: {}", name(step.pod()), step.reason());
    delete(step.pod(), "pods", step.force() ? 0L : null);
  }

  /**
   * Deletes only the observed version of the object. A concurrent change triggers another
   * reconciliation.
   */
  private void delete(HasMetadata object, String plural, @Nullable Long graceSeconds) {
    ObjectMeta metadata = object.getMetadata();
    var options =
        new DeleteOptionsBuilder()
            .withGracePeriodSeconds(graceSeconds)
            .withNewPreconditions()
            .withUid(metadata.getUid())
            .withResourceVersion(metadata.getResourceVersion())
            .endPreconditions()
            .build();
    try {
      client.raw(
          "/api/v1/namespaces/%s/%s/%s"
              .formatted(metadata.getNamespace(), plural, metadata.getName()),
          "DELETE",
          options);
    } catch (KubernetesClientException e) {
      if (e.getCode() != CONFLICT && e.getCode() != NOT_FOUND) {
        throw e;
      }
    }
  }

  /** Records a refusal on the Pod, so that the next reconciliation replaces it. */
  private void resize(PodStep.Resize step, Instant now) {
    step.metadata().ifPresent(patch -> patches.patch(step.pod(), patch, now));
    if (step.resources().isEmpty()) {
      return;
    }
    LOG.info("resizing Pod {}", name(step.pod()));
    try {
      client
          .pods()
          .resource(step.pod())
          .subresource("resize")
          .patch(PodPatches.context(PatchType.STRATEGIC_MERGE), step.resources().get());
    } catch (KubernetesClientException e) {
      if (!PERMANENT_ERRORS.contains(e.getCode())) {
        throw e;
      }
      String message = e.getStatus() == null ? null : e.getStatus().getMessage();
      LOG.info("Pod {} can't be resized: {}", name(step.pod()), message);
      var annotation = JsonNodeFactory.instance.objectNode();
      annotation
          .putObject("metadata")
          .putObject("annotations")
          .put(Names.ANNOTATION_RESIZE_REFUSED, step.hash() + " " + message);
      patches.patch(step.pod(), annotation.toString(), now);
    }
  }

  private void actOnRestore(RestoreStep step) {
    switch (step) {
      case RestoreStep.Create make -> {
        LOG.info("creating GrpcCall {}", make.call().getMetadata().getName());
        applier.create(make.call());
      }
      case RestoreStep.Cancel cancel -> {
        if (!cancel.call().getSpec().cancelled()) {
          client
              .resource(cancel.call())
              .patch(PodPatches.context(PatchType.JSON_MERGE), "{\"spec\":{\"cancel\":true}}");
        }
      }
      case RestoreStep.AwaitBackup lack -> {
        // The Backup isn't usable yet.
      }
      case RestoreStep.AskUser ask -> {
        // The user has to decide.
      }
      case RestoreStep.Await _, RestoreStep.Failed _ -> {
        // The call is running, or the user has to fix the cause of its failure.
      }
    }
  }

  private static String path(Pod pod) {
    return "/api/v1/namespaces/%s/pods".formatted(pod.getMetadata().getNamespace());
  }

  private static String name(Pod pod) {
    return pod.getMetadata().getNamespace() + "/" + pod.getMetadata().getName();
  }
}
