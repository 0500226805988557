package io.upm.agent.container;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The AOT cache that the agent's image also has. It cuts the CPU time of a start from 2.9 s to 1.7
 * s. It is created once and shared by all test processes.
 */
final class AgentCache {
  private static final int LOG_LINES = 20;

  private final Path directory;

  AgentCache(Path directory) {
    this.directory = directory;
  }

  /**
   * Returns the cache for a command, and creates it with a training run if it is missing.
   *
   * @param java the executable and its flags
   * @param classPath the jars, separated by colons
   * @throws IllegalStateException if the training run fails
   */
  Path of(List<String> java, String classPath) {
    try (var channel =
            FileChannel.open(
                directory.resolve("agent.lock"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE);
        var lock = channel.lock()) {
      Path cache = directory.resolve("agent-" + fingerprint(java, classPath) + ".aot");
      if (lock.isValid() && !Files.exists(cache)) {
        deleteOldCaches();
        train(java, classPath, cache);
      }
      return cache;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** Hashes what the JVM validates when it opens a cache. It ignores a cache that doesn't match. */
  private static UUID fingerprint(List<String> java, String classPath) throws IOException {
    var text = new StringBuilder(String.join("\n", java)).append(Runtime.version());
    for (String jar : classPath.split(":", -1)) {
      Path file = Path.of(jar);
      text.append('\n').append(jar).append(' ').append(Files.size(file));
      text.append(' ').append(Files.getLastModifiedTime(file));
    }
    return UUID.nameUUIDFromBytes(text.toString().getBytes(StandardCharsets.UTF_8));
  }

  private void deleteOldCaches() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      for (Path old : files.filter(file -> file.toString().endsWith(".aot")).toList()) {
        Files.delete(old);
      }
    }
  }

  private void train(List<String> java, String classPath, Path cache)
      throws IOException, InterruptedException {
    Path log = directory.resolve("agent-training.log");
    var command = new ArrayList<>(java);
    command.addAll(
        List.of(
            "-XX:AOTCacheOutput=" + cache, "-cp", classPath, AgentPrograms.AGENT_MAIN, "--train"));
    int code =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start()
            .waitFor();
    if (code != 0 || !Files.exists(cache)) {
      Files.deleteIfExists(cache);
      throw new IllegalStateException(
          "The agent's training run created no AOT cache (exit code %d). %s ends with:%n%s"
              .formatted(code, log, lastLines(log)));
    }
  }

  private static String lastLines(Path log) throws IOException {
    // Files.readAllLines would throw on output that is not valid UTF-8.
    byte[] output = Files.readAllBytes(log);
    List<String> lines = new String(output, StandardCharsets.UTF_8).lines().toList();
    return String.join("\n", lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size()));
  }
}
