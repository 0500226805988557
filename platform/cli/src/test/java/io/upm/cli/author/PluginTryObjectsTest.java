package io.upm.cli.author;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.upm.operations.StatusView;
import io.upm.operations.StatusView.Concern;
import io.upm.operations.Views;
import io.upm.operations.status.CrashLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the objects that {@code upm plugin try} derives from a project's example, and when it gives
 * up.
 */
class PluginTryObjectsTest {
  private static final String SET =
      """
      apiVersion: upm.syntropycloud.io/v1alpha2
      kind: UnitSet
      metadata: {name: first}
      spec: {type: toy, version: "1", units: 1}
      """;

  @TempDir private Path project;

  @Test
  void theExampleIsTheUsualOneOrTheOnlyOne() throws IOException {
    Path folder = Files.createDirectories(project.resolve("examples"));
    Files.writeString(folder.resolve("other.yaml"), SET);
    assertThat(read(null).file()).endsWith(Path.of("other.yaml"));
    assertThat(read(null).usesEngine("toy")).isTrue();
    assertThat(read(null).sets().getFirst().getMetadata().getNamespace()).isEqualTo("space");

    Files.writeString(folder.resolve("second.yaml"), SET);
    assertThatThrownBy(() -> read(null)).hasMessageContainingAll("--example FILE", "second.yaml");

    Files.writeString(folder.resolve("unitset.yaml"), SET);
    assertThat(read(null).file()).endsWith(Path.of("unitset.yaml"));
  }

  @Test
  void withoutAnExampleItSaysWhatToWrite() throws IOException {
    assertThatThrownBy(() -> read(null))
        .hasMessageContainingAll("no example manifest was found", "examples/unitset.yaml");
    Path map = project.resolve("map.yaml");
    Files.writeString(map, "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n");
    assertThatThrownBy(() -> read(map)).hasMessageContaining("contains no UnitSet");
  }

  @Test
  void anImageThatNobodyHasIsNotWaitedFor() {
    StatusView view =
        with("AgentConnected=False", "PodNotRunning", "ImagePullBackOff: Back-off (image toy:1)");

    assertThat(PluginTryWait.isServing(view)).isFalse();
    assertThat(PluginTryWait.fatalProblem(view).orElseThrow())
        .contains("image toy:1", "images/build --packages", "--image VERSION=IMAGE");
  }

  @Test
  void whatWaitsForARestartServes() {
    StatusView view = with("ConfigApplied=False", "RestartNeeded", "port changed");

    assertThat(PluginTryWait.isServing(view)).isTrue();
    assertThat(PluginTryWait.fatalProblem(view)).isEmpty();
  }

  @Test
  void showsTheEnginesLastLogLines() {
    String log =
        """
        FATAL: could not access file "nothere"

        2026-03-01T12:00:00.000Z WARN agent EngineReconciler - the engine exited with code 1
        """;

    assertThat(CrashLog.excerpt(log)).contains("FATAL: could not access file \"nothere\"");
    assertThat(CrashLog.excerpt("")).isEmpty();
  }

  @Test
  void theFatalLineIsQuotedInsteadOfTheShutdownAfterIt() {
    String log =
        """
        12:00:00 [7] FATAL:  could not access file "nothere"
        12:00:00 [7] LOG:  database system is shut down
        12:00:02 [9] FATAL:  could not access file "nothere"
        12:00:02 [9] LOG:  database system is shut down
        """;

    assertThat(CrashLog.excerpt(log)).contains("FATAL:  could not access file \"nothere\"");
    assertThat(CrashLog.excerpt(log + "serving\n".repeat(8))).contains("serving");
  }

  @Test
  void theExceptionIsQuotedInsteadOfItsStackFrames() {
    String log =
        "java.io.IOException: state is damaged\n"
            + "\tat org.example.Server.run(Server.java:1)\n".repeat(30)
            + "\t... 4 more\nshutting down\n";

    assertThat(CrashLog.excerpt(log)).contains("IOException: state is damaged");
  }

  private PluginExample read(@Nullable Path given) throws IOException {
    try (KubernetesClient client = new KubernetesClientBuilder().build()) {
      return PluginExample.read(client, "space", project, given);
    }
  }

  private static StatusView with(String condition, String reason, String message) {
    return Views.healthy()
        .withConcerns(
            List.of(new Concern("Unit orders-0", condition, reason, message, null, null, "")));
  }
}
