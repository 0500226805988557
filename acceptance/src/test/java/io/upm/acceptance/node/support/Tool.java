package io.upm.acceptance.node.support;

import io.upm.acceptance.author.LocalPrograms;
import io.upm.cli.UpmCli;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs the CLI as users do: through the checkout's {@code upm} script, in its own process. */
public final class Tool {
  private static final Path SCRIPT = Path.of("..", "upm").toAbsolutePath().normalize();
  private static final long LIMIT_MINUTES = 10;

  private final String kubeconfig;
  private final String namespace;

  public Tool(String namespace) {
    this(System.getenv("UPM_KUBECONFIG"), namespace);
  }

  public Tool(String kubeconfig, String namespace) {
    this.kubeconfig = kubeconfig;
    this.namespace = namespace;
  }

  /** Returns the kubectl that {@code hack/cluster} built, or else the one on the PATH. */
  public static String kubectl() {
    return LocalPrograms.find("kubernetes", "kubectl");
  }

  /** The exit code and output of a command. */
  public record Result(int code, String out, String err) {
    public Result expect(int wanted) {
      if (code != wanted) {
        throw new AssertionError("exit code %d%n%s%n%s".formatted(code, out, err));
      }
      return this;
    }
  }

  public Result run(String... arguments) {
    var all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--namespace", namespace));
    return runAsIs(all);
  }

  /** Runs {@code upm status} in this JVM. Tests poll it, and starting a process takes seconds. */
  public Result status(String... arguments) {
    return runInProcess("status", arguments);
  }

  /** Runs a command in this JVM, which saves the CPU time of starting a process. */
  public Result runInProcess(String command, String... arguments) {
    var all = new ArrayList<>(List.of(command.split(" ")));
    all.addAll(List.of("--namespace", namespace, "--kubeconfig", kubeconfig));
    all.addAll(List.of(arguments));
    var out = new StringWriter();
    var err = new StringWriter();
    int code =
        UpmCli.commandLine()
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err))
            .execute(all.toArray(String[]::new));
    return new Result(code, out.toString(), err.toString());
  }

  /** Runs a command with this standard input. */
  public Result runWithInput(String input, List<String> arguments) {
    var all = new ArrayList<>(arguments);
    all.addAll(List.of("--namespace", namespace));
    return runAsIs(all, input);
  }

  /** Runs {@code upm connect} with this standard input. */
  public Result connect(String input, String... arguments) {
    var all = new ArrayList<>(List.of("connect", "--namespace", namespace));
    all.addAll(List.of(arguments));
    return runAsIs(all, input);
  }

  /** Starts a command in a terminal, whose screen is the output of the process. */
  Process startInTerminal(String arguments) throws IOException {
    var builder =
        new ProcessBuilder(
            "script", "-qefc", "%s %s -n %s".formatted(SCRIPT, arguments, namespace), "/dev/null");
    builder.environment().put("KUBECONFIG", kubeconfig);
    return builder.redirectErrorStream(true).start();
  }

  /** Runs a command that needs no namespace. */
  public Result runOffline(String... arguments) {
    return runAsIs(List.of(arguments));
  }

  private Result runAsIs(List<String> arguments) {
    return runAsIs(arguments, "");
  }

  /** Runs kubectl in the namespace. */
  public Result runKubectl(String... arguments) {
    return runProgram(
        Stream.concat(Stream.of(kubectl(), "--namespace", namespace), Stream.of(arguments))
            .toList(),
        "");
  }

  /** Submits manifests with kubectl, which prints the API server's warnings, and stores nothing. */
  public Result dryRun(String manifests) {
    return runProgram(
        List.of(kubectl(), "apply", "--dry-run=server", "--namespace", namespace, "-f", "-"),
        manifests);
  }

  private Result runAsIs(List<String> arguments, String input) {
    var command = new ArrayList<String>(List.of(SCRIPT.toString()));
    command.addAll(arguments);
    return runProgram(command, input);
  }

  private Result runProgram(List<String> command, String input) {
    try {
      Path out = Files.createTempFile("upm", ".out");
      Path err = Files.createTempFile("upm", ".err");
      var builder = new ProcessBuilder(command);
      builder.redirectOutput(out.toFile()).redirectError(err.toFile());
      builder.environment().put("KUBECONFIG", kubeconfig);
      Process process = builder.start();
      try (var stdin = process.getOutputStream()) {
        stdin.write(input.getBytes(StandardCharsets.UTF_8));
      }
      if (!process.waitFor(LIMIT_MINUTES, TimeUnit.MINUTES)) {
        process.destroyForcibly();
        throw new AssertionError(command + " doesn't end");
      }
      var result =
          new Result(
              process.exitValue(),
              Files.readString(out, StandardCharsets.UTF_8),
              Files.readString(err, StandardCharsets.UTF_8));
      Files.delete(out);
      Files.delete(err);
      return result;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError(e);
    }
  }
}
