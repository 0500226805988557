package io.upm.runtime.unit;

import static io.upm.api.ConditionTypes.AGENT_CONNECTED;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.api.Names;
import io.upm.api.Reasons;
import java.util.Optional;

/**
 * Reads what a node that builds images on demand has written into a Pod's annotations. The kubelet
 * itself only reports a failed pull meanwhile.
 */
final class NodeImageReport {
  private NodeImageReport() {}

  /** Returns the condition, or empty if the Pod has its images or its node has reported nothing. */
  static Optional<DesiredCondition> of(UnitView view) {
    return view.children().pod().filter(NodeImageReport::lacksImage).flatMap(NodeImageReport::read);
  }

  private static Optional<DesiredCondition> read(Pod pod) {
    return read(pod, Names.ANNOTATION_IMAGE_PROGRESS, Reasons.BUILDING_IMAGE)
        .or(() -> read(pod, Names.ANNOTATION_IMAGE_ERROR, Reasons.IMAGE_UNAVAILABLE));
  }

  private static Optional<DesiredCondition> read(Pod pod, String annotation, String reason) {
    return Optional.ofNullable(pod.getMetadata().getAnnotations())
        .map(annotations -> annotations.get(annotation))
        .map(message -> DesiredCondition.not(AGENT_CONNECTED, reason, message));
  }

  private static boolean lacksImage(Pod pod) {
    return pod.getStatus() != null
        && pod.getStatus().getContainerStatuses().stream()
            .map(ContainerStatus::getState)
            .filter(state -> state != null && state.getWaiting() != null)
            .map(state -> state.getWaiting().getReason())
            .anyMatch(reason -> "ErrImagePull".equals(reason) || "ImagePullBackOff".equals(reason));
  }
}
