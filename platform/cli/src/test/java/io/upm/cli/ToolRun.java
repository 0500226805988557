package io.upm.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The exit code and output of a command line tool. */
public record ToolRun(int code, String out, String err) {
  /** Runs this tool in the test's process. */
  public static ToolRun of(String... arguments) {
    var out = new StringWriter();
    var err = new StringWriter();
    int code =
        UpmCli.commandLine()
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err))
            .execute(arguments);
    return new ToolRun(code, out.toString(), err.toString());
  }

  /** Runs a process with this standard input. Its streams are files in the folder. */
  public static ToolRun of(ProcessBuilder command, String input, Path folder)
      throws IOException, InterruptedException {
    Path out = folder.resolve("stdout");
    Path err = folder.resolve("stderr");
    Process process =
        command
            .redirectInput(Files.writeString(folder.resolve("stdin"), input).toFile())
            .redirectOutput(out.toFile())
            .redirectError(err.toFile())
            .start();
    try {
      assertThat(process.waitFor(Duration.ofMinutes(2))).as("the command has ended").isTrue();
      return new ToolRun(process.exitValue(), Files.readString(out), Files.readString(err));
    } finally {
      process.destroyForcibly();
    }
  }

  /** Returns the command that starts the tool of this class path. */
  public static List<String> command(String classPath, String... arguments) {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    return Stream.concat(
            Stream.of(
                java,
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classPath,
                UpmCli.class.getName()),
            Stream.of(arguments))
        .toList();
  }

  public ToolRun expect(int expected) {
    assertThat(code).as("the exit code after: %s%s", out, err).isEqualTo(expected);
    return this;
  }
}
