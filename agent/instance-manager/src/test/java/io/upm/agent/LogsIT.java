package io.upm.agent;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.agent.container.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that the engine's log files reach the container log, whatever happens to the agent. */
class LogsIT {
  /** The agent refreshes the list of log files only every ten seconds. */
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @Test
  void everyLineStandsThereOnceAlsoWhenTheAgentDies() throws Exception {
    try (var pod = Pod.ready()) {
      Path log = pod.container().data().resolve("slow.log");
      append(log, entry("one"));
      await().atMost(PATIENCE).untilAsserted(() -> assertThat(messages(pod)).hasSize(1));

      Pod.kill(pod.container().agent());
      append(log, entry("two"));
      Files.move(log, log.resolveSibling("slow.log.1"));
      append(log, entry("three"));

      await().atMost(PATIENCE).untilAsserted(() -> assertThat(messages(pod)).hasSize(3));
      assertThat(messages(pod))
          .satisfiesExactly(
              one -> assertThat(one).endsWith("SELECT one, <redacted>\"}"),
              two -> assertThat(two).endsWith("SELECT two, <redacted>\"}"),
              three -> assertThat(three).endsWith("SELECT three, <redacted>\"}"))
          .allSatisfy(line -> assertThat(line).contains("\"unit\":\"demo-0\",\"source\":\"slow\""));
    }
  }

  @Test
  void theEnginesOutputIsMaskedAndSurvivesTheAgent() throws Exception {
    try (var pod = Pod.ready()) {
      long engine = pod.awaitReady().getEnginePid();
      Path output = Path.of("/proc/%d/fd/1".formatted(engine));
      String error = "2026-11-22 20:15:04.120 UTC [5] ERROR:  invalid input syntax for type %s: ";
      append(output, error.formatted("date") + "\"private\"\n");
      await().until(() -> pod.container().output().contains("date: <redacted>"));

      Pod.kill(pod.container().agent());
      append(output, error.formatted("integer") + "\"private\"\n");

      await().until(() -> pod.container().output().contains("integer: <redacted>"));
      assertThat(pod.awaitReady().getEnginePid()).isEqualTo(engine);
      assertThat(pod.container().stop()).isZero();
      assertThat(pod.container().output()).contains("testengine stops").doesNotContain("private");
    }
  }

  @Test
  void anEngineThatAnOlderAgentStartedIsReportedUntilItsNextStart() throws Exception {
    try (var pod = Pod.ready()) {
      long engine = pod.awaitReady().getEnginePid();
      Pod.kill(pod.container().agent());
      assertThat(pod.awaitReady().getContainer().getOutputAsConfigured()).isTrue();

      // An agent of 0.4.0 doesn't write this file.
      Files.delete(pod.container().run().resolve("engine.redirected"));
      await().until(() -> !pod.awaitReady().getContainer().getOutputAsConfigured());
      assertThat(pod.awaitReady().getEnginePid()).isEqualTo(engine);

      Pod.kill(ProcessHandle.of(engine).orElseThrow());
      await().atMost(PATIENCE).until(() -> pod.awaitReady().getEnginePid() != engine);
      await().until(() -> pod.awaitReady().getContainer().getOutputAsConfigured());
    }
  }

  private static String entry(String column) {
    return "2026-11-22T20:15:04.120Z\t   12 Query\tSELECT %s, 'private'\n".formatted(column);
  }

  private static void append(Path log, String text) throws IOException {
    Files.writeString(log, text, CREATE, APPEND);
  }

  private static List<String> messages(Pod pod) {
    return pod.container().output().lines().filter(line -> line.startsWith("{\"time\"")).toList();
  }
}
