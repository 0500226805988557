package io.upm.plugin.mysql.engine;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.PeriodicAdvice;
import io.upm.plugin.kit.config.UnlistedSettings;
import io.upm.plugin.kit.standby.StandbyAgent;
import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.MysqlPrograms;
import io.upm.plugin.mysql.account.LoginWatch;
import io.upm.plugin.mysql.account.MysqlLivePasswords;
import io.upm.plugin.mysql.account.SuperuserWatch;
import io.upm.plugin.mysql.activity.MysqlActivity;
import io.upm.plugin.mysql.client.BackgroundWork;
import io.upm.plugin.mysql.client.BlockingWriters;
import io.upm.plugin.mysql.client.MonitoringLogins;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.clone.ClonePrecheck;
import io.upm.plugin.mysql.config.MallocArenas;
import io.upm.plugin.mysql.event.EventRefresh;
import io.upm.plugin.mysql.live.LiveVariables;
import io.upm.plugin.mysql.live.OptionFile;
import io.upm.plugin.mysql.live.StartupTimeZone;
import io.upm.plugin.mysql.live.VariableChanges;
import io.upm.plugin.mysql.metric.MysqlMetrics;
import io.upm.spi.action.ClonedServer;
import io.upm.spi.action.RecoveryActions;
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
import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.instance.StopRequest;
import io.upm.spi.metric.EngineMetrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Initializes, starts, stops and probes a MySQL server. */
public final class MysqlLifecycle implements EngineLifecycle {
  private static final Duration REOPEN_TIMEOUT = Duration.ofSeconds(3);

  /** Nothing may change the restored data. Persisted variables would override the command line. */
  private static final List<String> TEMPORARY_SERVER_OPTIONS =
      List.of(
          "--persisted-globals-load=OFF", "--event-scheduler=DISABLED", "--skip-replica-start=ON");

  private final Accounts accounts;
  private final Initialization initialization;
  private final MysqlProbe probe;
  private final LiveVariables variables;
  private final MysqlLivePasswords passwords;
  private final MysqlMetrics metrics;
  private final ServerCertificate certificate;
  private final HeldStart start;
  private final BackgroundWork archiver;
  private final PeriodicAdvice diskSpace;
  private final PeriodicAdvice tableEngines;
  private final LoginWatch logins;
  private final MonitoringLogins adviceLogins = new MonitoringLogins();
  private final StandbyAgent standby;
  private final SuperuserWatch superuser;
  private final DataVersion dataVersion;
  private final ImageRehearsal upgradeCheck;

  public MysqlLifecycle(
      AgentContext context,
      EventRefresh news,
      HeldStart start,
      NewDataStep initSql,
      BackgroundWork archiver,
      StandbyAgent standby,
      ImageRehearsal upgradeCheck) {
    this.upgradeCheck = upgradeCheck;
    this.dataVersion = new DataVersion(new InstalledServer(context.processes()));
    this.standby = standby;
    this.archiver = archiver;
    this.diskSpace = new PeriodicAdvice(context.clock());
    this.tableEngines = new PeriodicAdvice(context.clock());
    this.start = start;
    this.superuser = new SuperuserWatch(context.accounts(), context.clock());
    this.accounts = context.accounts();
    this.initialization = new Initialization(context, initSql);
    this.probe = new MysqlProbe(context, news);
    this.variables = new LiveVariables(context.accounts());
    this.passwords = new MysqlLivePasswords(context.accounts());
    this.metrics = new MysqlMetrics(context.accounts(), context.clock());
    this.certificate = new ServerCertificate(context);
    this.logins = new LoginWatch(context.accounts(), context.clock());
  }

  /** First completes an interrupted data swap, whose data would otherwise be considered lost. */
  @Override
  public boolean isInitialized(Instance instance) {
    MysqlDataLayout layout = MysqlDataLayout.of(instance);
    layout.exchange().finish();
    return Initialization.isDone(layout);
  }

  @Override
  public void initialize(Instance instance) {
    if (isInitialized(instance) || !seedStandby(instance)) {
      initialization.run(instance);
    }
  }

  private boolean seedStandby(Instance instance) {
    prepareDirectories(instance);
    return standby.initialize(instance);
  }

  @Override
  public Map<String, String> control(Instance instance, Map<String, String> request) {
    return standby
        .control(instance, request)
        .or(() -> ClonePrecheck.answer(instance, accounts, request))
        .or(() -> BlockingWriters.answer(instance, accounts, request))
        .orElseGet(() -> EngineLifecycle.super.control(instance, request));
  }

  /** The server checks that its directories exist, so they are created even before it has data. */
  @Override
  public Optional<ProcessSpec> checkConfig(Instance instance, Path candidate) {
    prepareDirectories(instance);
    return Optional.of(
        new ProcessSpec(
            List.of(
                "mysqld",
                "--defaults-file=" + candidate.resolve(MysqlDataLayout.OPTIONS),
                "--validate-config"),
            Map.of(),
            candidate));
  }

  @Override
  public List<ImageRequirement> imageRequirements(Instance instance) {
    return MysqlPrograms.required();
  }

  @Override
  public Optional<Health> awaits(Instance instance) {
    return dataVersion.holdStatus(instance).or(() -> start.holdStatus(instance));
  }

  @Override
  public Optional<EngineVersion> dataVersion(Instance instance) {
    return dataVersion.oldestReader(instance);
  }

