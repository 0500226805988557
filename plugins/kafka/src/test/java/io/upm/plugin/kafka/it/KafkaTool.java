package io.upm.plugin.kafka.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.ThrowingRunnable;

/** A running tool of {@code hack/client-tools/kafka}. */
record KafkaTool(Process process, Path log) implements AutoCloseable {
  /** Returns the program that runs the tools, or skips the test. */
  static Path program() {
    String clientTools = System.getenv().getOrDefault("UPM_CLIENT_TOOLS", "");
    assumeFalse(clientTools.isEmpty(), "UPM_CLIENT_TOOLS is not set");
    return Path.of(clientTools).resolveSibling("kafka/run");
  }

  static KafkaTool start(String name, String properties, Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve(name + ".properties"), properties);
    Path log = folder.resolve(name + ".log");
    var builder =
        new ProcessBuilder(program().toString(), name, file.toString())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("JDK_JAVA_OPTIONS", "-Djava.io.tmpdir=" + folder);
    return new KafkaTool(builder.start(), log);
  }

  /** Waits for an effect of the tool, which must have had all the privileges that it wanted. */
  void awaitEffect(ThrowingRunnable effect) throws IOException {
    try {
      SingleBroker.eventually(() -> {
        if (process.isAlive()) {
          effect.run();
        }
      });
    } catch (ConditionTimeoutException e) {
      throw new ConditionTimeoutException(e.getMessage() + "\n" + Files.readString(log), e);
    }
    String output = Files.readString(log);
    assertThat(process.isAlive()).as("it runs, after %s", output).isTrue();
    assertThat(output).doesNotContainIgnoringCase("authoriz").doesNotContain(SingleBroker.PASSWORD);
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
