package io.upm.runtime.unit;

import static java.util.function.Predicate.not;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.upm.api.EngineContainer;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.Unit;
import io.upm.api.UnitStatus;
import io.upm.runtime.agent.AgentView;
import io.upm.runtime.kube.PodMetadata;
import io.upm.runtime.unit.UnitDecision.Awaited;
import io.upm.runtime.unit.UnitDecision.PodStep;
import io.upm.runtime.unit.pod.NodeBinding;
import io.upm.runtime.unit.pod.PodIds;
import io.upm.runtime.unit.pod.PodObjects;
import io.upm.runtime.unit.pod.PodSettings;
import io.upm.spi.instance.Health;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides what to do about a Unit's Pod. Has no side effects. The rules:
 *
 * <ol>
 *   <li>A live Pod is replaced only if its template hash differs from the Unit's. If only resources
 *       differ, it is resized in place: see {@link PodResize}.
 *   <li>The exception is a volume that has become read-only, because only a new Pod remounts it.
 *   <li>A Pod isn't created before its PVCs are bound, unless they wait for their first consumer.
 *       It couldn't be scheduled, and the scheduler backs off after each attempt.
 *   <li>A Pod that terminated or was deleted is recreated. A terminating Pod is waited for.
 *   <li>A Pod on a lost node is replaced only when it can no longer write: see {@link LostNode}.
 *   <li>A Pod isn't deleted if its volumes would be deleted with it: see {@link TerminatingClaims}.
 * </ol>
 */
final class DecidePod {
  /** Keeps a Pod that fails immediately from being recreated in a tight loop. */
  private static final Duration RECREATE_DELAY = Duration.ofSeconds(10);

  /** If the storage is still unavailable, the next Pod would have the same problem. */
  private static final Duration REMOUNT_DELAY = Duration.ofMinutes(2);

  private final UnitView view;
  private final EngineContainer container;
  private final PodRecipe recipe;
  private final Unit unit;

  /**
   * The decision about the Pod.
   *
   * @param awaited what the Unit is waiting for
   * @param recheck when to reconcile again without an event
   * @param restart whether to restart the engine if its configuration requires that
   */
  record Verdict(
      PodStep step, Optional<Awaited> awaited, Optional<Duration> recheck, boolean restart) {
    static Verdict of(PodStep step) {
      return new Verdict(step, Optional.empty(), Optional.empty(), false);
    }

    static Verdict await(Awaited awaited) {
      return new Verdict(
          new PodStep.Wait(awaited.message()), Optional.of(awaited), Optional.empty(), false);
    }
  }

  private DecidePod(UnitView view, EngineContainer container, PodRecipe recipe) {
    this.view = view;
    this.container = container;
    this.recipe = recipe;
    this.unit = view.unit();
  }

  static Verdict decide(UnitView view, EngineContainer container, PodRecipe recipe) {
    return TerminatingClaims.protectVolumes(view, new DecidePod(view, container, recipe).decide());
  }

  private Verdict decide() {
    if (view.children().pod().isEmpty()) {
      return unit.getSpec().hibernates()
          ? Verdict.of(new PodStep.Wait("the Unit is hibernated"))
          : onMissing();
    }
    Pod live = view.children().pod().get();
    boolean terminating = live.getMetadata().getDeletionTimestamp() != null;
    if (!Owners.controls(unit, live)) {
      return Verdict.await(
          terminating
              ? Awaited.of("a Pod of this name that doesn't belong to this Unit is terminating")
              : new Awaited(
                  "a Pod of this name exists and doesn't belong to this Unit", "delete that Pod"));
    }
    LostNode.Verdict nodeVerdict = LostNode.judge(view, live);
    if (terminating) {
      return ending(live, nodeVerdict);
    }
    if (unit.getSpec().hibernates()) {
      return Verdict.of(PodStep.Delete.of(live, "the Unit hibernates"));
    }
    if (hasTerminated(live)) {
      return onTerminated(live);
    }
    return switch (nodeVerdict) {
      case LostNode.Verdict.Replaceable dead ->
          Verdict.of(PodStep.Delete.forced(live, dead.reason()));
      case LostNode.Verdict.Lost lost ->
          new Verdict(
              new PodStep.Keep(live, Optional.empty(), isCurrent(unit, live)),
              Optional.of(lost.awaited()),
              Optional.empty(),
              false);
      case LostNode.Verdict.Healthy fine -> remount(live).orElseGet(() -> onRunning(live));
    };
  }

