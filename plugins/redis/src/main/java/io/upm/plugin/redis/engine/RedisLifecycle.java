package io.upm.plugin.redis.engine;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.kit.PeriodicAdvice;
import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.config.ConfWord;
import io.upm.plugin.redis.live.LiveSettings;
import io.upm.plugin.redis.metric.RedisMetrics;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.LiveAccounts;
import io.upm.spi.instance.LiveParameters;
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
  private final Persistence persistence;
  private final Databases databases;
  private final LaterFiles laterFiles;
  private final RedisProbe probe;
  private final LiveSettings settings;
  private final RedisLivePasswords passwords;
  private final RedisMetrics metrics;
  private final RoleNews news;
  private final Certificate certificate;
  private final PeriodicAdvice loginCheck;
  private final Modules modules = new Modules();

  public RedisLifecycle(AgentContext context) {
    this.accounts = context.accounts();
    this.databases = new Databases(accounts);
    this.laterFiles = new LaterFiles(accounts, context.processes());
    this.persistence = new Persistence(accounts, context.clock(), databases);
    this.probe = new RedisProbe(accounts, persistence);
    this.settings = new LiveSettings(accounts);
    this.passwords = new RedisLivePasswords(accounts);
    this.metrics = new RedisMetrics(accounts);
    this.news = new RoleNews(accounts);
    this.certificate = new Certificate(accounts);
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
    RedisLogin.required(instance.user(RedisEngine.ADMIN), accounts);
    InterruptedRestore.finish(RedisDataLayout.of(instance));
    FileWork.run("the data directory can't be created", () -> makeDirectory(instance));
  }

  private static void makeDirectory(Instance instance) throws IOException {
    Files.createDirectories(
        RedisDataLayout.of(instance).server(),
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-x---")));
  }

  /** Redis has no program that checks a configuration. */
  @Override
  public Optional<ProcessSpec> checkConfig(Instance instance, Path candidate) {
    databases.check(instance, candidate);
    return Optional.empty();
  }

  /**
   * Starts the server with a file that includes its configuration. {@code CONFIG REWRITE}, which
   * Sentinels also send, changes only that file, so its effect ends at the next start.
   */
  @Override
  public ProcessSpec start(Instance instance) {
    FileWork.run("the server's files can't be read", () -> seeToData(instance));
    new Users(instance, accounts).write();
    RedisDataLayout layout = RedisDataLayout.of(instance);
    FileWork.run("the start file can't be written", () -> writeStart(instance, layout));
    return new ProcessSpec(
        List.of("redis-server", layout.start().toString()), Map.of(), instance.layout().data());
  }

  private void writeStart(Instance instance, RedisDataLayout layout) throws IOException {
    OwnerOnly.directory(layout.start().resolveSibling(""));
    var lines =
        new ArrayList<>(List.of("include " + ConfWord.of(layout.configuration().toString())));
    lines.addAll(certificate.lines(instance));
    lines.addAll(modules.lines(instance));
    lines.addAll(persistence.lines(instance));
    lines.addAll(databases.lines(instance));
    lines.addAll(LiveSettings.minimumClients(instance.layout().config()));
    lines.addAll(AnnouncedAddress.lines(instance));
    OwnerOnly.write(layout.start(), lines);
  }

  /** Ensures that the start loses no data, and that the server can read its files. */
  private void seeToData(Instance instance) throws IOException {
    Optional<String> later = laterFiles.find(instance);
    Succession.settle(instance, accounts, later.isEmpty());
    if (later.isPresent()) {
      laterFiles.giveWay(instance, later.get());
      makeDirectory(instance);
    }
  }

  @Override
  public Optional<ProcessSpec> companion(Instance instance) {
    return RedisEngine.hasSentinels(instance.mode())
        ? Optional.of(new Sentinel(instance, accounts).start())
        : Optional.empty();
  }

  /**
   * On SIGTERM, Redis waits for its replicas and writes a snapshot if it has save points. A cluster
   * master fails over first.
   */
  @Override
  public StopRequest stop(Instance instance, Duration budget) {
    if (RedisEngine.isCluster(instance.mode())) {
      RedisFarewell.handOver(instance, accounts, budget.dividedBy(3));
    }
    persistence.beforeStop(instance);
    return new StopRequest(StopRequest.Signal.TERM, budget);
  }

  @Override
  public Health probe(Instance instance) {
    Health health =
        loginCheck.addTo(probe.run(instance), new AdministratorLoginCheck(instance, accounts)::run);
    return health.ready() ? certificate.refresh(instance, health) : health;
  }

  @Override
  public boolean awaitNews(Instance instance, Duration limit) {
    return RedisEngine.hasSentinels(instance.mode())
        ? news.await(instance, limit)
        : probe.awaitSilence(instance, limit);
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
    news.close();
    loginCheck.close();
  }
}
