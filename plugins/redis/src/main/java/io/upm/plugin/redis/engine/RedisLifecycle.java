package io.upm.plugin.redis.engine;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.kit.PeriodicAdvice;
import io.upm.plugin.kit.config.UnlistedSettings;
import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisEdition;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.account.AclUpgrade;
import io.upm.plugin.redis.account.AdministratorLoginCheck;
import io.upm.plugin.redis.account.ManagedUsers;
import io.upm.plugin.redis.account.RedisLivePasswords;
import io.upm.plugin.redis.activity.RedisActivity;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.config.ConfWord;
import io.upm.plugin.redis.importing.ImportHold;
import io.upm.plugin.redis.importing.ImportRelay;
import io.upm.plugin.redis.live.LiveSettings;
import io.upm.plugin.redis.metric.RedisMetrics;
import io.upm.spi.activity.EngineActivity;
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
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Initializes, starts, stops and probes a Redis server. */
public final class RedisLifecycle implements EngineLifecycle {
  private final Accounts accounts;
  private final ProcessRunner processes;
  private final AclUpgrade aclUpgrade;
  private final RedisPersistence persistence;
  private final DatabaseCountGuard databases;
  private final NewerFormatFiles newerFormatFiles;
  private final RedisProbe probe;
  private final LiveSettings settings;
  private final RedisLivePasswords passwords;
  private final RedisMetrics metrics;
  private final RoleChangeWatcher roleChanges;
  private final RedisTls tls;
  private final PeriodicAdvice loginCheck;
  private final UnlistedSettingsCheck unlistedSettings;
  private final ImportRelay importRelay;
  private final RedisModules modules = new RedisModules();

  public RedisLifecycle(AgentContext context, ImportRelay importRelay) {
    this.importRelay = importRelay;
    this.accounts = context.accounts();
    this.processes = context.processes();
    this.databases = new DatabaseCountGuard(accounts);
    this.newerFormatFiles = new NewerFormatFiles(accounts, context.processes());
    this.persistence = new RedisPersistence(accounts, context.clock(), databases);
    this.probe = new RedisProbe(accounts, persistence);
    this.settings = new LiveSettings(accounts);
    this.passwords = new RedisLivePasswords(accounts);
    this.aclUpgrade = new AclUpgrade(accounts);
    this.metrics = new RedisMetrics(accounts);
    this.roleChanges = new RoleChangeWatcher(accounts);
    this.tls = new RedisTls(accounts);
    this.unlistedSettings = new UnlistedSettingsCheck(context.processes(), modules);
    this.loginCheck = new PeriodicAdvice(context.clock());
  }

  /**
   * Redis needs only a data directory. An interrupted restore is finished first, because its data
   * would otherwise be considered lost.
   */
  @Override
  public boolean isInitialized(Instance instance) {
    RedisDataLayout layout = RedisDataLayout.of(instance);
    InterruptedRestore.finish(layout);
    return Files.isDirectory(layout.server());
  }

  @Override
  public void initialize(Instance instance) {
    RedisLogin.requirePassword(instance.user(RedisEngine.ADMIN), accounts);
    InterruptedRestore.finish(RedisDataLayout.of(instance));
    FileWork.run("the data directory can't be created", () -> createDataDirectory(instance));
  }

