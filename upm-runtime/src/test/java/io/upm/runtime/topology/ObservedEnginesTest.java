package io.upm.runtime.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.runtime.agent.AgentProbation;
import io.upm.runtime.agent.AgentView;
import io.upm.runtime.agent.ContainerFindings;
import io.upm.spi.EnginePlugin;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Node.ProcessPhase;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ObservedEnginesTest {
  @ParameterizedTest
  @CsvSource({
    "WAITING, false, UNKNOWN",
    "INITIALIZING, false, STARTING",
    "STARTING, true, STARTING",
    "RUNNING, true, RUNNING",
    "STOPPING, true, RUNNING",
    "CRASHED, false, ENDED",
    "STOPPED, false, ENDED",
    "BLOCKED, false, ENDED",
    "BLOCKED, true, UNKNOWN"
  })
  void aProcessHasEndedOnlyWhenItsAgentHasNone(
      AgentView.Process process, boolean there, ProcessPhase expected) {
    var report =
        new AgentView.Report(
            "1",
            "1",
            "",
            1,
            process,
            "",
            1,
            Health.down("no answer"),
            AgentView.Config.applied("", 1),
            AgentView.Accounts.APPLIED,
            Optional.empty(),
            there ? Optional.of(new AgentView.EngineRun(7, 1000)) : Optional.empty(),
            List.of(),
            Optional.empty(),
            ContainerFindings.NONE,
            AgentProbation.NONE,
            EnginePlugin.SPI_VERSION);
    assertThat(ObservedEngines.phase(Optional.of(report))).isEqualTo(expected);
  }

  @Test
  void nothingIsKnownWithoutAnAgent() {
    assertThat(ObservedEngines.phase(Optional.empty())).isEqualTo(ProcessPhase.UNKNOWN);
  }
}
