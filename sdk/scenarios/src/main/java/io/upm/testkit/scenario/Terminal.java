package io.upm.testkit.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs {@code upm} and {@code kubectl} in a shell whose current context is that of the scenarios.
 */
final class Terminal implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(8);

  /** A command lasts until its clause ends. Punctuation between single quotes doesn't end it. */
  private static final Pattern COMMAND =
      Pattern.compile("\\b(?:kubectl|upm) (?:'[^'\\n]*'|[^;.,:'\\n]|[.,:](?=\\S))+");

  private final Path contextFile;
  private final Map<String, String> environment;

  Terminal(Path kubeconfig, String context, List<Path> toolDirectories) {
    try {
      // Advice has no --context. The first file of KUBECONFIG sets it, without a copy of the
      // credentials.
      contextFile = Files.createTempFile("upm-context", ".json");
      new ObjectMapper()
          .writeValue(
              contextFile.toFile(),
              Map.of("apiVersion", "v1", "kind", "Config", "current-context", context));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    String tools =
        toolDirectories.stream()
            .map(folder -> folder + File.pathSeparator)
            .collect(Collectors.joining());
    environment =
        Map.of(
            "KUBECONFIG",
            contextFile + File.pathSeparator + kubeconfig,
            "PATH",
            tools + System.getenv("PATH"));
  }

  /** Returns the commands that a status text advises. */
  static List<String> commandsIn(String status) {
    return COMMAND
        .matcher(status)
        .results()
        .map(found -> found.group().strip())
        .distinct()
        .toList();
  }

  /** Runs a line exactly as a user would paste it. */
  CommandResult paste(String line) {
    return run(List.of("sh", "-c", line));
  }

  CommandResult run(List<String> arguments) {
    // Java would search its own PATH for the program.
    var builder = new ProcessBuilder(Stream.concat(Stream.of("env"), arguments.stream()).toList());
    builder.environment().putAll(environment);
    // Over WebSockets, "kubectl exec" can discard an early message, and log that into the output.
    builder.environment().putIfAbsent("KUBECTL_REMOTE_COMMAND_WEBSOCKETS", "false");
    try {
      Path output = Files.createTempFile("upm-scenario", ".log");
      Process process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
      try {
        assertThat(process.waitFor(TIMEOUT)).as("%s ends within %s", arguments, TIMEOUT).isTrue();
        return new CommandResult(
            process.exitValue(), new String(Files.readAllBytes(output), UTF_8));
      } finally {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        Files.delete(output);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() throws IOException {
    Files.delete(contextFile);
  }
}
