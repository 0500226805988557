package io.upm.runtime.unit;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.upm.api.EngineContainer;
import io.upm.api.UnitStatus;
import io.upm.runtime.agent.ContainerFindings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UnmaskedOutputTest {
  private final UnitViews views = new UnitViews();

  @BeforeEach
  void runAnOlderEngine() {
    views.runPod();
    views.agentReports(
        new ContainerFindings(
            List.of(),
            Optional.empty(),
            Map.of(),
            /* hasUnmaskedOutput= */ true,
            Optional.empty()));
    assertThat(isReported()).isTrue();
  }

  @Test
  void theUnitStaysReadyAndReportsItUntilTheAgentSaysOtherwise() {
    assertThat(views.status().phase()).isEqualTo(UnitStatus.Phase.READY);
    views.agent = Optional.empty();
    assertThat(isReported()).isTrue();

    views.agentReports(ContainerFindings.NONE);

    assertThat(isReported()).isFalse();
  }

  @Test
  void itEndsWithThePod() {
    views.agent = Optional.empty();
    views.pod = Optional.empty();

    assertThat(isReported()).isFalse();
  }

  @Test
  void itEndsOnceTheUserChoosesToShowValues() {
    EngineContainer.of(views.unit)
        .orElseThrow()
        .container()
        .getEnv()
        .add(new EnvVar("UPM_LOG_VALUES", "show", null));

    assertThat(isReported()).isFalse();
  }

  private boolean isReported() {
    views.unit.setStatus(views.status());
    return UnmaskedOutput.isReported(views.unit);
  }
}
