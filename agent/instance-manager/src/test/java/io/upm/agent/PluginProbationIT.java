package io.upm.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.agent.container.AgentPluginZip;
import io.upm.agent.container.Pod;
import io.upm.agent.protocol.v1.InstanceReport;
import java.nio.file.Files;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests faulty plugins in an agent whose runtime does nothing about them. */
class PluginProbationIT {
  @Test
  void aProbeThatThrowsLeavesTheEngineReadyAndIsReported() throws Exception {
    try (var pod = Pod.ready()) {
      Files.createFile(pod.container().data().resolve("probe-throws"));

      assertThat(awaitFailure(pod, "a misspelled statistic").getEngineStarts()).isEqualTo(1);
      assertThat(pod.container().output()).contains("TestLifecycle.probe(");
    }
  }

  @Test
  void aVersionThatEndsTheAgentIsRejected() throws Exception {
    try (var pod = Pod.ready()) {
      AgentPluginZip faulty = pod.plugin("1.1.0", "fills-heap");
      pod.runtime().pushAndActivate(faulty);

      assertThat(awaitFailure(pod, "the agent exited").getEngineStarts()).isEqualTo(1);
      assertThatThrownBy(() -> pod.runtime().activate(faulty.key()))
          .hasMessageContaining("the agent exited");
    }
  }

  @Test
  void anEndlessLoopIsRejectedAndEnded() throws Exception {
    try (var pod = Pod.ready()) {
      ProcessHandle agent = pod.container().agent();
      pod.runtime().pushAndActivate(pod.plugin("1.1.0", "spins"));
      awaitFailure(pod, "the probe timed out");

      await().atMost(Duration.ofMinutes(2)).until(() -> !agent.isAlive());
      assertThat(pod.container().journal()).containsExactly("start", "ready");
    }
  }

  @Test
  void aVersionThatOverlooksTheDataInitializesNothing() throws Exception {
    try (var pod = Pod.ready()) {
      pod.runtime().pushAndActivate(pod.plugin("1.1.0", "overlooks-data"));
      pod.runtime().kill(pod.awaitReady());

      awaitFailure(pod, "isInitialized finds no data");
      assertThat(pod.container().output()).containsOnlyOnce("initializing the data volume");
    }
  }

  @Test
  void aVersionThatHoldsTheStartBackForeverIsRejected() throws Exception {
    try (var pod = Pod.ready()) {
      pod.runtime().pushAndActivate(pod.plugin("1.1.0", "never-starts"));
      pod.runtime().kill(pod.awaitReady());

      assertThat(awaitFailure(pod, "it waits until the file is gone").getEngineStarts())
          .isEqualTo(2);
    }
  }

  @Test
  void aVersionThatDoesNotLoadIsReported() throws Exception {
    try (var pod = Pod.ready()) {
      assertThatThrownBy(() -> pod.runtime().pushAndActivate(pod.plugin("1.1.0", "fails-to-load")))
          .hasMessageContaining("java/awt/Color");

      awaitFailure(pod, "java/awt/Color");
    }
  }

  private static InstanceReport awaitFailure(Pod pod, String cause) {
    return pod.runtime()
        .report(
            "version 1.0.0 is ready after: " + cause,
            report ->
                report.getProbation().getFailure().contains(cause)
                    && report.getPlugin().getVersion().equals("1.0.0")
                    && Pod.isReady(report));
  }
}
