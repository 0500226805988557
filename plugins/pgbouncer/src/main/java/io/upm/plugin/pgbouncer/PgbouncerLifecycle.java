package io.upm.plugin.pgbouncer;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.LastGoodCertificate;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.kit.config.PlainSettings;
import io.upm.plugin.kit.proxy.BackendCaFile;
import io.upm.plugin.kit.upgrade.ImageVersion;
import io.upm.plugin.kit.upgrade.TrialStart;
import io.upm.spi.PluginException;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.ImageRequirement;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.LiveAccounts;
import io.upm.spi.instance.LiveParameters;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.instance.StopRequest;
import io.upm.spi.metric.EngineMetrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Runs the read-write pooler as the engine, and the read-only pooler as its companion. */
final class PgbouncerLifecycle implements EngineLifecycle, LiveAccounts {
  private static final String PROGRAM = "pgbouncer";
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

  private final PoolerControl control;
  private final ProcessRunner processes;

  PgbouncerLifecycle(AgentContext context) {
    this.control = new PoolerControl(context);
    this.processes = context.processes();
  }

  @Override
  public void checkUpgrade(Instance instance, EngineVersion from) {
    new ImageVersion(
            PgbouncerPlugin.DESCRIPTOR, Pattern.compile("PgBouncer (\\d+\\.\\d+(?:\\.\\d+)?)"))
        .check(
            instance,
            processes,
            new ProcessSpec(List.of(PROGRAM, "--version"), Map.of(), instance.layout().run()));
    initialize(instance);
    new TrialStart("nowhere to listen on", List.of("listen_addr =", "unix_socket_dir ="))
        .run(instance, processes, start(instance), control.files(instance).ini(Pooler.READ_WRITE));
  }

  @Override
  public List<ImageRequirement> imageRequirements(Instance instance) {
    return List.of(ImageRequirement.program(PROGRAM));
  }

  @Override
  public boolean isInitialized(Instance instance) {
    return Files.isDirectory(control.files(instance).directory());
  }

  @Override
  public void initialize(Instance instance) {
    FileWork.run(
        "PgBouncer's directory can't be created",
        () -> OwnerOnly.directory(control.files(instance).directory()));
  }

  @Override
  public ProcessSpec start(Instance instance) {
    Path rendered = instance.layout().config().resolve(PgbouncerConfig.FILE);
    if (Files.exists(rendered)) {
      control.files(instance).writeSettings(PlainSettings.read(rendered));
    }
    return process(instance, Pooler.READ_WRITE);
  }

  @Override
  public Optional<ProcessSpec> companion(Instance instance) {
    return Optional.of(process(instance, Pooler.READ_ONLY));
  }

  private ProcessSpec process(Instance instance, Pooler pooler) {
    return new ProcessSpec(
        List.of(PROGRAM, control.writeConfiguration(instance, pooler).toString()),
        Map.of(),
        instance.layout().run());
  }

  /**
   * Both poolers end when their transactions have. The agent's SIGTERM would wait for idle clients
   * too.
   */
  @Override
  public StopRequest stop(Instance instance, Duration budget) {
    try {
      for (Pooler pooler : Pooler.values()) {
        control.console(instance, pooler).closeSessionsAfterTransactions();
      }
      control.console(instance, Pooler.READ_ONLY).run("SHUTDOWN WAIT_FOR_SERVERS");
    } catch (IOException ignored) {
      // It isn't running, or has ended before it answered.
    }
    return new StopRequest(
        StopRequest.Signal.INT, budget.compareTo(STOP_TIMEOUT) < 0 ? budget : STOP_TIMEOUT);
  }

  @Override
  public Health probe(Instance instance) {
    control.endExpiredHold(instance);
    var facts = new HashMap<String, String>();
    boolean hasServers = !PoolerRouting.from(control.files(instance).readState()).isDisconnected();
    for (Pooler pooler : Pooler.values()) {
      try {
        control.reconcile(instance, pooler);
        facts.put(Health.RUNNING_VERSION, control.console(instance, pooler).version());
        if (hasServers && control.console(instance, pooler).failsToConnect()) {
          facts.put(
              Health.ADVICE + "server",
              "PgBouncer can't connect to PostgreSQL. Its log has the error. Check the server_tls parameters, and the database's client_networks and max_connections");
        }
      } catch (IOException e) {
        String reason =
            "The %s pooler doesn't answer: %s".formatted(pooler.label(), e.getMessage());
        return pooler == Pooler.READ_WRITE ? Health.down(reason) : Health.notReady(reason);
      }
    }
    String missing = control.files(instance).effectiveState().missing();
    return LastGoodCertificate.advise(
        instance,
        new BackendCaFile(instance)
            .addFact(new Health(true, missing.isEmpty(), "", missing, facts, Map.of())));
  }

  @Override
  public Map<String, String> control(Instance instance, Map<String, String> request) {
    // The next request or probe reloads the poolers.
    if (BackendCaFile.handles(request)) {
      return new BackendCaFile(instance).handle(request);
    }
    try {
      return control.handle(instance, request);
    } catch (IOException e) {
      throw PluginException.retryable("PgBouncer doesn't answer: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw PluginException.retryable("The request was interrupted.", e);
    }
  }

  @Override
  public Optional<LiveParameters> live() {
    return Optional.of(new PgbouncerLiveSettings(control));
  }

  @Override
  public Optional<LiveAccounts> liveAccounts() {
    return Optional.of(this);
  }

  /** Each probe loads the Secret's password. */
  @Override
  public Optional<String> change(Instance instance, Accounts wanted, Accounts former) {
    String admin = instance.user(PgbouncerPlugin.ADMIN);
    if (wanted.password(admin).filter(PoolerFiles::isUsable).isEmpty()) {
      throw PluginException.user(
          "The Secret's key \"%s\" must be a password on one line.".formatted(admin));
    }
    return Optional.of(probe(instance)).filter(health -> !health.alive()).map(Health::reason);
  }

  @Override
  public Optional<String> settle(Instance instance, Accounts former) {
    return Optional.empty();
  }

  @Override
  public Optional<EngineMetrics> metrics() {
    return Optional.of(new PgbouncerMetrics(control));
  }

  @Override
  public void close() {
    control.close();
  }
}
