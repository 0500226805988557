package io.upm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.agent.container.Pod;
import io.upm.agent.protocol.v1.FailureCause;
import io.upm.agent.protocol.v1.InstanceReport;
import io.upm.host.document.InstanceDocument;
import io.upm.host.document.InstanceDocuments;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests how a real agent treats another version of its engine. */
class EngineUpgradeIT {
  @Test
  void newVersionNeverStartsWithTheConfigurationOfTheOldOne() throws Exception {
    try (var pod = Pod.ready()) {
      pod.container().stop();
      pod.container().mount(edit(document(pod, 2, Map.of("bad", "1")), "\"1.2\"", "\"1.3\""));
      pod.container().start();

      InstanceReport refused =
          pod.runtime()
              .report("refused", report -> report.getFailureCause() == FailureCause.START_REFUSED);
      assertThat(refused.getReason()).contains("unknown name bad");
      assertThat(pod.container().journal()).containsExactly("start", "ready", "stop");

      pod.container().stop();
      pod.container().mount(document(pod, 3, Map.of("bad", "1")));
      pod.container().start();
      assertThat(pod.awaitReady().getConfig().getRefused()).contains("unknown name bad");
    }
  }

  @Test
  void checkReportsWhatTheEngineRefusesAndCreatesNoData() throws Exception {
    try (var pod = new Pod()) {
      pod.container().mount(check(pod, 1, Map.of("bad", "1")));
      pod.container().start();
      pod.runtime().pushAndActivate(pod.plugin("1.0.0"));
      assertThat(checked(pod, 1).getConfig().getRefused())
          .contains("unknown name bad", "spec.parameters");

      pod.runtime().configure(check(pod, 2, Map.of()));

      InstanceReport passed = checked(pod, 2);
      assertThat(passed.getConfig().getRefused()).isEmpty();
      assertThat(passed.getEngineStarts()).isZero();
      assertThat(pod.container().data().resolve("db")).doesNotExist();
    }
  }

  private static InstanceReport checked(Pod pod, long revision) {
    return pod.runtime().report("checked", report -> report.getConfig().getRevision() == revision);
  }

  private static InstanceDocument check(Pod pod, long revision, Map<String, String> parameters) {
    return edit(
        document(pod, revision, parameters),
        "\"PROGRAM\"",
        "\"%s\":\"1.1\",\"PROGRAM\"".formatted(InstanceDocument.CHECKS_UPGRADE_FROM));
  }

  private static InstanceDocument document(Pod pod, long revision, Map<String, String> parameters) {
    return pod.container().document(revision, /* running= */ true, parameters);
  }

  private static InstanceDocument edit(InstanceDocument document, String text, String replacement) {
    return InstanceDocuments.read(InstanceDocuments.write(document).replace(text, replacement));
  }
}
