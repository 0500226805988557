package io.upm.plugin.postgresql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.host.capability.PluginCapabilities;
import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.PostgresPlugin;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.spi.Password;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.config.Impact;
import io.upm.spi.config.ParameterChange;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import io.upm.spi.instance.LiveParameters;
import io.upm.spi.instance.Peer;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoreLocation;
import io.upm.spi.topology.Endpoint;
import io.upm.testkit.engine.BenchContext;
import io.upm.testkit.engine.EngineBox;
import io.upm.testkit.engine.LocalImages;
import io.upm.testkit.engine.S3Store;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/** A server in a container. This class stands in for its agent. */
public final class PostgresUnit implements AutoCloseable {
  /** One image of each series. */
  public static final LocalImages IMAGES = new LocalImages("postgres");

  /** The timeout is long enough for a busy machine. */
  public static final Duration PATIENCE = Duration.ofMinutes(2);

  /**
   * This password has characters that need escaping in SQL, connection strings and password files.
   */
  public static final String ADMIN_PASSWORD = "a'b\"c\\d: $$?ü";

  private final Map<String, String> passwords =
      new ConcurrentHashMap<>(
          Map.of(
              "postgres",
              ADMIN_PASSWORD,
              "replication",
              "standby's: \\secret",
              "monitor",
              "looks"));
  private final Map<String, String> parameters = new HashMap<>(Map.of("shared_buffers", "16MB"));
  private final PostgresPlugin plugin = new PostgresPlugin();
  private final EngineBox box;
  private final AgentContext agent;
  private final EngineLifecycle lifecycle;
  private Instance instance;
  private volatile UnaryOperator<ObjectStore> storeWrapper = UnaryOperator.identity();

  private record Agent(
      EngineBox processes, Accounts accounts, Clock clock, UnaryOperator<ObjectStore> wrap)
      implements AgentContext {
    @Override
    public ObjectStore store(StoreLocation location) {
      return wrap.apply(new S3Store(processes, location));
    }
  }

  /** Creates a standalone unit, without initializing or starting it. */
  public PostgresUnit(String image) {
    this(image, PostgresEngine.STANDALONE, 0, 0);
  }

  /**
   * Creates the unit {@code pg-ORDINAL}, whose host is its container's address.
   *
   * @param volumeMiB the size of a separate data volume, or 0 for none
   */
  public PostgresUnit(String image, String mode, int ordinal, int volumeMiB) {
    box = new EngineBox(image, "postgres", 1024, volumeMiB);
    Path data = box.root().resolve("DATA_MOUNT");
    instance =
        new Instance(
            new Instance.Identity("shop", "pg", "pg-" + ordinal, ordinal, box.address()),
            LocalImages.version(image),
            mode,
            new Limits(512L << 20, 1000),
            new Layout(
                data,
                data.resolve("conf"),
                box.root().resolve("run"),
                Map.of("data", data, "certificate", certificate())),
            Map.of(),
            Map.of(PostgresEngine.PORT.name(), box.port()),
            List.of());
    agent =
        new Agent(box, context().accounts(), Clock.systemUTC(), store -> storeWrapper.apply(store));
    lifecycle = plugin.lifecycle(agent);
  }

  /** Changes the instance, as a change of the UnitSet does. */
  public PostgresUnit become(
      EngineVersion version, Map<String, String> settings, List<Peer> peers) {
    instance =
        new Instance(
            instance.identity(),
            version,
            instance.mode(),
            instance.limits(),
            instance.layout(),
            settings,
            instance.ports(),
            peers);
    return this;
  }

  /** Puts something before each object store that the agent opens. */
  public void wrapStores(UnaryOperator<ObjectStore> wrapper) {
    storeWrapper = wrapper;
  }

  /** Changes the mode, as a running agent learns it. */
  public void changeMode(String mode) {
    instance =
        new Instance(
            instance.identity(),
            instance.version(),
            mode,
            instance.limits(),
            instance.layout(),
            instance.settings(),
            instance.ports(),
            instance.peers());
  }

  /**
   * Applies the present parameters to the running server, and returns those that need a restart.
   */
  public List<String> applyParameters() {
    LiveParameters live = lifecycle.live().orElseThrow();
    Path active = instance.layout().config();
    Path next = configure(box.root().resolve("next"));
    live.apply(
        instance,
        live.changes(instance, active, next).stream()
            .filter(change -> change.impact() == Impact.DYNAMIC)
            .toList());
    List<String> pending =
        live.changes(instance, active, next).stream()
            .filter(change -> change.impact() != Impact.DYNAMIC)
            .map(ParameterChange::name)
            .toList();
    configure();
    return pending;
  }

  /** Starts the server, and waits until it is ready. */
  public PostgresUnit start() {
    launch();
    await()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(() -> assertThat(box.isRunning()).as(this::log).isTrue());
    await()
        .atMost(PATIENCE)
        .untilAsserted(() -> {
          Health health = probe();
          assertThat(health.ready()).as(() -> health + "\n" + log()).isTrue();
        });
    return this;
  }

