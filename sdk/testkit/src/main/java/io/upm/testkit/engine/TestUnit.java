package io.upm.testkit.engine;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.host.capability.PluginCapabilities;
import io.upm.host.codec.RecordCodec;
import io.upm.spi.EnginePlugin;
import io.upm.spi.Password;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.engine.EngineDescriptor;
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
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoreLocation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * One unit of any engine, run as its agent runs it. The plugin's lifecycle and actions run in this
 * JVM, and its processes in an {@link EngineBox}. Its ports are open on {@code localhost}. It is
 * experimental.
 */
public final class TestUnit implements AutoCloseable {
  /** The password of the users that a workload creates, and the default one of UPM's accounts. */
  public static final String PASSWORD = "s3cret-that-must-not-show";

  private static final Duration START_TIMEOUT = Duration.ofMinutes(5);
  private static final Duration STOP_BUDGET = Duration.ofSeconds(30);
  private static final int SHOWN_LOG_LINES = 40;

  private final EnginePlugin plugin;
  private final EngineBox box;
  private final AgentContext agent = new BoxAgent();
  private final RecordCodec codec;
  private final EngineLifecycle lifecycle;
  private final Map<String, Path> otherVolumes = new ConcurrentHashMap<>();
  private volatile UnitPlan plan;
  private volatile String password = PASSWORD;
  private volatile Function<StoreLocation, ObjectStore> stores =
      _ -> {
        throw new UnsupportedOperationException("This test has given the unit no object store.");
      };
  private volatile Optional<BoxProcess> server = Optional.empty();
  private volatile Optional<RuntimeException> backgroundFailure = Optional.empty();
  private final ScheduledExecutorService supervisor = Executors.newSingleThreadScheduledExecutor();

  /** Guarded by this unit's monitor, as are the start and the stop of the process. */
  private boolean restartsEngine;

  private volatile boolean isSupervised;

  /**
   * Creates the container with empty volumes.
   *
   * @param plugin an instance for this unit alone
   */
  public TestUnit(EnginePlugin plugin, UnitPlan plan) {
    this.plugin = plugin;
    this.plan = plan;
    this.codec = new RecordCodec(plugin.getClass().getClassLoader());
    EngineDescriptor engine = plugin.descriptor();
    this.lifecycle = plugin.lifecycle(agent);
    this.box = new EngineBox(plan.image(), engine.engine(), plan.memoryMiB(), engine);
  }

  public EnginePlugin plugin() {
    return plugin;
  }

  public EngineBox box() {
    return box;
  }

  public EngineLifecycle lifecycle() {
    return lifecycle;
  }

  public Accounts accounts() {
    return _ -> Optional.of(Password.of(password));
  }

  /** Returns the password of UPM's accounts, such as the administrator's. */
  public String password() {
    return password;
  }

  /** Gives UPM's accounts another password, as a new set has. Call it before the first start. */
  public void usePassword(String value) {
    password = value;
  }

  /** Returns the port for clients, which is the same on localhost and in the container. */
  public int port() {
    return requireNonNull(instance().ports().get(plugin.descriptor().clientPort().name()));
  }

  public Instance instance() {
    EngineDescriptor engine = plugin.descriptor();
    var volumes = new HashMap<>(otherVolumes);
    engine.volumes().forEach(one -> volumes.put(one.name(), box.root().resolve(one.name())));
    Path data = box.root().resolve(engine.dataVolume().name());
    UnitPlan current = plan;
    var ports = new HashMap<String, Integer>();
    for (Port port : engine.ports()) {
      boolean isFixed = current.fixedPorts().contains(port.name());
      ports.put(port.name(), isFixed ? port.number() : box.ports().get(ports.size()));
    }
    String name = current.set() + "-0";
    // On localhost, a fixed port would be that of some other program.
    String host = current.fixedPorts().isEmpty() ? "localhost" : box.address();
    return new Instance(
        new Instance.Identity("default", current.set(), name, 0, host),
        current.version(),
        current.mode(),
        new Limits((long) current.memoryMiB() << 20, Math.max(1000, engine.minimum().cpuMillis())),
        new Layout(data, data.resolve("conf"), box.root().resolve("run"), volumes),
        current.settings(),
        ports,
        List.of(new Peer(name, 0, host)));
  }

  /** Adds a volume that the descriptor doesn't list, such as a Secret's. */
  public void mount(String volume, Path folder) {
    otherVolumes.put(volume, folder);
  }

  /** Adds or replaces settings. The configuration follows at the next start. */
  public void addSettings(Map<String, String> settings) {
    plan = plan.withSettings(settings);
  }

  public void removeSettings(Set<String> names) {
    plan = plan.withoutSettings(names);
  }

  /** Sets how the lifecycle's own work, such as log archiving, reaches an object store. */
  public void useStores(Function<StoreLocation, ObjectStore> opener) {
    stores = opener;
  }

  public boolean isInitialized() {
    box.own();
    return lifecycle.isInitialized(instance());
  }

  public boolean isRunning() {
    return server.filter(process -> !process.hasExited()).isPresent();
  }

  public Health probe() {
    return lifecycle.probe(instance());
  }

  /**
   * Renders the configuration, initializes an empty volume, starts the engine unless it runs, and
   * waits until it is ready.
   */
  public void start() {
    launch();
    Supplier<String> failure =
        () -> "The engine did not become ready: %s.%n%s".formatted(probe().reason(), logTail());
    TestWaits.until(
        START_TIMEOUT,
        () -> {
          assertThat(isRunningOrRestarting()).withFailMessage(failure).isTrue();
          return probe().ready();
        },
        failure);
    keepRunning();
  }

