package io.upm.runtime.unit;

import static io.upm.api.ConditionTypes.START_FAILED;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.api.EngineContainer;
import io.upm.api.FailureCause;
import io.upm.api.Names;
import io.upm.api.Reasons;
import io.upm.api.Unit;
import io.upm.runtime.agent.AgentView;
import io.upm.runtime.unit.UnitDecision.PodStep;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Derives the condition {@code StartFailed}, which says that waiting won't make a new template
 * start. Only check Units have it, and Units that have not been ready since their template changed.
 * Has no side effects.
 *
 * <p>A failure stays until the Unit is ready or changes, because it is invisible while the next
 * attempt runs. A slow start, such as a crash recovery, is never a failure.
 */
final class StartFailure {
  /** The kubelet tries again after 10 s, so one failed request to a registry is not enough. */
  private static final Duration CONTAINER_GRACE = Duration.ofSeconds(20);

  /** An autoscaler may add a node, and a volume may have to be detached first. */
  private static final Duration PLACEMENT_GRACE = Duration.ofMinutes(5);

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);
  private static final int CRASHES = 2;

  private static final Set<String> UNUSABLE_CONTAINER =
      Set.of(
          "ErrImagePull",
          "ImagePullBackOff",
          "InvalidImageName",
          "ErrImageNeverPull",
          "CreateContainerConfigError",
          "CreateContainerError",
          "RunContainerError");

  private StartFailure() {}

  /**
   * @param others the Unit's other conditions
   */
  static Optional<DesiredCondition> condition(
      UnitView view, UnitDecision decision, List<DesiredCondition> others) {
    boolean isReady =
        others.stream()
            .anyMatch(one ->
                one.type().equals(ConditionTypes.READY) && one.status().equals(Conditions.TRUE));
    if (isReady
        || !isWatched(view.unit())
        || !(decision.pod() instanceof PodStep.Keep keep && keep.current())) {
      return Optional.empty();
    }
    return last(view)
        .filter(last -> Conditions.TRUE.equals(last.getStatus()))
        .map(last -> DesiredCondition.is(START_FAILED, last.getReason(), last.getMessage()))
        .or(() -> view.currentReport().flatMap(StartFailure::ofEngine))
        .or(() -> ofPod(view, keep.pod()));
  }

  /** No event announces the end of a grace period. */
  static Optional<Duration> recheck(Unit unit) {
    return Optional.of(POLL_INTERVAL).filter(_ -> isWatched(unit));
  }

  private static boolean isWatched(Unit unit) {
    Map<String, String> annotations =
        Objects.requireNonNullElse(unit.getMetadata().getAnnotations(), Map.of());
    return unit.getSpec().checkedUnit() != null
        || (annotations.containsKey(Names.ANNOTATION_PREVIOUS_TEMPLATE)
            && unit.getSpec().running());
  }

  private static Optional<Condition> last(UnitView view) {
    return Optional.ofNullable(view.unit().getStatus())
        .flatMap(status -> Conditions.find(status.conditions(), START_FAILED))
        .filter(last ->
            Objects.equals(
                last.getObservedGeneration(), view.unit().getMetadata().getGeneration()));
  }

  private static Optional<DesiredCondition> ofEngine(AgentView.Report report) {
    if (report.process() == AgentView.Process.CRASHED && report.engineStarts() >= CRASHES) {
      return Optional.of(DesiredCondition.is(START_FAILED, Reasons.CRASHED, report.reason()));
    }
    return report
        .failureCause()
        .filter(cause -> cause != FailureCause.ENGINE_KILLED)
        .map(cause -> DesiredCondition.is(START_FAILED, cause.value(), report.reason()));
  }

  private static Optional<DesiredCondition> ofPod(UnitView view, Pod pod) {
    PodStatus status = pod.getStatus();
    if (status == null) {
      return Optional.empty();
    }
    Optional<DesiredCondition> ofNode = NodeImageReport.of(view);
    if (ofNode.isPresent()) {
      return ofNode
          .filter(report -> report.reason().equals(Reasons.IMAGE_UNAVAILABLE))
          .map(report -> DesiredCondition.is(START_FAILED, report.reason(), report.message()));
    }
    return unusableContainer(view, status)
        .map(message -> after(CONTAINER_GRACE, view, "ContainerFailed", message))
        .or(() ->
            unplaced(view, status)
                .map(message -> after(PLACEMENT_GRACE, view, "PodNotStarted", message)));
  }

  /** The condition is Unknown during the grace period, which its transition time measures. */
  private static DesiredCondition after(
      Duration grace, UnitView view, String reason, String message) {
    boolean hasLasted =
        last(view)
            .filter(last -> reason.equals(last.getReason()))
            .map(last -> Instant.parse(last.getLastTransitionTime()).plus(grace))
            .filter(view.now()::isAfter)
            .isPresent();
    return new DesiredCondition(
        START_FAILED, hasLasted ? Conditions.TRUE : Conditions.UNKNOWN, reason, message);
  }

  /** A sidecar may crash only because the engine doesn't answer yet. */
  private static Optional<String> unusableContainer(UnitView view, PodStatus status) {
    String engine = EngineContainer.of(view.unit()).map(EngineContainer::type).orElse("");
    return Stream.concat(
            status.getInitContainerStatuses().stream(), status.getContainerStatuses().stream())
        .filter(container ->
            UNUSABLE_CONTAINER.contains(waitingReason(container))
                || (waitingReason(container).equals("CrashLoopBackOff")
                    && (engine.equals(container.getName())
                        || status.getInitContainerStatuses().contains(container))))
        .flatMap(container -> PodStartupProblem.waitingProblem(container).stream())
        .findFirst();
  }

  private static String waitingReason(ContainerStatus container) {
    return container.getState() == null || container.getState().getWaiting() == null
        ? ""
        : Objects.requireNonNullElse(container.getState().getWaiting().getReason(), "");
  }

  private static Optional<String> unplaced(UnitView view, PodStatus status) {
    return status.getConditions().stream()
        .filter(one -> Set.of("PodScheduled", "PodReadyToStartContainers").contains(one.getType()))
        .filter(one -> Conditions.FALSE.equals(one.getStatus()))
        .filter(_ -> PodStartupProblem.isStarting(view))
        .findFirst()
        .map(_ ->
            PodStartupProblem.of(view)
                .orElse("the Pod's volumes or network aren't ready; its events have the cause"));
  }
}