  /** Starts the server as its agent would. */
  public void startUnlessHeld() {
    if (lifecycle.awaits(instance).isEmpty()) {
      start();
    }
  }

  /** Configures, initialises if need be, and starts the server's process. */
  public void launch() {
    configure();
    lifecycle.initialize(instance);
    box.start(lifecycle.start(instance));
  }

  public void configure() {
    configure(instance.layout().config());
  }

  /** Renders the present parameters into a folder. */
  public Path configure(Path folder) {
    var input = new ConfigInput(instance, parameters);
    assertThat(plugin.config().check(input)).isEmpty();
    FileWork.run(
        "configure",
        () -> {
          for (ConfigFile file : plugin.config().render(input)) {
            Files.writeString(Files.createDirectories(folder).resolve(file.path()), file.content());
          }
        });
    return folder;
  }

  public Health probe() {
    return lifecycle.probe(instance);
  }

  /** Stops the server as the agent does: sends the plugin's signal to the postmaster only. */
  public void stop() {
    if (box.isRunning()) {
      signalPostmaster(lifecycle.stop(instance, PATIENCE).signal().name());
      await().atMost(PATIENCE).until(() -> !box.isRunning());
    }
  }

  public void signalPostmaster(String signal) {
    Path lock = layout().data().resolve("postmaster.pid");
    box.exec("0:0", List.of("sh", "-c", "kill -%s $(head -n 1 %s)".formatted(signal, lock)));
  }

  /** Kills all processes of the server. */
  public void kill() {
    await()
        .atMost(PATIENCE)
        .until(() -> {
          box.signal("KILL");
          return !box.isRunning();
        });
  }

  public void loseVolume() {
    kill();
    FileWork.run("empty", () -> Directories.deleteAll(instance.layout().data(), ""));
  }

  public <P extends Record> ActionResult run(String name, P parameters) {
    return run(name, parameters, context());
  }

  /** Runs an action. If the action needs it, the server is stopped first, and is not restarted. */
  public <P extends Record> ActionResult run(String name, P parameters, ActionContext context) {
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
      stop();
      configure();
    }
    box.own();
    return action.run(parameters, context);
  }

  /** Opens a session as the superuser. */
  public PostgresSession session(String database) throws SQLException {
    return PostgresSession.open(
        PostgresLogin.administrator(instance, agent.accounts()).withDatabase(database), PATIENCE);
  }

  /** conda-forge builds PostgreSQL 15 and 16 without ICU. */
  public boolean hasIcu() {
    return !value("SELECT 1 FROM pg_collation WHERE collname = 'und-x-icu'").isEmpty();
  }

  /** Runs statements in the database postgres, each by itself; tables are in the schema public. */
  public void sql(String... statements) {
    try (PostgresSession session = session(PostgresLogin.MAINTENANCE)) {
      session.run("SET search_path = public");
      for (String statement : statements) {
        session.run(statement);
      }
    } catch (SQLException e) {
      throw new IllegalStateException(e.getMessage() + "\n" + log(), e);
    }
  }

  /** The first value of a query, run as by {@link #sql}. */
  public String value(String query) {
    try (PostgresSession session = session(PostgresLogin.MAINTENANCE)) {
      session.run("SET search_path = public");
      return session.value(query);
    } catch (SQLException e) {
      throw new IllegalStateException(e.getMessage() + "\n" + log(), e);
    }
  }

  public Endpoint endpoint() {
    return new Endpoint(instance.identity().unit(), box.address(), box.port());
  }

  /** Folder for {@code tls.crt} and {@code tls.key}. */
  public Path certificate() {
    return box.root().resolve("certificate");
  }

  public EngineBox box() {
    return box;
  }

  public Instance instance() {
    return instance;
  }

  public PostgresLayout layout() {
    return PostgresLayout.of(instance);
  }

  public EngineLifecycle lifecycle() {
    return lifecycle;
  }

  public AgentContext agent() {
    return agent;
  }

  /** Returns a new action context. */
  public BenchContext context() {
    return new BenchContext(instance, passwords, box);
  }

  /** Returns a context whose Secret has passwords that the unit has not applied yet. */
  BenchContext contextWithSecret(Accounts secret) {
    return new BenchContext(instance, passwords, box) {
      @Override
      public Accounts accounts() {
        return new Accounts() {
          @Override
          public Optional<Password> password(String user) {
            return agent.accounts().password(user);
          }

          @Override
          public Optional<Password> desired(String user) {
            return secret.password(user);
          }
        };
      }
    };
  }

  /** Returns the Secret's passwords, which tests may modify. */
  public Map<String, String> passwords() {
    return passwords;
  }

  /** Returns {@code spec.parameters}, which tests may modify. */
  public Map<String, String> parameters() {
    return parameters;
  }

  /** The end of the server's log. */
  public String log() {
    List<String> lines = box.log().lines().toList();
    return endpoint()
        + "\n"
        + String.join("\n", lines.subList(Math.max(0, lines.size() - 40), lines.size()));
  }

  @Override
  public void close() {
    lifecycle.close();
    box.close();
  }
}