  private static void createDataDirectory(Instance instance) throws IOException {
    Files.createDirectories(
        RedisDataLayout.of(instance).server(),
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-x---")));
  }

  /** Redis has no program that checks a configuration. */
  @Override
  public Optional<ProcessSpec> checkConfig(Instance instance, Path candidate) {
    databases.check(instance, candidate);
    RedisTls.requireCertificate(instance, candidate);
    new PeerTlsChange(instance, accounts).check(candidate);
    unlistedSettings.run(instance, candidate);
    return Optional.empty();
  }

  /**
   * Starts the server with a file that includes its configuration. {@code CONFIG REWRITE}, which
   * Sentinels also send, changes only that file, so its effect ends at the next start.
   */
  @Override
  public ProcessSpec start(Instance instance) {
    FileWork.run("the server's files can't be read", () -> prepareData(instance));
    new ManagedUsers(instance, accounts).write();
    aclUpgrade.onServerStart();
    UnlistedSettings.forget(instance);
    RedisDataLayout layout = RedisDataLayout.of(instance);
    FileWork.run("the start file can't be written", () -> writeStartFile(instance, layout));
    return new ProcessSpec(
        List.of(RedisEdition.program(instance, "server"), layout.start().toString()),
        Map.of(),
        instance.layout().data());
  }

  private void writeStartFile(Instance instance, RedisDataLayout layout) throws IOException {
    OwnerOnly.directory(layout.start().resolveSibling(""));
    var lines =
        new ArrayList<>(List.of("include " + ConfWord.of(layout.configuration().toString())));
    lines.addAll(tls.lines(instance));
    lines.addAll(modules.lines(instance));
    lines.addAll(persistence.lines(instance));
    lines.addAll(NewVolume.lines(instance));
    lines.addAll(databases.lines(instance));
    lines.addAll(LiveSettings.minimumClients(instance.layout().config()));
    lines.addAll(AnnouncedAddress.lines(instance));
    lines.addAll(ImportHold.lines(instance));
    OwnerOnly.write(layout.start(), lines);
  }

  /** Ensures that the start loses no data, and that the server can read its files. */
  private void prepareData(Instance instance) throws IOException {
    Optional<String> newerWriter = newerFormatFiles.findNewerWriter(instance);
    FailoverBeforeStart.failOverIfNeeded(instance, accounts, newerWriter.isEmpty());
    if (newerWriter.isPresent()) {
      newerFormatFiles.moveAsideForResync(instance, newerWriter.get());
      createDataDirectory(instance);
    }
  }

  @Override
  public void checkUpgrade(Instance instance, EngineVersion from) {
    RedisImageCheck.run(instance, processes, this);
  }

  @Override
  public Optional<EngineVersion> dataVersion(Instance instance) {
    return FileWork.get(
        "the data's version can't be read",
        () -> NewerFormatFiles.dataVersion(RedisDataLayout.of(instance)));
  }

  @Override
  public List<ImageRequirement> imageRequirements(Instance instance) {
    return List.of(
        ImageRequirement.program(RedisEdition.program(instance, "server")),
        ImageRequirement.program(RedisEdition.program(instance, "cli"))
            .forActions("cluster-backup"),
        ImageRequirement.program(RedisEdition.program(instance, "check-rdb"))
            .forActions("restore"));
  }

  @Override
  public Optional<ProcessSpec> companion(Instance instance) {
    // The agent also calls this while a Sentinel runs, but then its directory exists.
    if (Files.notExists(RedisDataLayout.of(instance).sentinel())) {
      aclUpgrade.onSentinelStart();
    }
    return RedisEngine.hasSentinels(instance.mode())
        ? Optional.of(new SentinelProcess(instance, accounts).start())
        : Optional.empty();
  }

  /**
   * On SIGTERM, Redis waits for its replicas and writes a snapshot if it has save points. A cluster
   * master fails over first.
   */
  @Override
  public StopRequest stop(Instance instance, Duration budget) {
    if (RedisEngine.isCluster(instance.mode())) {
      RedisShutdown.handOver(instance, accounts, budget.dividedBy(3));
    }
    persistence.beforeStop(instance);
    return new StopRequest(StopRequest.Signal.TERM, budget);
  }

  /**
   * Redis cancels a shutdown if it can't write its snapshot, and during its first AOF rewrite. A
   * replica starts that rewrite when a full sync ends, which can be just after {@link #stop}.
   */
  @Override
  public boolean mayRefuseStop() {
    return true;
  }

  @Override
  public Health probe(Instance instance) {
    Health health =
        loginCheck.addTo(
            aclUpgrade.onServerProbe(
                instance, importRelay.maintain(instance, accounts, probe.run(instance))),
            new AdministratorLoginCheck(instance, accounts)::run);
    return NewVolume.addFacts(
        instance, tls.addFacts(instance, health.ready() ? tls.refresh(instance, health) : health));
  }

  @Override
  public boolean awaitNews(Instance instance, Duration limit) {
    return RedisEngine.hasSentinels(instance.mode())
        ? roleChanges.await(instance, limit)
        : probe.awaitPingChange(instance, limit);
  }

  @Override
  public Optional<LiveParameters> live() {
    return Optional.of(settings);
  }

  @Override
  public Optional<LiveAccounts> liveAccounts() {
    return Optional.of(passwords);
  }

  @Override
  public Optional<EngineMetrics> metrics() {
    return Optional.of(metrics);
  }

  /** The server logs to standard output. */
  @Override
  public List<Path> logs(Instance instance) {
    return List.of();
  }

  @Override
  public void close() {
    probe.close();
    metrics.close();
    roleChanges.close();
    loginCheck.close();
    importRelay.close();
  }

  @Override
  public Optional<EngineActivity> activity() {
    return Optional.of(new RedisActivity(accounts));
  }
}
