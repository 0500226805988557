package io.upm.plugin.kafka.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.KafkaPlugin;
import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.LocalNode;
import io.upm.plugin.kafka.client.PartitionState;
import io.upm.plugin.kafka.restore.KafkaRestore;
import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.engine.Limits;
import io.upm.spi.engine.Port;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import io.upm.spi.instance.Peer;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoreLocation;
import io.upm.spi.topology.Endpoint;
import io.upm.testkit.engine.BenchContext;
import io.upm.testkit.engine.EngineBox;
import io.upm.testkit.engine.LocalImages;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** A server in a container. This class stands in for its agent. */
final class KafkaUnit implements AutoCloseable {
  /** This password has characters that need escaping in a JAAS line or in SCRAM. */
  static final String ADMIN_PASSWORD = "a\"b\\c ${java.home} ,=;ü";

  static final String NODE_PASSWORD = "node's $ecret\n";

  /** These JVM options halve the cost of a start. */
  private static final List<String> CHEAP =
      List.of(
          "-XX:TieredStopAtLevel=1",
          "-XX:+UseSerialGC",
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:-BytecodeVerificationRemote");

  final Map<String, String> passwords =
      new ConcurrentHashMap<>(Map.of("admin", ADMIN_PASSWORD, "replication", NODE_PASSWORD));

  /** These values allow for a machine that is busy with other tests. */
  final Map<String, String> parameters =
      new HashMap<>(
          Map.of(
              "offsets_topic_num_partitions",
              "2",
              "broker_session_timeout_ms",
              "6000",
              "controller_quorum_fetch_timeout_ms",
              "4000",
              "group_initial_rebalance_delay_ms",
              "0"));

  final Map<String, String> settings = new HashMap<>();
  final Map<String, Path> volumes = new HashMap<>();
  final EngineBox box;
  final EngineLifecycle lifecycle;

  private final KafkaPlugin plugin = new KafkaPlugin();
  private final Agent agent;
  private final String set;
  private final int ordinal;
  private final String mode;
  private final Supplier<List<Peer>> peers;

  /** The size that its configuration is rendered for, if that is below the number of its peers. */
  int desiredUnits = Integer.MAX_VALUE;

  /** The object store of its agent and its actions. */
  volatile ObjectStore bucket;

  private String image;
  private boolean started;

  private record Agent(
      ProcessRunner processes, Accounts accounts, Clock clock, Supplier<ObjectStore> bucket)
      implements AgentContext {
    @Override
    public ObjectStore store(StoreLocation location) {
      return bucket.get();
    }
  }

  KafkaUnit(String image, String name, String mode, Supplier<List<Peer>> peers) {
    this.box = new EngineBox(image, "java", 1024, 0);
    this.image = image;
    this.set = name.substring(0, name.lastIndexOf('-'));
    this.ordinal = Integer.parseInt(name.substring(set.length() + 1));
    this.mode = mode;
    this.peers = peers;
    volumes.put("data", box.root().resolve("DATA_MOUNT"));
    volumes.put("certificate", box.root().resolve("certificate"));
    agent =
        new Agent(
            box,
            user -> Optional.ofNullable(passwords.get(user)).map(Password::of),
            Clock.systemUTC(),
            () -> bucket);
    lifecycle = plugin.lifecycle(agent);
  }

  Instance instance() {
    return instance(peers.get());
  }

  private Instance instance(List<Peer> desired) {
    Path data = box.root().resolve("DATA_MOUNT");
    return new Instance(
        new Instance.Identity("shop", set, name(), ordinal, box.address()),
        LocalImages.version(image),
        mode,
        new Limits(768L << 20, 1000),
        new Layout(data, data.resolve("conf"), box.root().resolve("run"), volumes),
        settings,
        Map.of(),
        desired);
  }

  String name() {
    return set + "-" + ordinal;
  }

  Peer peer() {
    return new Peer(name(), ordinal, box.address());
  }

  Endpoint endpoint() {
    return new Endpoint(name(), box.address(), KafkaEngine.CLIENT.number());
  }

  String address(Port port) {
    return box.address() + ":" + port.number();
  }

  /**
   * Starts the server, unless it was already started or has to wait for something. The test fails
   * if the server has exited by itself.
   */
  Health tend() {
    Instance instance = instance();
    if (started) {
      Health health = lifecycle.probe(instance);
      assertThat(health.alive() || box.isRunning()).as(this::log).isTrue();
      return health;
    }
    configure(instance.layout().config());
    if (!lifecycle.isInitialized(instance)) {
      try {
        lifecycle.initialize(instance);
      } catch (PluginException e) {
        assertThat(mode).as(e.getMessage()).isEqualTo(KafkaEngine.BROKERS);
        return Health.down(String.valueOf(e.getMessage()));
      }
    }
    return lifecycle.awaits(instance).orElseGet(() -> start(instance));
  }

  private Health start(Instance instance) {
    ProcessSpec spec = lifecycle.start(instance);
    // This setting forces partitions to be read in several pages.
    FileWork.run(
        "append",
        () ->
            Files.writeString(
                Path.of(spec.command().getLast()),
                "\nmax.request.partition.size.limit=4\n",
                StandardOpenOption.APPEND));
    var command = new ArrayList<>(spec.command());
    command.remove("-XX:+UseG1GC");
    command.addAll(1, CHEAP);
    command.addAll(
        0, List.of("sh", "-c", "\"$@\" >>%s/log 2>&1 &".formatted(spec.directory()), "sh"));
    // Run as the test's user, because the server must read the test's files as soon as they exist.
    box.exec("0:0", command);
    await().untilAsserted(() -> assertThat(box.isRunning()).as(this::log).isTrue());
    started = true;
    return lifecycle.probe(instance);
  }

  boolean isListening(Port port) {
    try (Socket _ = new Socket(box.address(), port.number())) {
      return true;
    } catch (IOException refused) {
      return false;
    }
  }

  void awaitReady() {
    await()
        .atMost(Duration.ofMinutes(3))
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(200))
        .untilAsserted(() -> assertThat(tend()).as(this::log).matches(Health::ready));
  }

