package io.upm.plugin.redis.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.RedisImages;
import io.upm.plugin.redis.RedisInstances;
import io.upm.plugin.redis.RedisPlugin;
import io.upm.plugin.redis.SentinelPlugin;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.plugin.redis.client.TlsAccess;
import io.upm.plugin.redis.sentinel.SentinelEngine;
import io.upm.spi.EnginePlugin;
import io.upm.spi.Password;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.config.Impact;
import io.upm.spi.config.ParameterChange;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.LiveParameters;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.topology.Attendant;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Node;
import io.upm.testkit.engine.EngineBox;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One instance, run as an agent runs it. The plugin's lifecycle runs in this JVM, and its processes
 * run in a container.
 */
final class RedisUnit implements AutoCloseable {
  static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final Duration ANSWER = Duration.ofSeconds(20);

  /**
   * RequiredTlsIT, which runs in parallel, forwards the usual TLS port on the loopback address. The
   * plugin tries that port while its own server is down, and would reach that test's server.
   */
  static final int TLS_PORT = 6390;

  private final EngineBox box;
  private final Instance instance;
  private final EngineLifecycle lifecycle;
  private final Map<String, String> passwords =
      new HashMap<>(Map.of("admin", "it's \"ü漢\" \\n #;-- $(x) %s", "default", "app"));

  private final EnginePlugin plugin;
  private boolean agent = true;
  private boolean hangs;

  private RedisUnit(EngineBox box, Instance instance, EnginePlugin plugin) {
    this.plugin = plugin;
    this.box = box;
    this.instance = instance;
    this.lifecycle = plugin.lifecycle(new Context());
  }

  /** Creates the container, without starting a server. */
  static RedisUnit make(String image, String mode, int ordinal) {
    return make(
        image,
        RedisInstances.anInstance().mode(mode).ordinal(ordinal).tlsPort(TLS_PORT),
        new RedisPlugin());
  }

  /** Starts a standalone Sentinel for the RedisReplication {@code db}. It monitors nothing yet. */
  static RedisUnit sentinel(String image, int ordinal) {
    RedisUnit unit =
        make(
            image,
            RedisInstances.anInstance()
                .sentinel()
                .ordinal(ordinal)
                .settings(Map.of(SentinelEngine.REPLICATION, "db", "REDIS_MASTER_NAME", "db")),
            new SentinelPlugin());
    unit.configure(Map.of());
    unit.startEmpty();
    return unit;
  }

