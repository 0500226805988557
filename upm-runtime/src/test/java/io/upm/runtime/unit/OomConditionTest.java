package io.upm.runtime.unit;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.runtime.agent.ContainerFindings;
import io.upm.runtime.kube.Events;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OomConditionTest {
  private final UnitViews views = new UnitViews();

  OomConditionTest() {
    views.runPod();
    views.agentReports();
    views.unit.setStatus(views.status());
  }

  @Test
  void publishesOneWarningForEachKillOfAProcess() {
    agentReportsKill(UnitViews.NOW.minusMillis(59_500));
    assertThat(reconcile())
        .singleElement()
        .asString()
        .contains("solo-0", "11:59:00Z", "limits.memory");
    assertThat(reconcile()).isEmpty();

    agentReportsKill(UnitViews.NOW);

    assertThat(reconcile()).singleElement().asString().contains("12:00:00Z");
  }

  @ParameterizedTest
  @CsvSource({
    "acme, OOMKilled, 137, 1",
    "acme, Error, 137, 0",
    "acme, OOMKilled, 0, 0",
    "sidecar, OOMKilled, 137, 0"
  })
  void reportsTheKillOfTheWholeContainer(String container, String reason, int code, int warnings) {
    var restarted =
        new ContainerStatusBuilder()
            .withName(container)
            .withNewLastState()
            .withNewTerminated()
            .withReason(reason)
            .withExitCode(code)
            .withFinishedAt(UnitViews.NOW.toString())
            .endTerminated()
            .endLastState()
            .build();
    views.pod.orElseThrow().getStatus().setContainerStatuses(List.of(restarted));

    assertThat(reconcile()).hasSize(warnings);
  }

  @Test
  void conditionOutlivesThePodAndEndsAfterADay() {
    agentReportsKill(UnitViews.NOW);
    reconcile();
    views.pod = Optional.empty();

    views.now = UnitViews.NOW.plus(Duration.ofHours(23));
    assertThat(OomCondition.remainingTime(views.view())).contains(Duration.ofHours(1));
    assertThat(Conditions.isTrue(views.status().conditions(), ConditionTypes.OOM_KILLED)).isTrue();
    views.now = UnitViews.NOW.plus(Duration.ofDays(1));
    assertThat(Conditions.find(views.status().conditions(), ConditionTypes.OOM_KILLED)).isEmpty();
  }

  private void agentReportsKill(Instant time) {
    views.agentReports(new ContainerFindings(List.of(), Optional.of(time)));
  }

  /** Stores the next status, and returns the messages of its warning Events. */
  private List<String> reconcile() {
    List<Condition> before = views.unit.getStatus().conditions();
    views.unit.setStatus(views.status());
    return Events.transitions(
            before, views.unit.getStatus().conditions(), UnitConditions.eventTypes())
        .stream()
        .filter(Events.Note::warning)
        .map(Events.Note::message)
        .toList();
  }
}
