package io.upm.cli.train;

import com.sun.management.OperatingSystemMXBean;
import io.upm.cli.UpmCli;
import io.upm.cli.support.ErrorLogProvider;
import io.upm.runtime.train.TrainingCluster;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine;

/**
 * Creates the AOT cache for the launcher. It runs {@link TrainingCommands} against a fake API
 * server and without the user's environment, so it reaches no cluster and the cache has no
 * credential.
 */
public final class CacheTraining {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  /** In a smaller container, the kernel might kill the user's command for lack of memory. */
  private static final long MIN_MEMORY_BYTES = 1L << 30;

  private final Path work;
  private final Path parser;
  private final List<String> flags;

  private CacheTraining(Path directory, List<String> flags) throws IOException {
    this.work = Files.createDirectory(directory.resolve("work"));
    this.parser = directory.resolve("picocli.jar");
    this.flags = flags;
  }

  /**
   * Runs {@code DIRECTORY JVM-FLAG…}. It writes {@code picocli.jar}, with which the class path must
   * start, then {@code help.txt}, and finally {@code tool.aot}. The caller deletes the subdirectory
   * {@code work}.
   */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    if (ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize()
        < MIN_MEMORY_BYTES) {
      throw new IllegalStateException("The training run needs 1 GiB of memory.");
    }
    ErrorLogProvider.install();
    Path directory = Path.of(arguments[0]);
    Path cache =
        new CacheTraining(directory, List.of(arguments).subList(1, arguments.length)).createCache();
    Files.writeString(
        directory.resolve("help.txt"),
        UpmCli.commandLine().getUsageMessage(CommandLine.Help.Ansi.OFF));
    Files.move(cache, directory.resolve("tool.aot"), StandardCopyOption.ATOMIC_MOVE);
  }

  private Path createCache() throws IOException, InterruptedException {
    BytecodeUpgrade.copyLibrary(CommandLine.class, parser);
    try (TrainingCluster cluster = startCluster()) {
      run(
          Map.of("KUBECONFIG", cluster.writeKubeconfig(work).toString()),
          "-XX:AOTMode=record",
          "-XX:AOTConfiguration=recording",
          TrainingCommands.class.getName());
    }
    run(Map.of(), "-XX:AOTMode=create", "-XX:AOTConfiguration=recording", "-XX:AOTCache=cache");
    // Some flags in the user's JAVA_TOOL_OPTIONS keep Java from starting with a cache.
    run(System.getenv(), "-XX:AOTCache=cache", UpmCli.class.getName(), "--version");

    // Java doesn't verify the contents, so a power failure must not leave a partial file.
    Path cache = work.resolve("cache");
    for (Path written : List.of(parser, cache)) {
      try (var file = FileChannel.open(written)) {
        file.force(/* metaData= */ true);
      }
    }
    return cache;
  }

  /** Starts an API server that has the set {@code orders}. */
  public static TrainingCluster startCluster() throws IOException {
    try (InputStream objects =
        Objects.requireNonNull(CacheTraining.class.getResourceAsStream("objects.yaml"))) {
      var cluster = new TrainingCluster();
      cluster.applyManifest(new String(objects.readAllBytes(), StandardCharsets.UTF_8));
      return cluster;
    }
  }

  private void run(Map<String, String> variables, String... arguments)
      throws IOException, InterruptedException {
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(flags);
    command.addAll(
        List.of("-cp", parser + File.pathSeparator + System.getProperty("java.class.path")));
    command.addAll(List.of(arguments));
    var builder = new ProcessBuilder(command).directory(work.toFile()).inheritIO();
    // The locale decides how Java reads file names.
    builder.environment().keySet().removeIf(name -> !name.matches("LANG|LC_.*|LD_LIBRARY_PATH"));
    builder.environment().putAll(variables);
    Process process = builder.start();
    try {
      if (!process.waitFor(TIMEOUT) || process.exitValue() != 0) {
        throw new IOException("Java failed or timed out with the arguments " + List.of(arguments));
      }
    } finally {
      process.destroyForcibly();
    }
  }
}
