package io.upm.hub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Runs the built command line tool as a process, with a home folder of its own and no terminal. */
record CliUser(Path home, Map<String, String> variables) {
  private static final String CLASS_PATH =
      System.getProperty(
          "upm.cli.classpath",
          "../../platform/cli/target/upm-cli.jar"
              + File.pathSeparator
              + "../../platform/cli/target/lib/*");

  /** What a command has printed. */
  record Result(int exitCode, String out, String err) {
    /** Returns standard output of a command that must have succeeded. */
    String ok() {
      assertThat(exitCode).as(err).isZero();
      return out;
    }

    JsonNode json() {
      return ContractCheck.parse(ok());
    }

    /** Returns the last message of a command that must have failed. */
    String failure(int expectedCode) {
      assertThat(exitCode).as(out + err).isEqualTo(expectedCode);
      assertThat(err.lines().filter(line -> line.startsWith("upm: "))).as(err).hasSize(1);
      return err.lines().toList().getLast();
    }
  }

  CliUser(Path home) {
    this(home, Map.of());
  }

  static void assumeBuilt() {
    assumeTrue(
        Files.exists(Path.of(CLASS_PATH.split(File.pathSeparator, 2)[0])),
        "the command line tool is not built");
  }

  /**
   * Runs a command.
   *
   * @param words arguments without blanks, separated by blanks
   * @param more further arguments
   */
  Result run(String words, Object... more) {
    return pipe("", words, more);
  }

  /** Runs a command with this standard input. */
  Result pipe(String input, String words, Object... more) {
    var command =
        new ArrayList<>(
            List.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                CLASS_PATH,
                "io.upm.cli.UpmCli"));
    command.addAll(List.of(words.split(" ", -1)));
    Stream.of(more).map(Object::toString).forEach(command::add);
    var builder = new ProcessBuilder(command);
    builder.environment().clear();
    builder.environment().putAll(Map.of("HOME", home.toString(), "LC_ALL", "C.UTF-8"));
    builder.environment().putAll(variables);
    try {
      Files.createDirectories(home);
      Path out = home.resolve("out");
      Path err = home.resolve("err");
      Process process =
          builder
              .redirectInput(Files.writeString(home.resolve("in"), input).toFile())
              .redirectOutput(out.toFile())
              .redirectError(err.toFile())
              .start();
      try {
        assertThat(process.waitFor(Duration.ofMinutes(2))).as("%s has ended", words).isTrue();
      } finally {
        process.destroyForcibly();
      }
      return new Result(process.exitValue(), Files.readString(out), Files.readString(err));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
