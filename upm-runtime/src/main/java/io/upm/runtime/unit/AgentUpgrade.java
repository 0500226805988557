package io.upm.runtime.unit;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.EphemeralContainer;
import io.fabric8.kubernetes.api.model.EphemeralContainerBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.upm.api.VolumeNames;
import io.upm.runtime.agent.AgentView;
import io.upm.runtime.unit.pod.PodObjects;
import io.upm.runtime.unit.pod.PodSecurity;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether to upgrade a Pod's agent in place, while its engine keeps running. Has no side
 * effects.
 *
 * <p>An ephemeral container of the new image installs the agent on the volume that the agent runs
 * from (<a
 * href="https://kubernetes.io/docs/concepts/workloads/pods/ephemeral-containers/">Kubernetes,
 * Ephemeral Containers</a>). The old agent exits when it has no work in progress. The launcher then
 * starts the new agent, and falls back to the old one if that fails.
 */
final class AgentUpgrade {
  /** A container's name consists of this prefix, the installation id and a sequence number. */
  private static final String PREFIX = "upm-agent-";

  private static final Pattern NAME = Pattern.compile(PREFIX + "[a-z0-9]+-\\d{1,6}");

  /** How often the installation of one image is attempted in a Pod. */
  static final int MAX_ATTEMPTS = 3;

  private final UnitView view;
  private final Pod pod;
  private final AgentImage desired;

  private AgentUpgrade(UnitView view, Pod pod) {
    this.view = view;
    this.pod = pod;
    this.desired = view.agentImage();
  }

  /**
   * Returns the next step of the upgrade.
   *
   * @param pod a Pod that isn't being replaced
   * @return empty if there is nothing to do
   */
  static Optional<AgentStep> decide(UnitView view, Pod pod) {
    return view.agentImage().inPlace() ? new AgentUpgrade(view, pod).decide() : Optional.empty();
  }

  /** Returns the image of the agent that sent the report, or empty if the Pod doesn't show it. */
  static Optional<String> image(Pod pod, AgentView.Report report) {
    String tree = report.tree().map(AgentView.Tree::running).orElse("");
    return tree.isEmpty()
        ? initialImage(pod)
        : installContainers(pod)
            .map(EphemeralContainer::getImage)
            .filter(image -> AgentImage.installationId(image).equals(tree))
            .findFirst();
  }

  /** Sorts by sequence number, because a patch may put new containers first. */
  private static Stream<EphemeralContainer> installContainers(Pod pod) {
    return pod.getSpec().getEphemeralContainers().stream()
        .filter(container -> NAME.matcher(container.getName()).matches())
        .sorted(Comparator.comparingInt(AgentUpgrade::number));
  }

  private static int number(EphemeralContainer container) {
    String name = container.getName();
    return Integer.parseInt(name.substring(name.lastIndexOf('-') + 1));
  }

  private Optional<AgentStep> decide() {
    List<EphemeralContainer> attempts = installContainers(pod).toList();
    Optional<EphemeralContainer> last =
        attempts.isEmpty()
            ? Optional.empty()
            : Optional.of(attempts.getLast()).filter(this::installsDesiredImage);
    Optional<AgentView.Report> report =
        AgentState.of(view) == AgentState.REPORTING
            ? view.agent().flatMap(AgentView::report)
            : Optional.empty();
    if (report.isEmpty()) {
      return last.map(one -> new AgentStep.Await(message("the agent is not reporting yet")));
    }
    if (report.get().tree().isEmpty()) {
      return desired.reference().equals(initialImage())
          ? Optional.empty()
          : Optional.of(
              new AgentStep.KeepUntilPodReplaced(
                  ("the agent is from %s and can't be upgraded in place; it is upgraded when"
                          + " the Pod is replaced")
                      .formatted(initialImage())));
    }
    AgentView.Tree tree = report.get().tree().get();
    if (desired
        .installationId()
        .equals(
            tree.running().isEmpty()
                ? AgentImage.installationId(initialImage())
                : tree.running())) {
      return Optional.empty();
    }
    if (tree.refused().contains(desired.installationId())) {
      return Optional.of(
          new AgentStep.Refused(
              message("the new agent failed, so the old one is running: check the Pod's log")));
    }
    return Optional.of(
        last.map(one -> trackInstall(one, attempts)).orElseGet(() -> install(attempts)));
  }

