package io.upm.runtime.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.agent.protocol.v1.ContainerReport;
import io.upm.agent.protocol.v1.InstanceReport;
import org.junit.jupiter.api.Test;

class AgentReportMapperTest {
  @Test
  void aRunningEnginesOutputIsUnmaskedUnlessItsAgentSaysOtherwise() {
    InstanceReport.Builder report = InstanceReport.newBuilder();
    assertThat(hasUnmaskedOutput(report)).isFalse();

    report.setEnginePid(7);
    assertThat(hasUnmaskedOutput(report)).isTrue();

    report.setContainer(ContainerReport.newBuilder().setOutputAsConfigured(true));
    assertThat(hasUnmaskedOutput(report)).isFalse();
  }

  private static boolean hasUnmaskedOutput(InstanceReport.Builder report) {
    return AgentReportMapper.of(report.build()).container().hasUnmaskedOutput();
  }
}
