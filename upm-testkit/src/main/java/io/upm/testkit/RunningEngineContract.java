package io.upm.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.upm.spi.EnginePlugin;
import io.upm.spi.activity.EngineActivity;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.engine.Mode;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Peer;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.instance.StopRequest;
import io.upm.spi.metric.MetricSample;
import io.upm.testkit.engine.EngineBox;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * Tests a plugin against one unit of its real engine. The TCK sees only an engine that is down, so
 * it misses a probe that can't read the engine's reply.
 *
 * <p>The engine runs in an {@link EngineBox} of the image in the system property {@code
 * upm.engine.image}. Without that property, the test is skipped.
 */
public abstract class RunningEngineContract {
  private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
  private static final int MEMORY_MIB = 1024;

  private final PluginUnderTest subject;

  /**
   * @param subject usually the project's TCK class
   */
  protected RunningEngineContract(PluginUnderTest subject) {
    this.subject = subject;
  }

  /** Override this for your own checks. It is called after the first start, and after a restart. */
  protected void checkRunningEngine(EngineBox box, Instance instance) {}

  @Test
  protected final void startsAnswersStopsAndStartsAgain() throws IOException, InterruptedException {
    String image = image();
    EnginePlugin plugin = subject.plugin();
    EngineDescriptor engine = plugin.descriptor();
    int memoryMiB = (int) Math.max(MEMORY_MIB, engine.minimum().memoryBytes() >> 20);
    try (var box = new EngineBox(image, engine.engine(), memoryMiB, engine);
        EngineLifecycle lifecycle =
            plugin.lifecycle(
                new BoxAgent(box, Samples.agentContext().accounts(), Clock.systemUTC()))) {
      Instance instance = instance(engine, image, box, memoryMiB);
      writeConfiguration(plugin, instance);
      lifecycle.initialize(instance);
      for (int run = 0; run < 2; run++) {
        box.own();
        assertThat(lifecycle.isInitialized(instance)).as("the volume is initialized").isTrue();
        var server = new Server(box, box.root().resolve("run", "server-%d.pid".formatted(run)));
        server.start(lifecycle.start(instance));
        awaitReady(server, lifecycle, instance);
        checkReports(lifecycle, instance);
        checkRunningEngine(box, instance);
        server.stop(lifecycle.stop(instance, CALL_TIMEOUT));
        assertThat(lifecycle.probe(instance).ready()).as("a stopped engine is ready").isFalse();
      }
    }
    System.out.println("The plugin works with its running engine in " + image + ".");
  }

  private static String image() {
    String image = System.getProperty("upm.engine.image", "").strip();
    if (image.isEmpty()) {
      String notice =
          "The plugin was not tested against its running engine. To do that, add --test-image IMAGE, or set upm.engine.image in pom.xml.";
      // Maven doesn't show why a test is skipped.
      System.out.println(notice);
      abort(notice);
    }
    return image;
  }

  private Instance instance(EngineDescriptor engine, String image, EngineBox box, int memoryMiB) {
    EngineVersion version =
        EngineVersion.tryParse(image.substring(image.lastIndexOf(':') + 1))
            .filter(engine::serves)
            .orElseGet(() -> subject.versions().getFirst());
    Mode mode =
        engine.modes().stream()
            .min(Comparator.comparingInt(Mode::minimumUnits))
            .orElseGet(Samples::standalone);
    var limits = new Limits((long) memoryMiB << 20, Math.max(1000, engine.minimum().cpuMillis()));
    Instance sample =
        Samples.instance(
            engine, version, mode, limits, new Samples.Place(0, box.root(), subject.settings()));
    var ports = new HashMap<String, Integer>();
    engine.ports().forEach(port -> ports.put(port.name(), box.ports().get(ports.size())));
    return new Instance(
        new Instance.Identity("default", "demo", "demo-0", 0, "localhost"),
        version,
        mode.name(),
        limits,
        sample.layout(),
        sample.settings(),
        ports,
        List.of(new Peer("demo-0", 0, "localhost")));
  }

  private static void writeConfiguration(EnginePlugin plugin, Instance instance)
      throws IOException {
    for (Path volume : instance.layout().volumes().values()) {
      Files.createDirectories(volume);
    }
    var input = new ConfigInput(instance, Map.of());
    assertThat(plugin.config().check(input)).as("problems of the default configuration").isEmpty();
    for (ConfigFile file : plugin.config().render(input)) {
      Path path = instance.layout().config().resolve(file.path());
      Files.createDirectories(Objects.requireNonNull(path.getParent()));
      Files.writeString(path, file.content());
    }
  }

  private static void awaitReady(Server server, EngineLifecycle lifecycle, Instance instance)
      throws InterruptedException {
    Instant deadline = Instant.now().plus(START_TIMEOUT);
    for (Health health = lifecycle.probe(instance);
        !health.ready();
        health = lifecycle.probe(instance)) {
      if (server.hasExited() || Instant.now().isAfter(deadline)) {
        throw new AssertionError(
            "The engine did not become ready: %s. Its output was:%n%s"
                .formatted(health.reason(), server.box().log()));
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }

  private static void checkReports(EngineLifecycle lifecycle, Instance instance) {
    lifecycle
        .metrics()
        .ifPresent(metrics ->
            assertThat(metrics.collect(instance, CALL_TIMEOUT))
                .as("metrics")
                .isNotEmpty()
                .extracting(MetricSample::family)
                .isSubsetOf(metrics.families()));
    lifecycle
        .activity()
        .ifPresent(
            activity -> activity.tables(instance, EngineActivity.Literals.HIDDEN, CALL_TIMEOUT));
    lifecycle
        .live()
        .ifPresent(live ->
            assertThat(live.drift(instance, instance.layout().config()))
                .as("settings that differ from the rendered files")
                .isEmpty());
  }

  private record BoxAgent(ProcessRunner processes, Accounts accounts, Clock clock)
      implements AgentContext {}

  /** The engine's process. It is controlled from inside the container, which needs no root here. */
  private record Server(EngineBox box, Path pidFile) {
    void start(ProcessSpec spec) {
      var command =
          new ArrayList<>(
              List.of(
                  "sh",
                  "-c",
                  "echo $$ >\"$0\" && cd \"$1\" && shift && exec \"$@\"",
                  pidFile.toString(),
                  spec.directory().toString()));
      command.addAll(spec.command());
      box.start(new ProcessSpec(command, spec.environment(), spec.directory()));
    }

    /** Nothing reaps processes in the container, so an exited one stays as a zombie. */
    boolean hasExited() {
      return succeeds("! { read -r _ _ state _ <\"/proc/$pid/stat\" && [ \"$state\" != Z ]; }");
    }

    void stop(StopRequest request) throws InterruptedException {
      succeeds("kill -s %s \"$pid\"".formatted(request.signal()));
      Instant deadline = Instant.now().plus(request.patience());
      while (!hasExited()) {
        assertThat(Instant.now())
            .withFailMessage(
                "The engine still runs %d s after the signal %s.",
                request.patience().toSeconds(), request.signal())
            .isBefore(deadline);
        Thread.sleep(POLL_INTERVAL);
      }
    }

    private boolean succeeds(String script) {
      return box.exec(
                  "0:0",
                  List.of("sh", "-c", "read -r pid <\"$0\" && " + script, pidFile.toString()))
              .getExitCode()
          == 0;
    }
  }
}