  private AgentStep trackInstall(EphemeralContainer last, List<EphemeralContainer> attempts) {
    Optional<ContainerState> state = state(last.getName());
    ContainerStateTerminated terminated = state.map(ContainerState::getTerminated).orElse(null);
    if (terminated == null) {
      return new AgentStep.Await(
          message(
              state
                  .flatMap(AgentUpgrade::waitingMessage)
                  .orElse("the new agent is being installed")));
    }
    if (terminated.getExitCode() == 0) {
      return new AgentStep.Await(
          message("the new agent takes over as soon as no action is running"));
    }
    long failed = attempts.stream().filter(this::installsDesiredImage).count();
    String failure = "the installation failed: " + describeFailure(terminated);
    return failed < MAX_ATTEMPTS ? install(attempts) : new AgentStep.Refused(message(failure));
  }

  private AgentStep install(List<EphemeralContainer> attempts) {
    EphemeralContainer container =
        new EphemeralContainerBuilder()
            .withName(containerPrefix() + (attempts.isEmpty() ? 1 : number(attempts.getLast()) + 1))
            .withImage(desired.reference())
            .withImagePullPolicy("IfNotPresent")
            .withCommand(
                "/install",
                "--tree",
                desired.installationId(),
                VolumeNames.AGENT_TARGET,
                VolumeNames.AGENT_PATH)
            .withTerminationMessagePolicy("FallbackToLogsOnError")
            .withSecurityContext(PodSecurity.container(null))
            .addNewVolumeMount()
            .withName(VolumeNames.AGENT)
            .withMountPath(VolumeNames.AGENT_TARGET)
            .endVolumeMount()
            .build();
    return new AgentStep.Install(
        container, message("the upgrade starts when it is this Unit's turn"));
  }

  private String message(String progress) {
    return "upgrading the agent to %s: %s".formatted(desired.reference(), progress);
  }

  private boolean installsDesiredImage(EphemeralContainer container) {
    return container.getName().startsWith(containerPrefix());
  }

  private String containerPrefix() {
    return PREFIX + desired.installationId() + "-";
  }

  /** Returns the image of the agent that the Pod started with. */
  private String initialImage() {
    return initialImage(pod).orElse("");
  }

  private static Optional<String> initialImage(Pod pod) {
    return pod.getSpec().getInitContainers().stream()
        .filter(container -> PodObjects.AGENT_CONTAINER.equals(container.getName()))
        .map(Container::getImage)
        .findFirst();
  }

  private Optional<ContainerState> state(String name) {
    return pod.getStatus() == null
        ? Optional.empty()
        : pod.getStatus().getEphemeralContainerStatuses().stream()
            .filter(status -> name.equals(status.getName()))
            .map(AgentUpgrade::state)
            .findFirst();
  }

  /** A container that failed to start is reported as waiting, although it is never restarted. */
  private static ContainerState state(ContainerStatus status) {
    ContainerState last = status.getLastState();
    return last != null && last.getTerminated() != null ? last : status.getState();
  }

  private static Optional<String> waitingMessage(ContainerState state) {
    return Optional.ofNullable(state.getWaiting())
        .filter(reason -> reason.getMessage() != null)
        .map(reason -> "%s: %s".formatted(reason.getReason(), reason.getMessage()));
  }

  private static String describeFailure(ContainerStateTerminated terminated) {
    @Nullable String message = terminated.getMessage();
    return message == null || message.isBlank()
        ? "%s, exit code %d".formatted(terminated.getReason(), terminated.getExitCode())
        : message.strip();
  }
}
