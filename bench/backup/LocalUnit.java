import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.agent.process.LimitedProcessRunner;
import io.upm.agent.store.Mover;
import io.upm.host.capability.PluginCapabilities;
import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.spi.EnginePlugin;
import io.upm.spi.Password;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.AgentAction;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.engine.Port;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoreLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * A database on this machine, with the plugin's own lifecycle and actions. This class stands in for
 * its agent.
 */
final class LocalUnit implements AgentContext, ActionContext {
  static final Path WORK = Path.of("").toAbsolutePath();
  static final String ENDPOINT = "https://localhost:7443";
  static final String DESTINATION = "s3://backups/upm/";
  static final String PASSWORD = "bench";
  private static final Mover MOVER = new Mover(WORK.resolve("mover"));

  private final EnginePlugin plugin;
  private final Instance instance;
  private Process server;

  interface Work {
    void run() throws Exception;
  }

  LocalUnit(EnginePlugin plugin, String version, String name, Map<String, String> settings)
      throws IOException {
    this(plugin, version, name, settings, Map.of());
  }

  LocalUnit(
      EnginePlugin plugin,
      String version,
      String name,
      Map<String, String> settings,
      Map<String, String> parameters)
      throws IOException {
    this.plugin = plugin;
    Path data = Files.createDirectories(WORK.resolve(name));
    var layout =
        new Layout(
            data,
            Files.createDirectories(data.resolve("conf")),
            Files.createDirectories(data.resolve("run")),
            Map.of("data", data));
    instance =
        new Instance(
            new Instance.Identity("bench", name, name + "-0", 0, "localhost"),
            EngineVersion.parse(version),
            "standalone",
            new Limits(2L << 30, 2000),
            layout,
            settings,
            plugin.descriptor().ports().stream()
                .collect(Collectors.toMap(Port::name, Port::number)),
            List.of());
    for (ConfigFile file : plugin.config().render(new ConfigInput(instance, parameters))) {
      Files.writeString(layout.config().resolve(file.path()), file.content());
    }
  }

  /**
   * The lifecycle is closed afterwards, so that nothing is archived unless a measurement asks for
   * it.
   */
  void start() throws Exception {
    try (EngineLifecycle lifecycle = plugin.lifecycle(this)) {
      lifecycle.initialize(instance);
      server =
          new ProcessBuilder(lifecycle.start(instance).command())
              .redirectErrorStream(true)
              .redirectOutput(WORK.resolve("server.log").toFile())
              .start();
      await(() -> !server.isAlive() || lifecycle.probe(instance).ready());
      if (!server.isAlive()) {
        throw new IllegalStateException(Files.readString(WORK.resolve("server.log")));
      }
    }
  }

  /** Then probes it each second, as an agent does, until the result is closed. */
  AutoCloseable startWithBackgroundWork() throws Exception {
    start();
    EngineLifecycle lifecycle = plugin.lifecycle(this);
    ScheduledExecutorService probes = Executors.newSingleThreadScheduledExecutor();
    var _ = probes.scheduleWithFixedDelay(() -> lifecycle.probe(instance), 0, 1, TimeUnit.SECONDS);
    return () -> {
      probes.close();
      lifecycle.close();
    };
  }

  void stop() throws InterruptedException {
    server.destroy();
    server.waitFor();
  }

  void delete() throws IOException {
    Directories.delete(instance.layout().data());
  }

  Map<String, String> call(String name, Map<String, String> parameters) {
    var all = new HashMap<>(parameters);
    all.put("endpoint", ENDPOINT);
    return call(
        new PluginCapabilities(plugin, this).actions().stream()
            .filter(one -> one.descriptor().name().equals(name))
            .findFirst()
            .orElseThrow(),
        all);
  }

  private <P extends Record> Map<String, String> call(
      AgentAction<P> action, Map<String, String> parameters) {
    return action
        .run(
            new JsonMapper()
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .convertValue(parameters, action.descriptor().parameters()),
            this)
        .values();
  }

  static String exec(String... command) {
    var result =
        new LimitedProcessRunner()
            .run(
                new ProcessSpec(
                    List.of(command), Map.of("PGPASSWORD", PASSWORD, "MYSQL_PWD", PASSWORD), WORK),
                new byte[0],
                Duration.ofHours(1));
    if (!result.succeeded()) {
      throw new IllegalStateException(result.output());
    }
    return result.output().strip();
  }

  static void await(BooleanSupplier condition) throws InterruptedException {
    Instant deadline = Instant.now().plus(Duration.ofMinutes(10));
    while (!condition.getAsBoolean()) {
      if (Instant.now().isAfter(deadline)) {
        throw new IllegalStateException("A wait has timed out.");
      }
      Thread.sleep(50);
    }
  }

  /**
   * Prints and returns the seconds that the work takes, and prints the mover's peak memory. Each
   * run gets a new mover.
   */
  static double measure(String name, Work work) throws Exception {
    for (ProcessHandle mover : movers()) {
      mover.destroy();
      mover.onExit().join();
    }
    exec("sync");
    System.out.print(name + ": ");
    double cpuBefore = busySeconds();
    long start = System.nanoTime();
    work.run();
    double seconds = (System.nanoTime() - start) / 1e9;
    System.out.printf("%.1f s, CPUs busy for %.1f s", seconds, busySeconds() - cpuBefore);
    for (ProcessHandle mover : movers()) {
      System.out.printf(
          ", mover %d MiB",
          Long.parseLong(
                  Files.readString(Path.of("/proc/" + mover.pid() + "/status"))
                      .replaceFirst("(?s).*VmHWM:\\s*(\\d+).*", "$1"))
              >> 10);
    }
    System.out.println();
    return seconds;
  }

  /** Returns the machine's user, nice and system time, which includes the object store's. */
  private static double busySeconds() throws IOException {
    String[] ticks = Files.readAllLines(Path.of("/proc/stat")).getFirst().split(" +");
    return (Long.parseLong(ticks[1]) + Long.parseLong(ticks[2]) + Long.parseLong(ticks[3])) / 100.0;
  }

  private static List<ProcessHandle> movers() {
    return ProcessHandle.current()
        .children()
        .filter(child -> child.info().command().orElse("").endsWith("/mover"))
        .toList();
  }

  @Override
  public Instance instance() {
    return instance;
  }

  @Override
  public ProcessRunner processes() {
    return new LimitedProcessRunner();
  }

  @Override
  public Accounts accounts() {
    return _ -> Optional.of(Password.of(PASSWORD));
  }

  @Override
  public Clock clock() {
    return Clock.systemUTC();
  }

  @Override
  public ObjectStore store(StoreLocation location) {
    return MOVER.at(location);
  }

  @Override
  public Optional<Password> secret(String key) {
    return Optional.of(WORK.resolve("secret").resolve(key))
        .filter(Files::exists)
        .map(file -> Password.of(FileWork.get(key, () -> Files.readString(file))));
  }

  @Override
  public void progress(ActionContext.Progress progress) {}

  @Override
  public boolean cancelled() {
    return false;
  }
}
