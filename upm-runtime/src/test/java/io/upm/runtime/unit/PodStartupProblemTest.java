package io.upm.runtime.unit;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.upm.api.Conditions;
import io.upm.api.Names;
import io.upm.runtime.agent.AgentView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PodStartupProblemTest {
  private final UnitViews views = new UnitViews();

  @BeforeEach
  void isNotReported() {
    views.runPod();
    views.agent =
        Optional.of(
            new AgentView(
                false,
                UnitViews.NOW,
                "it can't be reached (Connection refused)",
                Optional.empty()));
    views.now = UnitViews.NOW.plusSeconds(60);
  }

  @Test
  void blamesTheImageAndNotTheNetwork() {
    has("Pending", waiting("acme", "ImagePullBackOff", "Back-off pulling image \"acme:9\""));

    assertThat(agent().getReason()).isEqualTo("PodNotRunning");
    assertThat(agent().getMessage())
        .isEqualTo("ImagePullBackOff: Back-off pulling image \"acme:9\"")
        .isEqualTo(message("Ready"));
  }

  @Test
  void showsTheProgressOfANodeThatBuildsTheImage() {
    has("Pending", waiting("acme", "ErrImagePull", "no route"));
    annotate(Names.ANNOTATION_IMAGE_PROGRESS, "The node is building it.");

    assertThat(agent().getReason()).isEqualTo("BuildingImage");
    assertThat(message("Ready")).isEqualTo("The node is building it.");
  }

  @Test
  void showsWhyTheNodeLacksTheImageUntilThePodHasIt() {
    has("Pending", waiting("acme", "ImagePullBackOff", "no route"));
    annotate(Names.ANNOTATION_IMAGE_ERROR, "The node has only version 8.");
    assertThat(agent().getReason()).isEqualTo("ImageUnavailable");
    assertThat(agent().getMessage()).isEqualTo("The node has only version 8.");

    has("Pending", waiting("acme", "CreateContainerConfigError", "no key"));
    assertThat(agent().getMessage()).isEqualTo("CreateContainerConfigError: no key");
  }

  private void annotate(String key, String value) {
    var pod = new PodBuilder(views.pod.orElseThrow());
    views.pod = Optional.of(pod.editMetadata().addToAnnotations(key, value).endMetadata().build());
  }

  @Test
  void namesTheImageWhereTheKubeletDoesNot() {
    has("Pending", waiting("acme", "InvalidImageName", null));

    assertThat(agent().getMessage()).isEqualTo("InvalidImageName (image acme:9)");
  }

  @Test
  void saysHowAContainerEndsAgainAndAgain() {
    ContainerStatus crashed =
        new ContainerStatusBuilder(waiting("acme", "CrashLoopBackOff", "back-off 10s"))
            .withNewLastState()
            .withNewTerminated()
            .withExitCode(137)
            .withReason("OOMKilled")
            .endTerminated()
            .endLastState()
            .build();
    has("Running", crashed);

    assertThat(agent().getMessage())
        .isEqualTo("CrashLoopBackOff: back-off 10s; it terminated with exit code 137, OOMKilled");
  }

  @Test
  void isIgnoredInContainersThatTheAgentDoesNotNeed() {
    has("Running", waiting("beside", "ImagePullBackOff", "Back-off pulling image \"beside:1\""));
    assertThat(agent().getMessage()).contains("Connection refused", "2214");
  }

  @Test
  void blamesNobodyWhileThePodStarts() {
    has("Pending", waiting("acme", "ContainerCreating", null));

    assertThat(agent().getReason()).isEqualTo("Connecting");
    assertThat(agent().getMessage()).isEqualTo("the Pod is starting").isEqualTo(message("Ready"));
  }

  @Test
  void namesTheStorageClassThatIsNotThere() {
    views.pod =
        views.pod.map(pod ->
            new PodBuilder(pod)
                .withNewStatus()
                .withPhase("Pending")
                .addNewCondition()
                .withType("PodScheduled")
                .withStatus("False")
                .withMessage("pod has unbound immediate PersistentVolumeClaims. not found")
                .endCondition()
                .endStatus()
                .build());
    assertThat(agent().getMessage()).contains("unbound immediate");

    assertThat(views.status().failureCause()).isNull();

    views.place = classless("fast-ssd");
    assertThat(views.status().failureCause()).isEqualTo("StorageClassMissing");
    assertThat(agent().getMessage())
        .isEqualTo(
            "PVC solo-0-data requests StorageClass \"fast-ssd\", which doesn't exist;"
                + " set an existing StorageClass in spec.volumeClaimTemplates");
    views.place = classless("");
    assertThat(message("Ready"))
        .contains("has no StorageClass, and the cluster has no default one");
  }

  private static UnitView.UnitPlacement classless(String name) {
    return new UnitView.UnitPlacement(
        Optional.empty(),
        List.of(),
        Map.of(),
        List.of(),
        Map.of("solo-0-data", name),
        Optional.empty());
  }

  private void has(String phase, ContainerStatus container) {
    views.pod =
        views.pod.map(pod ->
            new PodBuilder(pod)
                .editStatus()
                .withPhase(phase)
                .withConditions()
                .withContainerStatuses(container)
                .endStatus()
                .build());
  }

  private static ContainerStatus waiting(String name, String reason, @Nullable String message) {
    return new ContainerStatusBuilder()
        .withName(name)
        .withImage(name + ":9")
        .withNewState()
        .withNewWaiting()
        .withReason(reason)
        .withMessage(message)
        .endWaiting()
        .endState()
        .build();
  }

  private Condition agent() {
    return Conditions.find(views.status().conditions(), "AgentConnected").orElseThrow();
  }

  private String message(String type) {
    return Conditions.find(views.status().conditions(), type).orElseThrow().getMessage();
  }
}
