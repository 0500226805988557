package io.upm.plugin.postgresql.engine;

import io.upm.plugin.kit.PeerVerification;
import io.upm.plugin.kit.PeriodicAdvice;
import io.upm.plugin.kit.standby.StandbyAgent;
import io.upm.plugin.kit.standby.StandbyEngine;
import io.upm.plugin.kit.volume.DataExchange;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.account.RolePasswords;
import io.upm.plugin.postgresql.activity.PostgresActivity;
import io.upm.plugin.postgresql.archive.SummarizerWatch;
import io.upm.plugin.postgresql.archive.WalArchiver;
import io.upm.plugin.postgresql.live.PostgresLiveSettings;
import io.upm.plugin.postgresql.live.UpmAddresses;
import io.upm.plugin.postgresql.metric.PostgresMetrics;
import io.upm.plugin.postgresql.upgrade.DataCompatibility;
import io.upm.plugin.postgresql.upgrade.PostgresImageCheck;
import io.upm.plugin.postgresql.upgrade.RebuildIndexes;
import io.upm.plugin.postgresql.upgrade.UpgradePreparation;
import io.upm.spi.action.ActionResult;
import io.upm.spi.activity.EngineActivity;
import io.upm.spi.engine.EngineVersion;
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
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Initializes, starts, stops and probes a PostgreSQL server. */
public final class PostgresLifecycle implements EngineLifecycle {
  private final AgentContext context;
  private final PostgresProbe probe;
  private final WalArchiver archiver;
  private final PeriodicAdvice diskSpace;
  private final SummarizerWatch summarizer;
  private final PostgresMetrics metrics;
  private final ServerMaintenance upkeep;
  private final RolePasswords passwords;
  private final UpmAddresses addresses;
  private final StandbyAgent standby;
  private final HeldPrimaryStart heldStart;
  private final UnloggedRowsWatch unloggedRows = new UnloggedRowsWatch();
  private volatile boolean hasAnswered;

  public PostgresLifecycle(AgentContext context, StandbyEngine standbyEngine) {
    this.context = context;
    this.diskSpace = new PeriodicAdvice(context.clock());
    this.archiver = new WalArchiver(context);
    this.probe = new PostgresProbe(context);
    this.metrics = new PostgresMetrics(context, archiver::metricValues);
    this.summarizer = new SummarizerWatch(context, metrics.session());
    this.upkeep = new ServerMaintenance(context.accounts(), metrics);
    this.passwords = new RolePasswords(context.accounts());
    this.addresses = new UpmAddresses(context.processes(), context.accounts());
    this.standby = new StandbyAgent(context, standbyEngine);
    this.heldStart = new HeldPrimaryStart(context);
  }

  public HeldPrimaryStart heldStart() {
    return heldStart;
  }

  public StandbyAgent standby() {
    return standby;
  }

  public WalArchiver archiver() {
    return archiver;
  }

  @Override
  public boolean isInitialized(Instance instance) {
    DataExchange exchange = PostgresLayout.of(instance).exchange();
    exchange.finish();
    return exchange.hasData();
  }

  @Override
  public void initialize(Instance instance) {
    if (!isInitialized(instance) && !standby.initialize(instance)) {
      createDataDirectory(instance, PostgresInitSql.dueFor(instance, context));
    }
  }

  /** Existing data is moved aside. */
  private void createDataDirectory(Instance instance, Optional<PostgresInitSql> initSql) {
    PostgresLayout.of(instance)
        .exchange()
        .replace(
            DataExchange.REPLACED,
            0,
            context.clock(),
            (directory, _) -> {
              Initdb.create(instance, context.processes(), context.accounts(), directory);
              if (initSql.isPresent()) {
                initSql.get().run(directory);
              }
              DataCompatibility.recordCollationVersions(instance, context, directory);
              if (PostgresEngine.isReplicated(instance.mode())) {
                StandbyStart.markData(
                    directory, initSql.isPresent() ? StandbyStart.SCRIPTED : StandbyStart.EMPTY);
              }
              return new ActionResult("initialised", Map.of());
            });
  }

