package io.upm.plugin.zookeeper.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.host.capability.PluginCapabilities;
import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.zookeeper.ZookeeperEngine;
import io.upm.plugin.zookeeper.ZookeeperPlugin;
import io.upm.plugin.zookeeper.client.FourLetterWords;
import io.upm.plugin.zookeeper.client.ServingMember;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.engine.Limits;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.topology.Endpoint;
import io.upm.testkit.engine.BenchContext;
import io.upm.testkit.engine.EngineBox;
import io.upm.testkit.engine.LocalImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A server in a container. This class stands in for its agent. */
public final class ZookeeperUnit implements AutoCloseable {
  /** This password has characters that need escaping in a JAAS file or in SASL. */
  public static final String ADMIN_PASSWORD = "a\"b\\c ${java.home} //;ü\n";

  /** These JVM options halve the cost of a start. */
  private static final List<String> CHEAP =
      List.of(
          "-XX:TieredStopAtLevel=1",
          "-XX:+UseSerialGC",
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:-BytecodeVerificationRemote");

  private final Map<String, String> passwords =
      new HashMap<>(
          Map.of(
              "admin", ADMIN_PASSWORD, "replication", "member's $ecret", "client", "for-clients"));
  private final Map<String, String> parameters =
      new HashMap<>(Map.of("pre_alloc_size", "64", "snap_count", "200"));
  private final ZookeeperPlugin plugin = new ZookeeperPlugin();
  private final EngineBox box;
  private final Instance instance;
  private final BenchContext context;
  private final AgentContext agent;
  private final EngineLifecycle lifecycle;
  private boolean started;
  private boolean crashed;

  private record Agent(ProcessRunner processes, Accounts accounts, Clock clock)
      implements AgentContext {}

  /** A {@code volumeMiB} of 0 gives a volume without a size limit. */
  ZookeeperUnit(String image, int ordinal, int memoryMiB, int volumeMiB) {
    box = new EngineBox(image, "java", memoryMiB, volumeMiB);
    Path data = box.root().resolve("DATA_MOUNT");
    instance =
        new Instance(
            new Instance.Identity("shop", "zk", "zk-" + ordinal, ordinal, box.address()),
            LocalImages.version(image),
            ZookeeperEngine.ENSEMBLE,
            new Limits((long) memoryMiB << 20, 1000),
            new Layout(
                data,
                data.resolve("conf"),
                box.root().resolve("run"),
                Map.of("data", data, "certificate", certificate())),
            Map.of(),
            Map.of(ZookeeperEngine.CLIENT.name(), box.port()),
            List.of());
    context = new BenchContext(instance, passwords, box);
    agent = new Agent(box, context.accounts(), Clock.systemUTC());
    lifecycle = plugin.lifecycle(agent);
  }

  /**
   * Starts the server, unless it was already started or has to wait for something. The test fails
   * if the server has exited by itself.
   */
  public Health tend() {
    if (crashed) {
      return lifecycle.awaits(instance).orElseGet(() -> lifecycle.probe(instance));
    }
    if (started) {
      Health health = lifecycle.probe(instance);
      assertThat(health.alive() || box.isRunning()).as(this::log).isTrue();
      return health;
    }
    configure();
    lifecycle.initialize(instance);
    return lifecycle
        .awaits(instance)
        .orElseGet(() -> {
          ProcessSpec spec = lifecycle.start(instance);
          var command = new ArrayList<>(spec.command());
          command.addAll(1, CHEAP);
          box.start(new ProcessSpec(command, spec.environment(), spec.directory()));
          await().untilAsserted(() -> assertThat(box.isRunning()).as(this::log).isTrue());
          started = true;
          return lifecycle.probe(instance);
        });
  }

  void configure() {
    var input = new ConfigInput(instance, parameters);
    assertThat(plugin.config().check(input)).isEmpty();
    FileWork.run(
        "configure",
        () -> {
          for (ConfigFile file : plugin.config().render(input)) {
            Files.writeString(
                Files.createDirectories(instance.layout().config()).resolve(file.path()),
                file.content());
          }
        });
  }

  public void kill() {
    box.signal("KILL");
    await().until(() -> !box.isRunning());
    started = false;
    crashed = false;
  }

  /** Starts a server that can't load its data, and leaves it down until an action stops it. */
  void failToStart() {
    int before = box.log().length();
    box.start(lifecycle.start(instance));
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> box.log().substring(before).contains("Exiting JVM") && !box.isRunning());
    crashed = true;
  }

  public void loseVolume() {
    kill();
    FileWork.run("empty", () -> Directories.deleteAll(instance.layout().data(), ""));
  }

  /** Runs an action, with the server stopped if it needs that. */
  public <P extends Record> ActionResult run(String name, P parameters) {
    @SuppressWarnings("unchecked")
    var action =
        (AgentAction<P>)
            new PluginCapabilities(plugin, agent)
                .actions().stream()
                    .filter(one -> one.descriptor().name().equals(name))
                    .findFirst()
                    .orElseThrow();
    action.precheck(parameters, context);
    if (action.descriptor().engine() == ActionDescriptor.Engine.STOPPED) {
      kill();
      configure();
    }
    return action.run(parameters, context);
  }

  public FourLetterWords letters() {
    return new FourLetterWords(box.address(), box.port(), Duration.ofSeconds(20));
  }

  public Optional<ServingMember> serving() {
    try {
      return letters().read();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  public Endpoint endpoint() {
    return new Endpoint(instance.identity().unit(), box.address(), box.port());
  }

  public Path certificate() {
    return box.root().resolve("certificate");
  }

  public EngineBox box() {
    return box;
  }

  public Instance instance() {
    return instance;
  }

  public EngineLifecycle lifecycle() {
    return lifecycle;
  }

  public BenchContext context() {
    return context;
  }

  /** Returns the Secret's passwords. */
  public Map<String, String> passwords() {
    return passwords;
  }

  public Map<String, String> parameters() {
    return parameters;
  }

  /** Returns the end of the server's log. */
  public String log() {
    List<String> lines = box.log().lines().filter(line -> !line.startsWith("\t")).toList();
    return endpoint()
        + "\n"
        + String.join("\n", lines.subList(Math.max(0, lines.size() - 40), lines.size()));
  }

  @Override
  public void close() {
    box.close();
  }
}
