package io.upm.runtime.unit;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Names;
import io.upm.runtime.agent.AgentView;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StartFailureTest {
  private final UnitViews views = new UnitViews();

  StartFailureTest() {
    views.unit.getMetadata().getAnnotations().put(Names.ANNOTATION_PREVIOUS_TEMPLATE, "{}");
    views.runPod();
  }

  @Test
  void secondCrashIsAFailureUntilTheUnitIsReady() {
    engineIs(AgentView.Process.CRASHED, 1);
    assertThat(condition()).isEmpty();

    engineIs(AgentView.Process.CRASHED, 2);
    assertThat(condition().orElseThrow().getStatus()).isEqualTo("True");
    engineIs(AgentView.Process.STARTING, 3);
    assertThat(condition().orElseThrow().getReason()).isEqualTo("Crashed");

    views.agentReports();
    assertThat(condition()).isEmpty();
  }

  @Test
  void waitingForAnotherUnitIsNoFailure() {
    engineIs(AgentView.Process.BLOCKED, 0);

    assertThat(condition()).isEmpty();
  }

  @Test
  void failedPullCountsOnlyIfItLasts() {
    views.pod =
        views.pod.map(pod ->
            new PodBuilder(pod)
                .withNewStatus()
                .withPhase("Pending")
                .addNewContainerStatus()
                .withName("sidecar")
                .withImage("exporter:9")
                .withNewState()
                .withNewWaiting("not found", "ErrImagePull")
                .endState()
                .endContainerStatus()
                .endStatus()
                .build());
    Condition first = condition().orElseThrow();
    assertThat(first.getStatus()).isEqualTo("Unknown");

    first.setLastTransitionTime(UnitViews.NOW.minusSeconds(21).toString());

    Condition lasting = condition().orElseThrow();
    assertThat(lasting.getStatus()).isEqualTo("True");
    assertThat(lasting.getMessage()).contains("exporter:9");
  }

  private void engineIs(AgentView.Process process, int starts) {
    AgentView.Report base = views.report(process, /* ready= */ false);
    var report =
        new AgentView.Report(
            base.agentVersion(),
            base.plugin(),
            base.pluginDigest(),
            base.revision(),
            process,
            base.reason(),
            starts,
            base.health(),
            base.config(),
            base.accounts());
    views.agent = Optional.of(new AgentView(true, UnitViews.NOW, "", Optional.of(report)));
  }

  private Optional<Condition> condition() {
    views.unit.setStatus(views.status());
    return Conditions.find(views.unit.getStatus().conditions(), ConditionTypes.START_FAILED);
  }
}
