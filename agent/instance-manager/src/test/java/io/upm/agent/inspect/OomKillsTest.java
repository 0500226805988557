package io.upm.agent.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OomKillsTest {
  private static final String V2 = "memory.events";

  private final Path folder;
  private long nowMillis = 1000;

  OomKillsTest(@TempDir Path folder) throws IOException {
    this.folder = folder;
    Files.createDirectory(folder.resolve("memory"));
  }

  @ParameterizedTest
  @ValueSource(strings = {V2, "memory/memory.oom_control"})
  void reportsTheTimeOfEachNewKill(String file) throws IOException {
    writeCounter(file, 3);
    OomKills kills = startAgent();
    assertThat(kills.poll()).as("kills of unknown age").isZero();

    writeCounter(file, 4);
    assertThat(kills.poll()).isEqualTo(1000);
    nowMillis = 2000;
    assertThat(kills.poll()).isEqualTo(1000);
    writeCounter(file, 5);
    assertThat(kills.poll()).isEqualTo(2000);
  }

  @Test
  void nextAgentReportsTheKillOfThePreviousOneOnce() throws IOException {
    writeCounter(V2, 0);
    startAgent().poll();
    writeCounter(V2, 1);

    assertThat(startAgent().poll()).isEqualTo(1000);
    nowMillis = 2000;
    assertThat(startAgent().poll()).isEqualTo(1000);
  }

  @Test
  void reportsNothingWithoutACgroup() {
    assertThat(startAgent().poll()).isZero();
  }

  private OomKills startAgent() {
    return new OomKills(folder, folder.resolve("state"), () -> Instant.ofEpochMilli(nowMillis));
  }

  private void writeCounter(String file, int count) throws IOException {
    String before = file.equals(V2) ? "max 70\noom 9\n" : "oom_kill_disable 0\nunder_oom 0\n";
    Files.writeString(folder.resolve(file), before + "oom_kill " + count + "\n");
  }
}
