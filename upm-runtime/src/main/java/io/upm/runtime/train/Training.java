package io.upm.runtime.train;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The training run for the AOT cache. It starts a runtime as a Pod does, gives it work, and shuts
 * it down gracefully once it is idle. Java then writes the cache that the command line requests.
 */
public final class Training {
  private static final Logger LOG = LoggerFactory.getLogger(Training.class);
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration IDLE_PERIOD = Duration.ofSeconds(4);

  /** The runtime's JVM and a child process write the cache after the runtime has shut down. */
  private static final Duration CACHE_WRITE_TIMEOUT = Duration.ofMinutes(5);

  private static final int SIGTERM_EXIT_CODE = 128 + 15;

  private final TrainingServer server;
  private final Path directory;

  private Training(TrainingServer server, Path directory) {
    this.server = server;
    this.directory = directory;
  }

  /**
   * Runs {@code MANIFEST… -- COMMAND…}.
   *
   * @throws IllegalStateException if the runtime exits prematurely
   */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    List<String> words = List.of(arguments);
    int end = words.indexOf("--");
    if (end < 0) {
      throw new IllegalArgumentException("usage: Training MANIFEST… -- COMMAND…");
    }
    Path directory = Files.createTempDirectory("training");
    try (var cluster = new TrainingCluster()) {
      cluster.writeKubeconfig(directory);
      for (String manifest : words.subList(0, end)) {
        cluster.applyManifest(Files.readString(Path.of(manifest)));
      }
      new Training(cluster.server(), directory).run(words.subList(end + 1, words.size()));
    }
    LOG.info("trained");
  }

  private void run(List<String> command) throws IOException, InterruptedException {
    var builder = new ProcessBuilder(command).inheritIO();
    builder
        .environment()
        .putAll(
            Map.of(
                "KUBERNETES_MASTER",
                server.address(),
                "KUBERNETES_CERTS_CA_FILE",
                directory.resolve("ca.crt").toString(),
                "KUBERNETES_DISABLE_HOSTNAME_VERIFICATION",
                "true",
                "KUBERNETES_AUTH_TRYKUBECONFIG",
                "false",
                "UPM_AGENT_IMAGE",
                "upm.local/upm-agent:training",
                "UPM_WORK_DIRECTORY",
                directory.resolve("work").toString(),
                "UPM_PLUGIN_CACHE",
                directory.resolve("cache").toString(),
                // The lease must not expire, however busy the build machine is.
                "UPM_LEASE_SECONDS",
                "120",
                "UPM_METRICS_PORT",
                "0",
                "UPM_WEBHOOK_PORT",
                "0"));
    Process runtime = builder.start();
    try {
      awaitIdle(runtime);
      runtime.destroy();
      if (!runtime.waitFor(CACHE_WRITE_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
          || runtime.exitValue() != SIGTERM_EXIT_CODE) {
        throw new IllegalStateException("the runtime did not shut down gracefully");
      }
    } finally {
      runtime.destroyForcibly();
    }
  }

  private void awaitIdle(Process runtime) throws InterruptedException {
    long end = System.nanoTime() + TIMEOUT.toNanos();
    long seen = -1;
    while (System.nanoTime() < end) {
      long work = server.objects().hasLeader() ? server.objects().nonLeaseChanges() : -1;
      if (work >= 0 && work == seen) {
        return;
      }
      seen = work;
      if (runtime.waitFor(IDLE_PERIOD.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new IllegalStateException("the runtime exited with code " + runtime.exitValue());
      }
    }
  }
}
