package io.upm.agent;

import io.upm.agent.account.InitialSecret;
import io.upm.agent.account.PasswordRotator;
import io.upm.agent.account.PasswordStore;
import io.upm.agent.account.SecretAccounts;
import io.upm.agent.action.Operations;
import io.upm.agent.config.ConfigApplier;
import io.upm.agent.config.LiveConfig;
import io.upm.agent.config.VerifiedConfig;
import io.upm.agent.document.DocumentStore;
import io.upm.agent.document.MountedDocument;
import io.upm.agent.document.ParsedDocument;
import io.upm.agent.engine.DetachedEngine;
import io.upm.agent.http.HttpEndpoints;
import io.upm.agent.http.Metrics;
import io.upm.agent.inspect.ContainerInspector;
import io.upm.agent.log.EngineOutput;
import io.upm.agent.log.LogFollower;
import io.upm.agent.log.LogRotation;
import io.upm.agent.log.LogValues;
import io.upm.agent.plugin.ActivePlugin;
import io.upm.agent.plugin.DefaultAgentContext;
import io.upm.agent.plugin.EngineTarget;
import io.upm.agent.plugin.PluginSlot;
import io.upm.agent.plugin.PluginStore;
import io.upm.agent.plugin.ProbationFiles;
import io.upm.agent.process.LimitedProcessRunner;
import io.upm.agent.protocol.v1.ContainerReport;
import io.upm.agent.report.StatusHolder;
import io.upm.agent.rpc.RpcServer;
import io.upm.agent.scrape.ActivityReader;
import io.upm.agent.scrape.ActivitySocket;
import io.upm.agent.scrape.CertificateExpiry;
import io.upm.agent.scrape.ContainerUsage;
import io.upm.agent.scrape.EngineScraper;
import io.upm.agent.scrape.FullVolumes;
import io.upm.agent.scrape.VolumeLevels;
import io.upm.agent.scrape.VolumeScraper;
import io.upm.agent.scrape.VolumeUsage;
import io.upm.agent.state.CopiedVolume;
import io.upm.agent.state.StateDirectory;
import io.upm.agent.store.Mover;
import io.upm.agent.supervise.EngineTargetCache;
import io.upm.agent.supervise.PluginProbation;
import io.upm.agent.supervise.Supervisor;
import io.upm.agent.supervise.SupervisorDependencies;
import io.upm.agent.tree.AgentSelfUpgrade;
import io.upm.host.archive.PluginKey;
import io.upm.host.document.BackupStoreSettings;
import io.upm.host.document.InstanceDocument;
import io.upm.host.plugin.PluginHost;
import io.upm.spi.EnginePlugin;
import io.upm.spi.PluginException;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.Instance;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoreLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates and connects the components of the agent, and runs its periodic housekeeping. */
public final class Agent implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Agent.class);
  private static final Duration HOUSEKEEPING_INTERVAL = Duration.ofSeconds(2);

  private final Settings settings;
  private final String version;
  private final StatusHolder board = new StatusHolder();
  private final MountedDocument mounted;
  private final DocumentStore documents;
  private final PasswordStore passwords;
  private final PluginStore store;
  private final PluginHost host;
  private final PluginSlot slot;
  private final PluginProbation probation;
  private final Runnable exitForNewAgent;
  private final Supervisor supervisor;
  private final EngineTargetCache targets;
  private final Operations operations;
  private final LogFollower logs;
  private final EngineOutput engineOutput;
  private final List<DetachedEngine> detachedProcesses;
  private final Mover mover;
  private final ContainerInspector inspector;
  private final Optional<AgentSelfUpgrade> selfUpgrade;
  private final HeapTrimmer heap = new HeapTrimmer();
  private final VolumeScraper volumes = new VolumeScraper(this::volumes);
  private final ActivityReader activity = new ActivityReader(this::runningEngine);
  private final Thread activitySocket =
      Thread.ofVirtual().name("activity-socket").unstarted(this::serveActivity);
  private final Thread housekeeper =
      Thread.ofVirtual().name("housekeeper").unstarted(this::runHousekeeping);
  private volatile @Nullable RpcServer rpc;
  private volatile @Nullable HttpEndpoints http;

  private Agent(
      Settings settings, Identity identity, MountedDocument mounted, StateDirectory state) {
    this.settings = settings;
    this.version = identity.version();
    this.mounted = mounted;
    Path run = settings.files().run();
    this.targets = new EngineTargetCache(run);
    var processes = new LimitedProcessRunner();
    this.documents = new DocumentStore(state.document());
    this.store = new PluginStore(state.plugins());
    this.host = new PluginHost(state.expanded(), EnginePlugin.SPI_VERSION);
    this.passwords = new PasswordStore(state.accounts());
    var accounts = new SecretAccounts(documents::current, passwords);
    this.mover = new Mover(settings.files().mover());
    var agentContext =
        new DefaultAgentContext(processes, accounts, Clock.systemUTC(), this::openLogStore);
    this.slot = new PluginSlot(store, host, agentContext);
    this.probation =
        new PluginProbation(
            slot,
            new ProbationFiles(state.probation(), run),
            board,
            this::target,
            Clock.systemUTC());
    this.exitForNewAgent = identity.exitForUpgrade();
    this.inspector = new ContainerInspector(agentContext, run);
    Path launcher = settings.files().launcher();
    Path fullLogs = run.resolve("logs");
    this.engineOutput = new EngineOutput(fullLogs, launcher, EngineOutput.KEPT_BYTES, System.out);
    ProcessBuilder.Redirect output =
        settings.logValues() == LogValues.HIDE
            ? engineOutput.redirect()
            : ProcessBuilder.Redirect.INHERIT;
    var engine = new DetachedEngine(launcher, run, "engine", output, Clock.systemUTC());
    var companion = new DetachedEngine(launcher, run, "companion", output, Clock.systemUTC());
    this.detachedProcesses = List.of(engine, companion);
    var configs =
        new ConfigApplier(state.configs(), state.activeConfig(), state.configVersion(), processes);
    var live = new LiveConfig(state.configs(), run.resolve("engine.config"));
    var served = new VerifiedConfig(state.configs(), state.verifiedConfig());
    var first = new InitialSecret(state.initialSecret());
    var passwordRotator =
        new PasswordRotator(accounts, first, Clock.systemUTC(), settings.passwordOverlap());
    this.supervisor =
        new Supervisor(
            new SupervisorDependencies(
                documents,
                slot,
                probation,
                engine,
                companion,
                configs,
                live,
                served,
                passwordRotator,
                board),
            run,
            settings.stopBudget());
    this.operations =
        new Operations(
            state.operations(),
            slot,
            new Operations.Dependencies(supervisor, agentContext, mover, this::instance));
    var engineLogs = new EngineLogs(slot, this::target);
    this.logs =
        new LogFollower(
            engineLogs::files,
            state.logCheckpoints(),
            new LogRotation(LogRotation.MAX_FILE_BYTES, engineLogs),
            new LogFollower.Output(
                System.out,
                settings.logFormat(),
                settings.logValues(),
                fullLogs,
                Clock.systemUTC()));
    var dependencies =
        new AgentSelfUpgrade.Dependencies(
            () -> board.latest().value().process().phase(),
            operations::closeIfIdle,
            identity.exitForUpgrade());
    this.selfUpgrade = settings.tree().map(tree -> new AgentSelfUpgrade(tree, run, dependencies));
  }

  /**
   * What the agent needs from the process that runs it.
   *
   * @param version version of the agent
   * @param exitForUpgrade ends the process, so that a new agent can take over the running engine
   */
  public record Identity(String version, Runnable exitForUpgrade) {}

  /**
   * Creates and starts the agent.
   *
   * @throws IOException if the data volume is unknown or not writable
   */
  public static Agent start(Settings settings, Identity identity) throws IOException {
    var mounted = new MountedDocument(settings.files().instance());
    Optional<ParsedDocument> document = mounted.read();
    StateDirectory state =
        settings
            .files()
            .data()
            .map(StateDirectory::new)
            .or(() -> document.map(ParsedDocument::document).map(StateDirectory::of))
            .orElseThrow(() ->
                new IOException(
                    "cannot find the data volume: there is no instance document at %s"
                        .formatted(settings.files().instance())));
    state.create();
    Optional<String> origin = document.flatMap(parsed -> parsed.document().volumeOrigin());
    if (origin.isPresent()) {
      new CopiedVolume(state.data()).setAside(origin.get());
      state.create();
    }
    Files.createDirectories(settings.files().run());
    var agent = new Agent(settings, identity, mounted, state);
    agent.startComponents(document, state);
    return agent;
  }

  private ObjectStore openLogStore(StoreLocation location) {
    return mover.at(
        location,
        documents
            .current()
            .map(document -> document.settings().get(BackupStoreSettings.VARIABLE))
            .orElse(""));
  }

  private void startComponents(Optional<ParsedDocument> document, StateDirectory state)
      throws IOException {
    documents.recover(document);
    passwords.recover();
    store.open();
    Optional<PluginKey> desired = documents.current().map(InstanceDocument::plugin);
    if (desired.isPresent()) {
      store.takeFrom(new CopiedVolume(state.data()).plugins(), desired.get());
    }
    operations.recover();
    engineOutput.create();
    engineOutput.start();
    // The first report must have this, or the agent would pass for one that doesn't mask.
    ContainerReport initial =
        ContainerReport.newBuilder().setOutputAsConfigured(isOutputAsConfigured()).build();
    board.update(status -> status.withContainer(initial));
    supervisor.start();
    var engine = new EngineScraper(this::runningEngine);
    http =
        HttpEndpoints.start(
            board,
            settings.httpPort(),
            () ->
                new Metrics.Snapshot(
                    board.latest().value(),
                    engine.scrape(),
                    volumes.scrape(),
                    version,
                    certificateExpiry(),
                    CertificateExpiry.readAll(volumes()),
                    new ContainerUsage(Path.of("/sys/fs/cgroup")).read()));
    startRpcServer();
    probation.recover(documents.current().map(InstanceDocument::plugin));
    logs.start();
    housekeeper.start();
    activitySocket.start();
  }

  private void serveActivity() {
    ActivitySocket.serve(activity, settings.files().run(), settings.files().launcher());
  }

  private long certificateExpiry() {
    RpcServer server = rpc;
    return server == null ? 0 : server.certificateExpiry().getEpochSecond();
  }

  /** Begins the shutdown: stops the engine, then the supervisor. */
  public void terminate() {
    supervisor.terminate();
  }

  /** Waits until the engine is stopped after {@link #terminate}. */
  public void awaitFinished() throws InterruptedException {
    supervisor.awaitFinished();
  }

  /**
   * Calls the plugin's lifecycle methods without an engine, so that AOT training loads their
   * classes.
   */
  public void warmUpPlugin() {
    slot.active()
        .ifPresent(plugin ->
            instance(plugin)
                .ifPresent(instance ->
                    plugin
                        .lifecycle()
                        .run(
                            "rehearse",
                            lifecycle -> {
                              LOG.info("probe: {}", lifecycle.probe(instance));
                              LOG.info("metrics: {}", describeMetrics(lifecycle, instance));
                              LOG.info("start: {}", lifecycle.start(instance));
                              LOG.info("stop: {}", lifecycle.stop(instance, settings.stopBudget()));
                            })));
  }

  private static String describeMetrics(EngineLifecycle lifecycle, Instance instance) {
    try {
      return lifecycle
          .metrics()
          .map(metrics -> metrics.collect(instance, HOUSEKEEPING_INTERVAL).size() + " samples")
          .orElse("none");
    } catch (PluginException e) {
      return String.valueOf(e.getMessage());
    }
  }

  /** Returns the gRPC port, or 0 if the server has not started yet. */
  public int grpcPort() {
    RpcServer server = rpc;
    return server == null ? 0 : server.port();
  }

  /** Returns the port of the probe and metrics endpoints. */
  public int httpPort() {
    HttpEndpoints endpoints = http;
    return endpoints == null ? 0 : endpoints.port();
  }

  /** Stops the agent's servers and threads. The engine keeps running. */
  @Override
  public void close() {
    housekeeper.interrupt();
    activitySocket.interrupt();
    logs.close();
    engineOutput.close();
    RpcServer server = rpc;
    if (server != null) {
      server.close();
    }
    HttpEndpoints endpoints = http;
    if (endpoints != null) {
      endpoints.close();
    }
    // Waiting for a hung call would only keep the Pod unready.
    if (!probation.needsNewAgent()) {
      host.close();
    }
  }

  private void runHousekeeping() {
    try {
      while (true) {
        Thread.sleep(HOUSEKEEPING_INTERVAL);
        mounted.offerIfChanged(documents);
        startRpcServer();
        selfUpgrade.ifPresent(AgentSelfUpgrade::exitIfUpgradeAvailable);
        checkPlugin();
        heap.trimIfGrown();
        List<VolumeUsage> usage = volumes.scrape();
        checkVolumes(usage);
        inspectContainer(usage);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void checkPlugin() {
    probation.checkDeadlines();
    if (probation.needsNewAgent() && operations.closeIfIdle()) {
      LOG.error(
          "the agent restarts, because a call of a replaced plugin doesn't end; the engine keeps running");
      exitForNewAgent.run();
    }
  }

  private void inspectContainer(List<VolumeUsage> usage) {
    ContainerReport report = inspector.inspect(slot.active().flatMap(this::target));
    boolean isOutputAsConfigured = isOutputAsConfigured();
    board.update(status ->
        status.withContainer(
            report.toBuilder()
                .setOutputAsConfigured(isOutputAsConfigured)
                .addAllVolumes(VolumeLevels.of(usage, status.container().getVolumesList()))
                .build()));
  }

  private boolean isOutputAsConfigured() {
    return detachedProcesses.stream().noneMatch(DetachedEngine::bypassesRedirect);
  }

  /** Keeps the previous result while a volume does not respond. */
  private void checkVolumes(List<VolumeUsage> uses) {
    if (!uses.isEmpty()) {
      board.update(status -> status.withFullVolumes(FullVolumes.among(uses, status.fullVolumes())));
    }
  }

  /**
   * Starts the gRPC server if it is not running. Supervision continues even if certificates are
   * missing or invalid.
   */
  private void startRpcServer() {
    if (rpc != null) {
      return;
    }
    try {
      var services =
          new RpcServer.Services(
              documents,
              supervisor,
              board,
              store,
              slot,
              probation,
              operations,
              mover,
              activity,
              settings.tree());
      rpc = RpcServer.start(services, settings.files().tls(), settings.grpcPort(), version);
      if (selfUpgrade.isPresent()) {
        selfUpgrade.get().markServing();
      }
    } catch (IOException | GeneralSecurityException e) {
      LOG.warn("cannot start the gRPC server yet: {}", e.toString());
    }
  }

  /** Returns the engine's target only while its process exists. */
  private Optional<EngineTarget> runningEngine() {
    return board.latest().value().process().pid() == 0
        ? Optional.empty()
        : slot.active().flatMap(this::target);
  }

  private Map<String, Path> volumes() {
    return slot.active()
        .flatMap(this::instance)
        .map(instance -> instance.layout().volumes())
        .orElse(Map.of());
  }

  /** Returns the instance, or empty if the plugin does not match it. */
  private Optional<Instance> instance(ActivePlugin plugin) {
    return target(plugin).map(EngineTarget::instance);
  }

  private Optional<EngineTarget> target(ActivePlugin plugin) {
    try {
      return documents.current().map(document -> targets.of(document, plugin));
    } catch (PluginException e) {
      return Optional.empty();
    }
  }
}