  KafkaConnection connect() {
    return new LocalNode(instance(), agent.accounts()).connect();
  }

  /** Waits until the broker has applied all changes so far, such as new users and ACLs. */
  void awaitMetadata() {
    try (KafkaConnection wire = connect()) {
      PartitionState.awaitMetadata(wire);
    }
  }

  /** Returns another lifecycle for the running server, whose time the test controls. */
  EngineLifecycle lifecycleWith(Clock clock) {
    return plugin.lifecycle(new Agent(box, agent.accounts(), clock, agent.bucket()));
  }

  Path configure(Path directory) {
    return configure(instance(peers.get().stream().limit(desiredUnits).toList()), directory);
  }

  /** As when {@code spec.units} is 1 and the other units haven't left yet. */
  void configureForOneUnit() {
    configure(instance(List.of(peer())), instance().layout().config());
  }

  private Path configure(Instance instance, Path directory) {
    var input = new ConfigInput(instance, parameters);
    assertThat(plugin.config().check(input)).isEmpty();
    FileWork.run(
        "configure",
        () -> {
          for (ConfigFile file : plugin.config().render(input)) {
            Files.writeString(
                Files.createDirectories(directory).resolve(file.path()), file.content());
          }
        });
    return directory;
  }

  void end(String signal) {
    box.signal(signal);
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(box.isRunning()).as(this::log).isFalse());
    started = false;
  }

  void loseVolume() {
    end("KILL");
    FileWork.run("empty", () -> Directories.deleteAll(instance().layout().data(), ""));
  }

  /** Makes this unit run the other unit's Kafka jars from its next start on. */
  void takeProgramOf(KafkaUnit other) {
    Path home = box.root().resolve("kafka-" + LocalImages.version(other.image));
    if (Files.notExists(home)) {
      Path copy = other.box.root().resolve("copy");
      assertThat(
              other
                  .box
                  .exec("0:0", List.of("cp", "-r", "/opt/kafka", copy.toString()))
                  .getExitCode())
          .isZero();
      FileWork.run("move", () -> Files.move(copy, home));
    }
    settings.put("KAFKA_HOME", home.toString());
    image = other.image;
  }

  /**
   * Runs an action, and stops the server first if the action needs that. In the action's Secret,
   * every key exists and is its own value.
   */
  <P extends Record> ActionResult run(AgentAction<P> action, P parameters) {
    if (action.descriptor().engine() == ActionDescriptor.Engine.STOPPED) {
      end("TERM");
    }
    return action.run(
        parameters,
        new BenchContext(instance(), passwords, box) {
          @Override
          public Optional<Password> secret(String key) {
            return Optional.of(Password.of(key));
          }
        });
  }

  AgentContext agent() {
    return agent;
  }

  /** Restores its empty volumes, as {@code spec.restoreFrom} does before the first start. */
  ActionResult restore(KafkaRestore.Parameters parameters, ActionContext context) {
    configure(instance().layout().config());
    return new KafkaRestore(agent.clock(), lifecycle::initialize).run(parameters, context);
  }

  /** Returns the end of the server's log. */
  String log() {
    List<String> lines =
        box.log()
            .lines()
            .filter(line -> !line.startsWith("\t") && !line.isBlank())
            .map(line -> line.substring(0, Math.min(300, line.length())))
            .toList();
    return endpoint()
        + "\n"
        + String.join("\n", lines.subList(Math.max(0, lines.size() - 30), lines.size()));
  }

  @Override
  public void close() {
    try (box) {
      lifecycle.close();
    }
  }
}
