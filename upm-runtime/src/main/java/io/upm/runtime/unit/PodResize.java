package io.upm.runtime.unit;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.upm.api.EngineContainer;
import io.upm.api.Names;
import io.upm.host.document.InstanceDocument;
import io.upm.runtime.agent.AgentView;
import io.upm.runtime.unit.DecidePod.Verdict;
import io.upm.runtime.unit.UnitDecision.Awaited;
import io.upm.runtime.unit.UnitDecision.PodStep;
import io.upm.runtime.unit.pod.PodObjects;
import io.upm.runtime.unit.pod.PodResources;
import io.upm.runtime.unit.pod.PodResources.Progress;
import io.upm.spi.engine.Limits;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Resizes a running Pod in place, and reconfigures its engine for the new resources. Has no side
 * effects. The rules:
 *
 * <ol>
 *   <li>The Pod is marked as resizing before anything changes, so that a spec that is reverted in
 *       the meantime resizes it back.
 *   <li>The Pod is replaced if the change can't be made in place, if Kubernetes refuses it, or if
 *       the node doesn't get the capacity in time.
 *   <li>After the memory limit has changed, the engine gets a configuration for it, and is
 *       restarted if that requires a restart. Only then is the resize complete.
 * </ol>
 */
final class PodResize {
  /** How long a resize may wait for capacity on its node. */
  static final Duration DEFERRAL_TIMEOUT = Duration.ofMinutes(2);

  private static final String IN_PROGRESS_PREFIX = "resizing:";

  private final UnitView view;
  private final EngineContainer engineContainer;
  private final Pod live;
  private final Pod replacement;
  private final String engine;
  private final String hash;
  private final ResourceRequirements desired;
  private final ResourceRequirements before;

  /**
   * Creates the decision for one Pod.
   *
   * @param replacement the Pod to create if the live one can't be resized
   */
  PodResize(UnitView view, EngineContainer engineContainer, Pod live, Pod replacement) {
    this.view = view;
    this.engineContainer = engineContainer;
    this.live = live;
    this.replacement = replacement;
    this.engine = engineContainer.type();
    this.hash = PodObjects.templateHash(view.unit());
    this.desired = PodResources.effective(engineContainer.container().getResources());
    this.before = PodObjects.resources(DecidePod.annotation(live, Names.ANNOTATION_RESOURCES));
  }

  Verdict decide() {
    Optional<String> obstacle =
        unscheduled()
            .or(this::previousRefusal)
            .or(() -> PodResources.whyNotResizable(live, engine, before, desired));
    if (obstacle.isPresent()) {
      return replace(obstacle.get());
    }
    return switch (PodResources.progress(live, engine, desired)) {
      case Progress.NotRequested due ->
          resize(Optional.of(PodResources.patch(live, engine, desired)));
      case Progress.Infeasible infeasible -> replace(infeasible.reason());
      case Progress.Deferred deferred -> onDeferred(deferred);
      case Progress.InProgress awaited -> await(Awaited.of(awaited.message()));
      case Progress.Done done -> reconfigureEngine();
    };
  }

  /** An unscheduled Pod has no container to resize, and no kubelet to do it. */
  private Optional<String> unscheduled() {
    boolean waits = live.getStatus() != null && "Pending".equals(live.getStatus().getPhase());
    return waits && live.getSpec().getNodeName() == null
        ? Optional.of("the Pod is not scheduled")
        : Optional.empty();
  }

  /** Returns Kubernetes' message if it has already refused these resources. */
  private Optional<String> previousRefusal() {
    String text = DecidePod.annotation(live, Names.ANNOTATION_RESIZE_REFUSED);
    return text.startsWith(hash)
        ? Optional.of(text.substring(hash.length()).strip())
        : Optional.empty();
  }

  private Verdict replace(String reason) {
    return Verdict.of(
        new PodStep.Delete(
            live,
            "its resources can't be changed in place: " + reason,
            false,
            Optional.of(replacement)));
  }

  private Verdict onDeferred(Progress.Deferred deferred) {
    Duration left =
        deferred.since().isEmpty()
            ? DEFERRAL_TIMEOUT
            : Duration.between(view.now(), Instant.parse(deferred.since()).plus(DEFERRAL_TIMEOUT));
    if (!left.isPositive()) {
      return replace(deferred.reason());
    }
    Verdict verdict =
        await(
            Awaited.of("the node doesn't have the capacity for the resize: " + deferred.reason()));
    return new Verdict(verdict.step(), verdict.awaited(), Optional.of(left), false);
  }

  /** The container has its new resources, and now the engine has to use them. */
  private Verdict reconfigureEngine() {
    boolean sameMemory = PodResources.sameMemory(before, desired);
    if (sameMemory || !view.unit().getSpec().running()) {
      return done();
    }
    Limits limits = PodResources.limits(live, engine);
    Optional<InstanceDocument> stored = UnitDocuments.stored(view);
    boolean documentHasLimits =
        stored
            .filter(document ->
                document.limits().memoryBytes() == limits.memoryBytes()
                    && document.limits().cpuMillis() == limits.cpuMillis())
            .isPresent();
    Optional<AgentView.Report> report =
        view.agent().filter(AgentView::connected).flatMap(AgentView::report);
    if (!documentHasLimits
        || report.isEmpty()
        || report.get().config().revision() < stored.get().revision()) {
      return await(Awaited.of("the engine is being configured for its new memory limit"));
    }
    if (!report.get().config().refused().isEmpty()) {
      return await(
          new Awaited(
              "the engine refuses its configuration for the new memory limit: "
                  + report.get().config().refused(),
              "change spec.parameters or the resources"));
    }
    if (report.get().config().pendingRestart()) {
      Verdict verdict = await(Awaited.of("the engine is restarting to use its new memory limit"));
      return new Verdict(verdict.step(), verdict.awaited(), Optional.empty(), true);
    }
    return done();
  }

  private Verdict done() {
    return Verdict.of(
        new PodStep.Keep(
            live, DecidePod.metadataPatch(view.unit(), engineContainer, live, hash), true));
  }

  private Verdict await(Awaited awaited) {
    return new Verdict(
        new PodStep.Resize(live, markInProgress(), Optional.empty(), hash),
        Optional.of(awaited),
        Optional.empty(),
        false);
  }

  private Verdict resize(Optional<String> patch) {
    return new Verdict(
        new PodStep.Resize(live, markInProgress(), patch, hash),
        Optional.of(Awaited.of("Kubernetes is resizing the container")),
        Optional.empty(),
        false);
  }

  private Optional<String> markInProgress() {
    return DecidePod.metadataPatch(view.unit(), engineContainer, live, IN_PROGRESS_PREFIX + hash);
  }
}
