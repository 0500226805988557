package io.upm.runtime.unit;

import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.upm.api.Conditions;
import io.upm.api.EngineContainer;
import io.upm.api.Owners;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Explains why the agent's container isn't running, from the scheduler's or kubelet's messages.
 * That saves the user from checking nodes and networks. Has no side effects.
 */
final class PodStartupProblem {
  /** The reasons for which a container waits during a normal start. */
  private static final Set<String> STARTUP_REASONS = Set.of("ContainerCreating", "PodInitializing");

  private final UnitView view;

  private PodStartupProblem(UnitView view) {
    this.view = view;
  }

  /** Returns the problem, or empty if the container is running or starting, or there is no Pod. */
  static Optional<String> of(UnitView view) {
    var problem = new PodStartupProblem(view);
    return view.children()
        .pod()
        .map(Pod::getStatus)
        .flatMap(status -> problem.unscheduled(status).or(() -> problem.containerProblem(status)));
  }

  /** Whether the problem is a PVC without an existing StorageClass. */
  static boolean lacksStorageClass(UnitView view) {
    return !view.placement().missingStorageClasses().isEmpty()
        && view.children()
            .pod()
            .map(Pod::getStatus)
            .flatMap(new PodStartupProblem(view)::unscheduled)
            .isPresent();
  }

  /** Whether the Pod is still pending, so that no agent can be running in it yet. */
  static boolean isStarting(UnitView view) {
    return view.children()
        .pod()
        .map(Pod::getStatus)
        .filter(status -> "Pending".equals(status.getPhase()))
        .isPresent();
  }

  private Optional<String> unscheduled(PodStatus status) {
    return status.getConditions().stream()
        .filter(condition -> "PodScheduled".equals(condition.getType()))
        .filter(condition -> Conditions.FALSE.equals(condition.getStatus()))
        .filter(condition -> !"Running".equals(status.getPhase()))
        .findFirst()
        .map(condition -> missingStorageClass().orElseGet(() -> message(condition)));
  }

  private static String message(PodCondition condition) {
    return condition.getMessage() == null
        ? "the Pod can't be scheduled: " + condition.getReason()
        : condition.getMessage();
  }

  /** Names a missing StorageClass, because the scheduler only says that a PVC is unbound. */
  private Optional<String> missingStorageClass() {
    String field =
        Owners.controllerOf(view.unit())
            .map(set -> "spec.storages of %s %s".formatted(set.getKind(), set.getName()))
            .orElse("spec.volumeClaimTemplates");
    return view.placement().missingStorageClasses().isEmpty()
        ? Optional.empty()
        : Optional.of(
            view.placement().missingStorageClasses().entrySet().stream()
                    .map(claim -> describeMissingClass(claim.getKey(), claim.getValue()))
                    .collect(Collectors.joining("; "))
                + "; set an existing StorageClass in "
                + field);
  }

  private static String describeMissingClass(String claim, String storageClass) {
    return storageClass.isEmpty()
        ? "PVC %s has no StorageClass, and the cluster has no default one".formatted(claim)
        : "PVC %s requests StorageClass \"%s\", which doesn't exist".formatted(claim, storageClass);
  }

  /** Checks only the containers that the agent needs. Failures of sidecars are ignored. */
  private Optional<String> containerProblem(PodStatus status) {
    String engine = EngineContainer.of(view.unit()).map(EngineContainer::type).orElse("");
    return Stream.concat(
            status.getInitContainerStatuses().stream(),
            status.getContainerStatuses().stream()
                .filter(container -> engine.equals(container.getName())))
        .flatMap(container -> waitingProblem(container).stream())
        .findFirst();
  }

  static Optional<String> waitingProblem(ContainerStatus container) {
    if (container.getState() == null || container.getState().getWaiting() == null) {
      return Optional.empty();
    }
    ContainerStateWaiting waiting = container.getState().getWaiting();
    if (waiting.getReason() == null || STARTUP_REASONS.contains(waiting.getReason())) {
      return Optional.ofNullable(waiting.getMessage());
    }
    String detail = waiting.getMessage() == null ? "" : ": " + waiting.getMessage();
    String image = container.getImage() == null ? "" : container.getImage();
    return Optional.of(
        waiting.getReason()
            + detail
            + (waiting.getReason().contains("Image") && !detail.contains(image)
                ? " (image %s)".formatted(image)
                : "")
            + lastTermination(container));
  }

  /** Describes the last termination of a container in a crash loop. */
  private static String lastTermination(ContainerStatus container) {
    ContainerStateTerminated last =
        container.getLastState() == null ? null : container.getLastState().getTerminated();
    return last == null
        ? ""
        : "; it terminated with exit code %s%s%s"
            .formatted(
                last.getExitCode(),
                last.getReason() == null ? "" : ", " + last.getReason(),
                last.getMessage() == null ? "" : ", " + last.getMessage().strip());
  }
}
