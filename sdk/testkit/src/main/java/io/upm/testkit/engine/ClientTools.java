package io.upm.testkit.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assumptions;

/**
 * Runs real client tools on this machine, through the program in {@code UPM_CLIENT_TOOLS}. Without
 * that variable the test is skipped.
 */
public final class ClientTools {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration INTERVAL = Duration.ofMillis(500);

  private ClientTools() {}

  /**
   * Returns the tool's output.
   *
   * @throws AssertionError with the output, if the tool fails or takes more than two minutes
   */
  public static String run(String... command) throws IOException, InterruptedException {
    return runBeside(() -> {}, command);
  }

  /** Like {@link #run}, and repeats another client's work twice a second meanwhile. */
  public static String runBeside(Runnable work, String... command)
      throws IOException, InterruptedException {
    return supervise(
        (tool, _) -> {
          long start = System.nanoTime();
          while (!tool.waitFor(INTERVAL) && System.nanoTime() - start < TIMEOUT.toNanos()) {
            work.run();
          }
        },
        command);
  }

  /**
   * Like {@link #run}, for a tool that prints the line {@code ready}, and ends after its standard
   * input has ended. The work runs once in between, and may take any time.
   */
  public static String runAround(Runnable work, String... command)
      throws IOException, InterruptedException {
    return supervise(
        (tool, log) -> {
          long start = System.nanoTime();
          while (!Files.readAllLines(log).contains("ready")) {
            if (tool.waitFor(INTERVAL) || System.nanoTime() - start > TIMEOUT.toNanos()) {
              throw new AssertionError(
                  "%s didn't become ready:%n%s".formatted(command[0], Files.readString(log)));
            }
          }
          work.run();
          tool.getOutputStream().close();
          tool.waitFor(TIMEOUT);
        },
        command);
  }

  /** Returns when the tool should have ended. */
  private interface Wait {
    void forTool(Process tool, Path log) throws IOException, InterruptedException;
  }

  private static String supervise(Wait wait, String... command)
      throws IOException, InterruptedException {
    String program = System.getenv().getOrDefault("UPM_CLIENT_TOOLS", "");
    Assumptions.assumeFalse(program.isEmpty(), "UPM_CLIENT_TOOLS is not set");
    var line = new ArrayList<>(List.of(command));
    line.addFirst(program);
    Path log = Files.createTempFile("client-tool", ".log");
    var builder = new ProcessBuilder(line).redirectErrorStream(true).redirectOutput(log.toFile());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process tool = builder.start();
    try {
      wait.forTool(tool, log);
      if (tool.isAlive() || tool.exitValue() != 0) {
        throw new AssertionError(
            "%s %s:%n%s"
                .formatted(
                    command[0], tool.isAlive() ? "timed out" : "failed", Files.readString(log)));
      }
      return Files.readString(log);
    } finally {
      tool.descendants().forEach(ProcessHandle::destroyForcibly);
      tool.destroyForcibly();
      Files.delete(log);
    }
  }
}