  private synchronized void launch() {
    if (isRunningOrRestarting()) {
      return;
    }
    configure();
    if (!isInitialized()) {
      lifecycle.initialize(instance());
      assertThat(isInitialized()).as("the volume is initialized").isTrue();
    }
    TestWaits.until(
        this::launchUnlessHeld,
        () -> "The engine's start still waits: " + lifecycle.awaits(instance()));
  }

  private synchronized boolean isRunningOrRestarting() {
    return isRunning() || restartsEngine;
  }

  private boolean launchUnlessHeld() {
    if (lifecycle.awaits(instance()).isPresent()) {
      return false;
    }
    server = Optional.of(new BoxProcess(box, lifecycle.start(instance())));
    return true;
  }

  /**
   * From now on, probes the engine each second, and restarts it after an exit as its agent does.
   * The work of a lifecycle, such as log archiving, depends on that.
   */
  public void supervise() {
    var _ = supervisor.scheduleWithFixedDelay(this::probeOrRestart, 0, 1, TimeUnit.SECONDS);
    isSupervised = true;
  }

  /** Lets a {@linkplain #supervise supervised} engine start in the background, until a stop. */
  public synchronized void keepRunning() {
    restartsEngine = isSupervised;
  }

  private void probeOrRestart() {
    try {
      synchronized (this) {
        if (restartsEngine && !isRunning()) {
          configure();
          launchUnlessHeld();
        }
      }
      if (isRunning()) {
        probe();
      }
    } catch (RuntimeException e) {
      backgroundFailure = Optional.of(e);
    }
  }

  /** Stops the engine, if it runs, with the plugin's signal and grace period. */
  public synchronized void stop() {
    restartsEngine = false;
    if (isRunning()) {
      server.orElseThrow().stop(lifecycle.stop(instance(), STOP_BUDGET));
    }
  }

  private void configure() {
    Instance instance = instance();
    var input = new ConfigInput(instance, plan.parameters());
    assertThat(plugin.config().check(new ConfigInput(instance, Map.of())))
        .as("problems of the default configuration")
        .isEmpty();
    try {
      for (Path volume : instance.layout().volumes().values()) {
        Files.createDirectories(volume);
      }
      for (ConfigFile file : plugin.config().render(input)) {
        Path path = instance.layout().config().resolve(file.path());
        Files.createDirectories(requireNonNull(path.getParent()));
        Files.writeString(path, file.content());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns what a host knows about the plugin, whichever SPI it was written for. */
  public PluginCapabilities capabilities() {
    return new PluginCapabilities(plugin, agent);
  }

  public Optional<AgentAction<?>> findAction(String name) {
    return capabilities().actions().stream()
        .filter(action -> action.descriptor().name().equals(name))
        .findFirst();
  }

  /** Returns the names of an action's parameters. */
  public Set<String> parametersOf(String action) {
    var names = new HashSet<String>();
    codec
        .form(requireAction(action).descriptor().parameters())
        .json()
        .path("properties")
        .fieldNames()
        .forEachRemaining(names::add);
    return names;
  }

  /**
   * Runs an action with the parameters of a GrpcCall. If the action needs a stopped engine, a
   * running one is stopped after the precheck, and is not started again.
   *
   * @throws PluginException if the parameters are invalid, or the action fails
   */
  public ActionResult call(String action, Map<String, ?> parameters, ActionContext context) {
    return call(requireAction(action), parameters, context);
  }

  private <P extends Record> ActionResult call(
      AgentAction<P> action, Map<String, ?> values, ActionContext context) {
    P parameters = codec.read(action.descriptor().parameters(), values, "parameters").orThrow();
    if (action.descriptor().engine() == ActionDescriptor.Engine.STOPPED) {
      if (isRunning()) {
        action.precheck(parameters, context);
      }
      stop();
      configure();
    }
    box.own();
    return action.run(parameters, context);
  }

  private AgentAction<?> requireAction(String name) {
    return findAction(name)
        .orElseThrow(() -> new AssertionError("The plugin has no action %s.".formatted(name)));
  }

  /** Returns the end of the engine's output, for a failure's message. */
  public String logTail() {
    List<String> lines = box.log().lines().toList();
    return "%sThe output of %s ends with:%n%s"
        .formatted(
            backgroundFailure.map("A probe or a restart has failed: %s%n"::formatted).orElse(""),
            this,
            String.join(
                "\n", lines.subList(Math.max(0, lines.size() - SHOWN_LOG_LINES), lines.size())));
  }

  @Override
  public String toString() {
    return plan.set() + "-0";
  }

  @Override
  public void close() {
    supervisor.shutdownNow();
    try (box) {
      supervisor.close();
      lifecycle.close();
    }
  }

  private final class BoxAgent implements AgentContext {
    @Override
    public ProcessRunner processes() {
      return (spec, input, limit) -> box.run(spec, input, limit);
    }

    @Override
    public Accounts accounts() {
      return TestUnit.this.accounts();
    }

    @Override
    public Clock clock() {
      return Clock.systemUTC();
    }

    @Override
    public ObjectStore store(StoreLocation location) {
      return stores.apply(location);
    }
  }
}
