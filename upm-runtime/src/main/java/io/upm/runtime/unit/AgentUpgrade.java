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
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether to upgrade a Pod's agent in place, while its engine keeps running. Pure.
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
  static final int TRIES = 3;

  private final UnitView view;
  private final Pod pod;
  private final AgentImage wanted;

  private AgentUpgrade(UnitView view, Pod pod) {
    this.view = view;
    this.pod = pod;
    this.wanted = view.agentImage();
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
        ? first(pod)
        : brought(pod)
            .map(EphemeralContainer::getImage)
            .filter(image -> AgentImage.tree(image).equals(tree))
            .findFirst();
  }

  /** Sorts by sequence number, because a patch may put new containers first. */
  private static Stream<EphemeralContainer> brought(Pod pod) {
    return pod.getSpec().getEphemeralContainers().stream()
        .filter(container -> NAME.matcher(container.getName()).matches())
        .sorted(Comparator.comparingInt(AgentUpgrade::number));
  }

  private static int number(EphemeralContainer container) {
    String name = container.getName();
    return Integer.parseInt(name.substring(name.lastIndexOf('-') + 1));
  }

  private Optional<AgentStep> decide() {
    List<EphemeralContainer> tries = brought(pod).toList();
    Optional<EphemeralContainer> last =
        tries.isEmpty() ? Optional.empty() : Optional.of(tries.getLast()).filter(this::isOfWanted);
    Optional<AgentView.Report> report =
        AgentState.of(view) == AgentState.REPORTING
            ? view.agent().flatMap(AgentView::report)
            : Optional.empty();
    if (report.isEmpty()) {
      return last.map(one -> new AgentStep.Await(sentence("the agent is not reporting yet")));
    }
    if (report.get().tree().isEmpty()) {
      return wanted.reference().equals(first())
          ? Optional.empty()
          : Optional.of(
              new AgentStep.Leave(
                  ("the agent is from %s and can't be upgraded in place; it is upgraded when"
                          + " the Pod is replaced")
                      .formatted(first())));
    }
    AgentView.Tree tree = report.get().tree().get();
    if (wanted
        .tree()
        .equals(tree.running().isEmpty() ? AgentImage.tree(first()) : tree.running())) {
      return Optional.empty();
    }
    if (tree.refused().contains(wanted.tree())) {
      return Optional.of(
          new AgentStep.Refused(
              sentence("the new agent failed, so the old one is running: check the Pod's log")));
    }
    return Optional.of(last.map(one -> follow(one, tries)).orElseGet(() -> install(tries)));
  }

  private AgentStep follow(EphemeralContainer last, List<EphemeralContainer> tries) {
    Optional<ContainerState> state = state(last.getName());
    ContainerStateTerminated ended = state.map(ContainerState::getTerminated).orElse(null);
    if (ended == null) {
      return new AgentStep.Await(
          sentence(
              state.flatMap(AgentUpgrade::waiting).orElse("the new agent is being installed")));
    }
    if (ended.getExitCode() == 0) {
      return new AgentStep.Await(
          sentence("the new agent takes over as soon as no action is running"));
    }
    long failed = tries.stream().filter(this::isOfWanted).count();
    String why = "the installation failed: " + why(ended);
    return failed < TRIES ? install(tries) : new AgentStep.Refused(sentence(why));
  }

  private AgentStep install(List<EphemeralContainer> tries) {
    EphemeralContainer container =
        new EphemeralContainerBuilder()
            .withName(name() + (tries.isEmpty() ? 1 : number(tries.getLast()) + 1))
            .withImage(wanted.reference())
            .withImagePullPolicy("IfNotPresent")
            .withCommand(
                "/install",
                "--tree",
                wanted.tree(),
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
        container, sentence("the upgrade starts when it is this Unit's turn"));
  }

  private String sentence(String how) {
    return "upgrading the agent to %s: %s".formatted(wanted.reference(), how);
  }

  private boolean isOfWanted(EphemeralContainer container) {
    return container.getName().startsWith(name());
  }

  private String name() {
    return PREFIX + wanted.tree() + "-";
  }

  /** Returns the image of the agent that the Pod started with. */
  private String first() {
    return first(pod).orElse("");
  }

  private static Optional<String> first(Pod pod) {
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

  private static Optional<String> waiting(ContainerState state) {
    return Optional.ofNullable(state.getWaiting())
        .filter(reason -> reason.getMessage() != null)
        .map(reason -> "%s: %s".formatted(reason.getReason(), reason.getMessage()));
  }

  private static String why(ContainerStateTerminated ended) {
    @Nullable String message = ended.getMessage();
    return message == null || message.isBlank()
        ? "%s, exit code %d".formatted(ended.getReason(), ended.getExitCode())
        : message.strip();
  }
}
