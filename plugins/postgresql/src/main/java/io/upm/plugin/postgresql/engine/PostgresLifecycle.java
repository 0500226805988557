package io.upm.plugin.postgresql.engine;

import io.upm.plugin.kit.volume.DataExchange;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.archive.SummarizerWatch;
import io.upm.plugin.postgresql.archive.WalArchiver;
import io.upm.plugin.postgresql.live.PostgresLiveSettings;
import io.upm.plugin.postgresql.live.RolePasswords;
import io.upm.plugin.postgresql.metric.PostgresMetrics;
import io.upm.plugin.postgresql.upgrade.DataFitting;
import io.upm.plugin.postgresql.upgrade.Preparation;
import io.upm.plugin.postgresql.upgrade.RebuildIndexes;
import io.upm.spi.action.ActionResult;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.LiveAccounts;
import io.upm.spi.instance.LiveParameters;
import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.instance.StopRequest;
import io.upm.spi.metric.EngineMetrics;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Initializes, starts, stops and probes a PostgreSQL server. */
public final class PostgresLifecycle implements EngineLifecycle {
  private final AgentContext context;
  private final PostgresProbe probe;
  private final WalArchiver archiver;
  private final SummarizerWatch summarizer;
  private final PostgresMetrics metrics;
  private final ServerUpkeep upkeep;
  private final RolePasswords passwords;

  public PostgresLifecycle(AgentContext context) {
    this.context = context;
    this.archiver = new WalArchiver(context);
    this.summarizer = new SummarizerWatch(context);
    this.probe = new PostgresProbe(context);
    this.metrics = new PostgresMetrics(context, archiver::figures);
    this.upkeep = new ServerUpkeep(context.accounts(), metrics);
    this.passwords = new RolePasswords(context.accounts());
  }

  @Override
  public boolean isInitialized(Instance instance) {
    DataExchange exchange = PostgresLayout.of(instance).exchange();
    exchange.finish();
    return exchange.hasData();
  }

  @Override
  public void initialize(Instance instance) {
    if (!isInitialized(instance)) {
      beginAnew(instance);
    }
  }

  /** Existing data is moved aside. */
  private void beginAnew(Instance instance) {
    PostgresLayout.of(instance)
        .exchange()
        .replace(
            DataExchange.REPLACED,
            0,
            context.clock(),
            (made, _) -> {
              Initdb.make(instance, context.processes(), context.accounts(), made);
              DataFitting.recordSortRules(instance, context, made);
              if (PostgresEngine.replicates(instance.mode())) {
                StandbyStart.mark(made, StandbyStart.BLANK);
              }
              return new ActionResult("initialised", Map.of());
            });
  }

  @Override
  public ProcessSpec start(Instance instance) {
    archiver.follow(instance);
    boolean hasData = isInitialized(instance);
    ProcessSpec server = ServerStart.prepare(instance, context.accounts());
    if (!hasData) {
      // The server exits at once, and logs the reason.
      return server;
    }
    new DataFitting(instance, context, () -> beginAnew(instance)).run();
    return new StandbyStart(instance, context.processes()).adapt(server);
  }

  @Override
  public Optional<Health> awaits(Instance instance) {
    return StandbyStart.awaits(instance);
  }

  /** Requests a fast shutdown. SIGTERM would wait until the last client has disconnected. */
  @Override
  public StopRequest stop(Instance instance, Duration budget) {
    probe.repairRolesBeforeStop(instance);
    new LogicalSenders(instance, context).terminateDuringShutdown();
    return new StopRequest(StopRequest.Signal.INT, budget);
  }

  @Override
  public Health probe(Instance instance) {
    archiver.follow(instance);
    Health health = upkeep.tell(instance, new Preparation(instance).tell(probe.run(instance)));
    return archiver.tell(summarizer.report(instance, RebuildIndexes.report(instance, health)));
  }

  @Override
  public Optional<ProcessSpec> checkConfig(Instance instance, Path candidate) {
    return Optional.of(new CandidateCheck(instance, context.processes()).prepare(candidate));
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
    archiver.close();
    summarizer.close();
    metrics.close();
    probe.close();
  }
}