  private Optional<Verdict> remount(Pod live) {
    return view.agent()
        .filter(_ -> AgentState.of(view) == AgentState.REPORTING && unit.getSpec().replacesPod())
        .flatMap(AgentView::report)
        .map(report -> report.health().facts().get(Health.READ_ONLY_VOLUME))
        .map(volume -> remount(live, "volume %s is read-only".formatted(volume)));
  }

  private Verdict remount(Pod live, String reason) {
    Duration left =
        Duration.between(
            view.now(),
            Instant.parse(live.getMetadata().getCreationTimestamp()).plus(REMOUNT_DELAY));
    if (!left.isPositive()) {
      return Verdict.of(PodStep.Delete.of(live, reason));
    }
    var awaited =
        new Awaited(
            reason + "; the Pod will be recreated shortly", "if this persists, check the storage");
    return new Verdict(onRunning(live).step(), Optional.of(awaited), Optional.of(left), false);
  }

  private Verdict onMissing() {
    List<String> unbound = view.placement().unboundClaims();
    if (unbound.isEmpty()) {
      return Verdict.of(new PodStep.Create(desiredPod()));
    }
    String claim = unbound.getFirst();
    return Verdict.await(
        new Awaited(
            "waiting for PVC %s to be bound".formatted(claim),
            "if this persists, run: kubectl describe pvc " + claim));
  }

  private static Verdict ending(Pod live, LostNode.Verdict nodeVerdict) {
    return switch (nodeVerdict) {
      case LostNode.Verdict.Replaceable dead ->
          Verdict.of(PodStep.Delete.forced(live, dead.reason()));
      case LostNode.Verdict.Lost lost ->
          Verdict.await(
              new Awaited(
                  "the Pod is terminating, and " + lost.awaited().predicate(),
                  lost.awaited().unblock()));
      case LostNode.Verdict.Healthy fine -> Verdict.await(Awaited.of("the Pod is terminating"));
    };
  }

  private Verdict onTerminated(Pod live) {
    if (!unit.getSpec().replacesEndedPod()) {
      return Verdict.await(
          new Awaited(
              "the Pod has terminated (%s), and is kept because of spec.failedPodRecoveryPolicy"
                  .formatted(ending(live)),
              "delete it to have it recreated"));
    }
    Duration left = Duration.between(view.now(), retentionStart(live).plus(retention()));
    if (!left.isPositive()) {
      return Verdict.of(PodStep.Delete.of(live, "it has terminated: " + ending(live)));
    }
    Awaited awaited = Awaited.of("the Pod has terminated and will be recreated shortly");
    return new Verdict(
        new PodStep.Wait(awaited.message()), Optional.of(awaited), Optional.of(left), false);
  }

  private Duration retention() {
    return RECREATE_DELAY.multipliedBy(unit.getSpec().failedPodDelaySteps());
  }

  /**
   * Returns the Pod's creation time by default, or its termination time if the spec asks for a
   * longer delay.
   */
  private Instant retentionStart(Pod live) {
    Instant created = Instant.parse(live.getMetadata().getCreationTimestamp());
    return unit.getSpec().failedPodDelaySteps() == 1
        ? created
        : live.getStatus().getContainerStatuses().stream()
            .filter(status -> status.getState() != null)
            .map(status -> status.getState().getTerminated())
            .filter(ended -> ended != null && ended.getFinishedAt() != null)
            .map(ended -> Instant.parse(ended.getFinishedAt()))
            .max(Instant::compareTo)
            .orElse(created);
  }

