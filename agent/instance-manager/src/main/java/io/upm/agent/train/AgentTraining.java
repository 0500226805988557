package io.upm.agent.train;

import io.upm.agent.Agent;
import io.upm.agent.Settings;
import io.upm.agent.engine.DetachedEngine;
import io.upm.agent.log.LogFormat;
import io.upm.agent.log.LogValues;
import io.upm.agent.process.LimitedProcessRunner;
import io.upm.agent.state.FileTrees;
import io.upm.spi.instance.ProcessSpec;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The AOT training run. It exercises everything that the agent can do without an engine, on the
 * loopback interface and in a temporary directory, and then exits.
 */
public final class AgentTraining {
  private static final Logger LOG = LoggerFactory.getLogger(AgentTraining.class);
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final Path directory;
  private final LimitedProcessRunner processes = new LimitedProcessRunner();

  private AgentTraining(Path directory) {
    this.directory = directory;
  }

  /**
   * Runs the training.
   *
   * @param plugin a plugin archive to load too
   * @param version version of the agent
   */
  public static void run(Optional<Path> plugin, String version) throws Exception {
    Path directory = Files.createTempDirectory("training");
    try {
      new AgentTraining(directory).train(plugin, version);
      LOG.info("trained");
    } finally {
      FileTrees.delete(directory);
    }
  }

  private void train(Optional<Path> plugin, String version) throws Exception {
    Optional<String> zip = plugin.map(path -> path.toAbsolutePath().toString());
    run(TrainingSetup.class, List.of(directory.toString()), zip);
    Path launcher = Path.of(System.getProperty("java.home"), "bin", "launcher");
    var files =
        new Settings.Files(
            directory.resolve(TrainingSetup.MOUNTED),
            directory.resolve(TrainingSetup.CERTIFICATES),
            directory.resolve("run"),
            Optional.empty(),
            launcher,
            launcher.resolveSibling("mover"));
    var settings =
        new Settings(
            files,
            0,
            0,
            Duration.ofSeconds(5),
            Duration.ofMinutes(15),
            LogFormat.JSON,
            LogValues.HIDE,
            Optional.empty(),
            false);
    try (Agent agent = Agent.start(settings, new Agent.Identity(version, () -> {}))) {
      run(
          TrainingClient.class,
          List.of(Integer.toString(agent.grpcPort()), directory.toString()),
          zip);
      agent.warmUpPlugin();
      for (String path : List.of("/livez", "/readyz", "/metrics")) {
        get(agent.httpPort(), path);
      }
      startDummyEngine(launcher, files.run());
      agent.terminate();
      agent.awaitFinished();
    }
  }

  /**
   * Runs a class in another JVM. That JVM is too short-lived to benefit from the optimizing
   * compiler.
   */
  private void run(Class<?> main, List<String> arguments, Optional<String> zip) {
    var command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName()));
    command.addAll(arguments);
    zip.ifPresent(command::add);
    var result = processes.run(new ProcessSpec(command, Map.of(), directory), new byte[0], TIMEOUT);
    if (!result.succeeded()) {
      throw new IllegalStateException(main.getSimpleName() + ": " + result.output());
    }
  }

  /** Exercises the start of an engine if there is a launcher. Any program will do. */
  private void startDummyEngine(Path launcher, Path run) throws IOException {
    if (!Files.isExecutable(launcher)) {
      LOG.info("trained without the launcher");
      return;
    }
    Files.createDirectories(run.resolve("exits"));
    var engine =
        new DetachedEngine(
            launcher, run, "engine", ProcessBuilder.Redirect.INHERIT, Clock.systemUTC());
    var started =
        engine.start(
            new ProcessSpec(
                List.of(Path.of(System.getProperty("java.home"), "bin", "keytool").toString()),
                Map.of("UPM_RUN_DIR", run.toString()),
                directory),
            "");
    LOG.info("detached as process {}: {}", started.pid(), engine.exists(started));
    engine.kill();
    LOG.info("the process {}", engine.consumeExitDescription(started));
  }

  private static void get(int port, String path) throws IOException {
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), port);
        OutputStream out = socket.getOutputStream()) {
      out.write(
          "GET %s HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"
              .formatted(path)
              .getBytes(StandardCharsets.US_ASCII));
      out.flush();
      LOG.info("{}: {} bytes", path, socket.getInputStream().readAllBytes().length);
    }
  }
}