  @Override
  public ProcessSpec start(Instance instance) {
    archiver.update(instance);
    boolean hasData = isInitialized(instance);
    ProcessSpec server = ServerStart.prepare(instance, context.accounts());
    if (!hasData) {
      // The server exits at once, and logs the reason.
      return server;
    }
    if (hasAnswered) {
      SuccessorHeadStart.await(instance);
    }
    new DataCompatibility(
            instance,
            context,
            () -> createDataDirectory(instance, Optional.empty()),
            () -> StandbyStart.isEmptyMember(instance))
        .run();
    return new StandbyStart(instance, context.processes()).prepareStart(server, heldStart);
  }

  @Override
  public List<ImageRequirement> imageRequirements(Instance instance) {
    return new PostgresImageRequirements(instance).all();
  }

  @Override
  public Optional<Health> awaits(Instance instance) {
    return StandbyStart.awaits(instance)
        .or(() ->
            DataCompatibility.awaits(instance).filter(_ -> !StandbyStart.isEmptyMember(instance)))
        .or(() -> heldStart.awaits(instance, health -> standby.onProbe(instance, health)));
  }

  /** Requests a fast shutdown. SIGTERM would wait until the last client has disconnected. */
  @Override
  public StopRequest stop(Instance instance, Duration timeout) {
    probe.repairRolesBeforeStop(instance);
    new LogicalSenders(instance, context, probe.session()).terminateDuringShutdown();
    return new StopRequest(StopRequest.Signal.INT, timeout);
  }

  @Override
  public Health probe(Instance instance) {
    addresses.refreshInBackground(instance);
    archiver.update(instance);
    Health health =
        upkeep.report(instance, new UpgradePreparation(instance).report(probe.run(instance)));
    if (health.alive()) {
      hasAnswered = true;
    }
    health = unloggedRows.report(instance, health);
    // A source passes its archiver's report on to its standbys.
    health =
        PeerVerification.addFacts(
            instance,
            standby.onProbe(instance, archiver.report(health)),
            context.clock().instant());
    if (instance.peers().size() > 1 && PostgresEngine.isReplicated(instance.mode())) {
      health = diskSpace.addTo(health, PostgresLayout.of(instance).exchange()::recloneAdvice);
    }
    return summarizer.report(instance, RebuildIndexes.report(instance, health));
  }

  @Override
  public Optional<ProcessSpec> checkConfig(Instance instance, Path candidate) {
    return Optional.of(new CandidateCheck(instance, context.processes()).prepare(candidate));
  }

  @Override
  public void checkUpgrade(Instance instance, EngineVersion from) {
    new PostgresImageCheck(instance, context).run(from);
  }

  @Override
  public Optional<EngineVersion> dataVersion(Instance instance) {
    return DataCompatibility.dataVersion(instance);
  }

  @Override
  public Map<String, String> control(Instance instance, Map<String, String> request) {
    return standby
        .control(instance, request)
        .orElseGet(() -> addresses.admitRuntime(instance, request));
  }

  @Override
  public Optional<LiveParameters> live() {
    return Optional.of(new PostgresLiveSettings(context.accounts(), context.processes()));
  }

  @Override
  public Optional<LiveAccounts> liveAccounts() {
    return Optional.of(passwords);
  }

  @Override
  public Optional<EngineMetrics> metrics() {
    return Optional.of(metrics);
  }

  @Override
  public void close() {
    standby.close();
    addresses.close();
    diskSpace.close();
    archiver.close();
    summarizer.close();
    metrics.close();
    probe.close();
  }

  @Override
  public Optional<EngineActivity> activity() {
    return Optional.of(new PostgresActivity(context.accounts()));
  }
}