  private Verdict onRunning(Pod live) {
    Optional<String> wrongNode = wronglyPinnedNode(live);
    if (wrongNode.isPresent()) {
      return Verdict.of(
          PodStep.Delete.of(
              live,
              "it is waiting for node %s, to which the Unit is not bound"
                  .formatted(wrongNode.get())));
    }
    if (isCurrent(unit, live)) {
      return Verdict.of(new PodStep.Keep(live, metadataPatch(live, templateHashOf(live)), true));
    }
    if (!unit.getSpec().replacesPod()) {
      return new Verdict(
          new PodStep.Keep(live, metadataPatch(live, templateHashOf(live)), false),
          Optional.of(
              new Awaited(
                  "the Pod will be updated when you delete it",
                  "kubectl delete pod " + live.getMetadata().getName())),
          Optional.empty(),
          false);
    }
    boolean resourcesOnly =
        PodObjects.baseHash(unit, container).equals(annotation(live, Names.ANNOTATION_BASE));
    return resourcesOnly
        ? new PodResize(view, container, live, desiredPod()).decide()
        : Verdict.of(
            new PodStep.Delete(live, "the template changed", false, Optional.of(desiredPod())));
  }

  private Pod desiredPod() {
    return PodObjects.pod(unit, container, settings());
  }

  /**
   * Returns the node that an unscheduled Pod is pinned to, if its Unit is no longer bound to it.
   */
  private Optional<String> wronglyPinnedNode(Pod live) {
    boolean scheduled = live.getSpec() != null && live.getSpec().getNodeName() != null;
    return scheduled
        ? Optional.empty()
        : NodeBinding.node(live).filter(not(node -> settings().node().equals(Optional.of(node))));
  }

  private PodSettings settings() {

    UnitStatus status = unit.getStatus();
    Optional<String> node =
        status == null || !unit.getSpec().boundToNode()
            ? Optional.empty()
            : Optional.ofNullable(status.nodeName());
    return new PodSettings(
        view.agentImage().reference(),
        UnitIds.of(view).orElseGet(() -> new PodIds(recipe.userId(), recipe.userId())),
        recipe.dataPath(),
        node,
        view.agentImage().architecture());
  }

  private Optional<String> metadataPatch(Pod live, String hash) {
    return metadataPatch(unit, container, live, hash);
  }

  /**
   * The template hash stays that of the template that the Pod was created from or last resized to.
   */
  static Optional<String> metadataPatch(Unit unit, EngineContainer engine, Pod live, String hash) {
    Pod desired = new Pod();
    desired.setMetadata(new ObjectMeta());
    // A Pod that was created without its plugin has the topology's labels from this field manager.
    var labels = new TreeMap<>(PodRecipe.routesOf(live));
    labels.putAll(PodObjects.labels(unit));
    desired.getMetadata().setLabels(labels);
    var annotations = PodObjects.annotations(unit, engine, hash);
    for (String kept : PodObjects.ORIGIN_ANNOTATIONS) {
      String value = annotation(live, kept);
      if (value.isEmpty()) {
        annotations.remove(kept);
      } else if (!kept.equals(Names.ANNOTATION_RESOURCES)
          || !hash.equals(PodObjects.templateHash(unit))) {
        annotations.put(kept, value);
      }
    }
    desired.getMetadata().setAnnotations(annotations);
    return PodMetadata.patch(live, desired, DecideUnit.FIELD_MANAGER);
  }

  static boolean isCurrent(Unit unit, Pod pod) {
    return PodObjects.templateHash(unit).equals(templateHashOf(pod));
  }

  static String templateHashOf(Pod pod) {
    return annotation(pod, Names.ANNOTATION_TEMPLATE);
  }

  static String annotation(Pod pod, String key) {
    @Nullable Map<String, String> annotations = pod.getMetadata().getAnnotations();
    return annotations == null ? "" : annotations.getOrDefault(key, "");
  }

  private static boolean hasTerminated(Pod pod) {
    String phase = pod.getStatus() == null ? null : pod.getStatus().getPhase();
    return "Failed".equals(phase) || "Succeeded".equals(phase);
  }

  private static String ending(Pod pod) {
    String reason = pod.getStatus().getReason();
    String message = pod.getStatus().getMessage();
    return (reason == null ? pod.getStatus().getPhase() : reason)
        + (message == null ? "" : ", " + message);
  }
}