  @Override
  public void checkUpgrade(Instance instance, EngineVersion from) {
    upgradeCheck.rehearse(instance);
  }

  @Override
  public ProcessSpec start(Instance instance) {
    MysqlDataLayout layout = MysqlDataLayout.of(instance);
    layout.exchange().finish();
    prepareDirectories(instance);
    FileWork.run("a socket can't be removed", () -> removeStaleSockets(layout));
    FileWork.run("the binary log can't be truncated", () -> BinlogTruncation.finish(layout));
    List<String> replicaOptions =
        FileWork.get("the last shutdown can't be checked", () -> ReplicaStart.prepare(instance));
    certificate.forget();
    superuser.forget();
    UnlistedSettings.forget(instance);
    return new ProcessSpec(
        command(instance, replicaOptions),
        MallocArenas.environment(instance.limits(), instance.settings()),
        instance.layout().data());
  }

  private static List<String> command(Instance instance, List<String> replicaOptions) {
    MysqlDataLayout layout = MysqlDataLayout.of(instance);
    var command = new ArrayList<>(List.of("mysqld", "--defaults-file=" + layout.options()));
    command.addAll(StartupTimeZone.options(instance));
    command.addAll(ServerCertificate.startOptions(instance));
    if (Files.exists(layout.options())) {
      command.addAll(VariableChanges.minimumConnections(OptionFile.in(instance.layout().config())));
    }
    DirectoryId.of(layout.server()).ifPresent(id -> command.add("--server-id=" + id));
    command.addAll(replicaOptions);
    if (RecoveryActions.isTemporary(instance)) {
      command.addAll(TEMPORARY_SERVER_OPTIONS);
    } else if (ClonedServer.isClone(instance)) {
      command.add("--event-scheduler=DISABLED");
    }
    return List.copyOf(command);
  }

  /**
   * After a crash, the socket's lock file names a PID that another process may have by now, because
   * a container uses few PIDs. The server would then refuse to start. The lock on its data files
   * still keeps it from running twice.
   */
  private static void removeStaleSockets(MysqlDataLayout layout) throws IOException {
    for (Path socket : List.of(layout.socket(), layout.socketX())) {
      Files.deleteIfExists(socket);
      Files.deleteIfExists(socket.resolveSibling(socket.getFileName() + ".lock"));
    }
  }

  private static void prepareDirectories(Instance instance) {
    FileWork.run(
        "a directory can't be created",
        () -> Initialization.prepareDirectories(MysqlDataLayout.of(instance)));
  }

  /** The server closes its connections and flushes its data, which may take minutes. */
  @Override
  public StopRequest stop(Instance instance, Duration budget) {
    if (MysqlEngine.replicates(instance.mode())
        && MysqlShutdown.flushRelayLog(instance, accounts)) {
      // It may have become an in-sync replica since the last probe, which its next start must know.
      probe.run(instance);
    }
    return new StopRequest(MysqlShutdown.prepare(instance, accounts), budget);
  }

  @Override
  public Health probe(Instance instance) {
    Health health = probe.run(instance);
    if (!RecoveryActions.isTemporary(instance)) {
      // A source passes its archiver's report on to its standbys.
      health =
          standby.onProbe(instance, health.alive() ? archiver.onProbe(instance, health) : health);
    }
    if (!health.alive()) {
      return health;
    }
    health = metrics.onProbe(instance, health);
    if (instance.peers().size() > 1 && MysqlEngine.sharesData(instance.mode())) {
      health = diskSpace.addTo(health, MysqlDataLayout.of(instance).exchange()::recloneAdvice);
      health =
          tableEngines.addTo(health, () -> ClonePrecheck.advice(instance, accounts, adviceLogins));
    }
    Health refreshed = superuser.reconcile(instance, certificate.refresh(instance, health));
    return logins
        .advice(instance)
        .map(advice -> refreshed.withFact(Health.ADVICE + "administrator", advice))
        .orElse(refreshed);
  }

  @Override
  public boolean awaitNews(Instance instance, Duration timeout) {
    return probe.awaitSilence(timeout);
  }

  @Override
  public Optional<LiveParameters> live() {
    return Optional.of(variables);
  }

  @Override
  public Optional<LiveAccounts> liveAccounts() {
    return Optional.of(passwords);
  }

  @Override
  public Optional<EngineMetrics> metrics() {
    return Optional.of(metrics);
  }

  /** The error log goes to standard error. */
  @Override
  public List<Path> logs(Instance instance) {
    MysqlDataLayout layout = MysqlDataLayout.of(instance);
    return List.of(layout.slowLog(), layout.generalLog());
  }

  @Override
  public boolean rotatesLogs() {
    return true;
  }

  @Override
  public void reopenLogs(Instance instance) {
    try (MysqlSession session =
        MysqlSession.open(MysqlLogin.administrator(instance, accounts), REOPEN_TIMEOUT)) {
      session.run("FLUSH NO_WRITE_TO_BINLOG SLOW LOGS");
      session.run("FLUSH NO_WRITE_TO_BINLOG GENERAL LOGS");
    } catch (SQLException e) {
      throw MysqlFailure.queryFailed(e);
    }
  }

  @Override
  public void close() {
    standby.close();
    archiver.close();
    diskSpace.close();
    tableEngines.close();
    superuser.close();
    probe.close();
    metrics.close();
  }

  @Override
  public Optional<EngineActivity> activity() {
    return Optional.of(new MysqlActivity(accounts));
  }
}