  /** Starts the Sentinel without its state, as in a new Pod with an emptyDir volume. */
  void startEmpty() {
    try {
      Directories.delete(RedisDataLayout.of(instance).sentinel());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    lifecycle.initialize(instance);
    startAsItIs();
  }

  /** Starts the process, and waits until it answers, whether or not it is ready. */
  void startAsItIs() {
    box.start(lifecycle.start(instance));
    await().atMost(PATIENCE).until(() -> probe().alive());
  }

  /** Returns this standalone Sentinel as the runtime presents it to the RedisReplication. */
  Node attendant(Map<String, String> parameters) {
    return new Node(
        new Endpoint(endpoint().name(), box.address(), RedisEngine.sentinelPort(instance)),
        true,
        Optional.of(probe()),
        Optional.of(new Attendant("db", SentinelEngine.NAME, instance.settings(), parameters)));
  }

  static RedisUnit make(String image, RedisInstances wanted, EnginePlugin plugin) {
    var box = new EngineBox(image, RedisImages.edition(image).id() + "-server", 512, 0);
    Instance instance =
        wanted
            .version(RedisImages.version(image).toString())
            .memoryMiB(512)
            .root(box.root())
            .at(box.address(), box.port())
            .build();
    return new RedisUnit(box, instance, plugin);
  }

  /** Configures, initializes and starts a unit. */
  static RedisUnit running(String image, String mode, int ordinal) {
    RedisUnit unit = make(image, mode, ordinal);
    unit.configure(Map.of());
    unit.lifecycle.initialize(unit.instance);
    unit.start();
    return unit;
  }

  Instance instance() {
    return instance;
  }

  /**
   * Returns this instance with {@code other} as a peer, as its agent sees it before a start. It
   * uses the peer's ports, because the units of a real set share one port.
   */
  Instance beside(RedisUnit other) {
    return new Instance(
        instance.identity(),
        instance.version(),
        instance.mode(),
        instance.limits(),
        instance.layout(),
        instance.settings(),
        other.instance.ports(),
        List.of(instance.peers().getFirst(), other.instance.peers().getFirst()));
  }

  /** Copies the volume of another unit, as if this Pod had replaced that one. */
  void takeVolume(RedisUnit former) {
    Path from = former.instance.layout().data();
    Path to = instance.layout().data();
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path copy = to.resolve(from.relativize(file));
        Files.createDirectories(copy.resolveSibling(""));
        Files.copy(
            file, copy, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
      }
      configure(Map.of());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  EngineLifecycle lifecycle() {
    return lifecycle;
  }

  EngineBox box() {
    return box;
  }

  Map<String, String> passwords() {
    return passwords;
  }

  /** Returns the directory for the unit's certificate. */
  Path certificates() {
    return instance.layout().volumes().getOrDefault("certificate", box.root());
  }

  Endpoint endpoint() {
    return new Endpoint(instance.identity().unit(), box.address(), box.port());
  }

  void configure(Map<String, String> parameters) {
    render(parameters, instance.layout().config());
  }

  Path render(Map<String, String> parameters, Path directory) {
    var input = new ConfigInput(instance, parameters);
    var renderer = plugin.config();
    assertThat(renderer.check(input)).isEmpty();
    try {
      Files.createDirectories(directory);
      for (ConfigFile file : renderer.render(input)) {
        Files.writeString(directory.resolve(file.path()), file.content());
      }
      return directory;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void start() {
    restart();
    lifecycle.companion(instance).ifPresent(box::start);
  }

  /** Restarts only the server process. */
  void restart() {
    box.start(lifecycle.start(instance));
    await()
        .alias("server of " + instance.identity().unit())
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(50))
        .untilAsserted(
            () -> assertThat(probe().ready()).as(() -> probe() + "\n" + box.log()).isTrue());
  }

  Health probe() {
    return lifecycle.probe(instance);
  }

  /** Returns the lifecycle of a plugin that is loaded while the processes run. */
  EngineLifecycle newLifecycle() {
    return plugin.lifecycle(new Context());
  }

  void stop() {
    box.signal("TERM");
    awaitGone();
  }

  void kill() {
    box.signal("KILL");
    awaitGone();
  }

  /** Kills only the server process. The Pod's other processes keep running. */
  void crash() {
    String pid = call("INFO", "server").replaceFirst("(?s).*process_id:(\\d+).*", "$1");
    box.exec("0:0", List.of("sh", "-c", "kill -9 " + pid));
    await().atMost(PATIENCE).until(() -> !probe().alive());
  }

  private void awaitGone() {
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(50))
        .untilAsserted(() -> assertThat(box.isRunning()).as(box::log).isFalse());
  }

  RedisSession session(String user) throws RedisFailure {
    return session(user, Optional.ofNullable(passwords.get(user)).orElseThrow());
  }

  RedisSession session(String user, String password) throws RedisFailure {
    return session(user, password, ANSWER);
  }

  RedisSession session(String user, String password, Duration limit) throws RedisFailure {
    return RedisSession.open(
        new RedisLogin(
            box.address(),
            box.port(),
            user,
            Password.of(password),
            TlsAccess.possibleAt(RedisEngine.tlsPort(instance))),
        limit);
  }

  /** Returns the node with the health that its agent would report. */
  Node node() {
    var node = new Node(endpoint(), true, agent ? Optional.of(probe()) : Optional.empty());
    return hangs ? node.withProcess(Node.ProcessPhase.RUNNING) : node;
  }

  /** Freezes the processes, but not the agent. */
  void hang() {
    hangs = true;
    box.signal("STOP");
  }

  /** Does what the agent of that unit does when the runtime asks it to kill its engine. */
  static void killAndRestart(List<RedisUnit> units, String name) {
    RedisUnit unit =
        units.stream().filter(one -> one.endpoint().name().equals(name)).findFirst().orElseThrow();
    unit.kill();
    unit.hangs = false;
    unit.box.start(unit.lifecycle.start(unit.instance));
    unit.lifecycle.companion(unit.instance).ifPresent(unit.box::start);
  }

  /** Freezes all processes and the agent, as on a hung node. */
  void freeze() {
    agent = false;
    box.signal("STOP");
  }

  void thaw() {
    box.signal("CONT");
    agent = true;
  }

  /** Sends one command as the administrator to the unit's Sentinel. */
  String sentinel(String... words) {
    RedisLogin login =
        new RedisLogin(
            box.address(),
            RedisEngine.sentinelPort(instance),
            "admin",
            Password.of(Optional.ofNullable(passwords.get("admin")).orElseThrow()),
            TlsAccess.possibleAt(RedisEngine.sentinelPort(instance)));
    try (RedisSession session = RedisSession.open(login, ANSWER)) {
      return session.call(words);
    } catch (RedisFailure e) {
      throw new IllegalStateException(String.join(" ", words) + ": " + e.message(), e);
    }
  }

  /** Sends one command as the administrator. */
  String call(String... words) {
    try (RedisSession session = session("admin")) {
      return session.call(words);
    } catch (RedisFailure e) {
      throw new IllegalStateException(String.join(" ", words) + ": " + e.message(), e);
    }
  }

  @Override
  public void close() {
    lifecycle.close();
    box.close();
  }

  @Override
  public String toString() {
    return box.image();
  }

  Accounts accounts() {
    return user -> Optional.ofNullable(passwords.get(user)).map(Password::of);
  }

  private final class Context implements AgentContext {
    @Override
    public ProcessRunner processes() {
      return box;
    }

    @Override
    public Accounts accounts() {
      return RedisUnit.this.accounts();
    }

    @Override
    public Clock clock() {
      return Clock.systemUTC();
    }
  }

  /**
   * Changes the parameters of the running server as its agent does.
   *
   * @return the changes, with their impact as determined after applying them
   */
  List<ParameterChange> reconfigure(Map<String, String> values) {
    Path active = instance.layout().config();
    Path candidate = render(values, instance.layout().data().resolve("candidate"));
    assertThat(lifecycle.checkConfig(instance, candidate)).isEmpty();
    LiveParameters live = lifecycle.live().orElseThrow();
    live.apply(
        instance,
        live.changes(instance, active, candidate).stream()
            .filter(change -> change.impact() == Impact.DYNAMIC)
            .toList());
    List<ParameterChange> changes = live.changes(instance, active, candidate);
    render(values, active);
    return changes;
  }
}
