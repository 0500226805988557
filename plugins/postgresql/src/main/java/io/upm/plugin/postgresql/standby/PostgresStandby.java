package io.upm.plugin.postgresql.standby;

import io.upm.plugin.kit.archive.LogArchiveSettings;
import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.standby.ConfiguredParameters;
import io.upm.plugin.kit.standby.ReplayLimit;
import io.upm.plugin.kit.standby.StandbyEngine;
import io.upm.plugin.kit.standby.StandbyProgress;
import io.upm.plugin.kit.standby.Upstream;
import io.upm.plugin.kit.standby.password.ServerPasswords;
import io.upm.plugin.kit.volume.DataExchange;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.archive.ArchiveGeneration;
import io.upm.plugin.postgresql.archive.ArchiveSettings;
import io.upm.plugin.postgresql.archive.BaseBackups;
import io.upm.plugin.postgresql.archive.HandoverGuard;
import io.upm.plugin.postgresql.archive.WalArchive;
import io.upm.plugin.postgresql.archive.WalFeed;
import io.upm.plugin.postgresql.backup.BaseFiles;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.config.PostgresParameters;
import io.upm.plugin.postgresql.config.PostgresValues;
import io.upm.plugin.postgresql.config.SettingsFile;
import io.upm.plugin.postgresql.engine.StandbyStart;
import io.upm.plugin.postgresql.provision.PostgresServerPasswords;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import io.upm.spi.engine.Account;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.store.ObjectStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * PostgreSQL's part of a standby in another cluster. Both sets keep one archive generation, and
 * each promotion starts a timeline. A detached set starts a generation of its own.
 */
public final class PostgresStandby implements StandbyEngine {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final AgentContext agent;
  private Optional<PostgresFollower> follower = Optional.empty();

  public PostgresStandby(AgentContext agent) {
    this.agent = agent;
  }

  @Override
  public String engine() {
    return PostgresEngine.DESCRIPTOR.engine();
  }

  @Override
  public List<Account> sharedAccounts() {
    return PostgresEngine.DESCRIPTOR.accounts();
  }

  @Override
  public Optional<ServerPasswords> storedPasswords() {
    return Optional.of(new PostgresServerPasswords());
  }

  @Override
  public boolean enforcesSecret() {
    return true;
  }

  @Override
  public LogArchiveSettings archive(Instance instance) {
    return ArchiveSettings.of(instance);
  }

  @Override
  public boolean isWritable(Health health) {
    return health.role().equals("primary");
  }

  @Override
  public boolean canFollow(Instance instance, EngineVersion source) {
    return source.at(0) == PostgresEngine.majorVersion(instance);
  }

  @Override
  public Optional<Seed> findSeed(Upstream source, ObjectStore store) {
    String generation = source.report().orElseThrow().value(PostgresFollower.GENERATION);
    var archive = new WalArchive(source.folder(), generation, store);
    return ReplayLimit.chooseSeed(
            ReplayLimit.of(source, agent.clock().instant()),
            () -> BaseBackups.of(source.folder(), generation, store),
            base -> base.point().time(),
            base -> archive.replayPath(base.point()).gap().isEmpty())
        .map(base ->
            BaseFiles.of(
                FoundBackup.of(base.place(), base.manifest(), store, source.context()),
                source.context()))
        .map(files -> context -> restore(files, source, context));
  }

  private ActionResult restore(BaseFiles files, Upstream source, ActionContext context) {
    Instance instance = context.instance();
    return PostgresLayout.of(instance)
        .exchange()
        .replace(
            DataExchange.REPLACED,
            files.requiredBytes(),
            agent.clock(),
            (data, staging) -> {
              files.unpack(data, staging, context);
              StandbyStart.markData(data, StandbyStart.CLONED);
              StandbyStart.createStandbySignal(data);
              WalFeed.clear(instance);
              PostgresFollower.writeSettings(source, Duration.ZERO);
              return new ActionResult(
                  "the unit is seeded from " + files.backup().place(), Map.of());
            });
  }

  @Override
  public Map<String, String> describePrimary(Instance instance, Health health) {
    Map<String, String> row =
        query(
            instance,
            "SELECT %s AS snapshot, pg_walfile_name(pg_current_wal_insert_lsn()) AS file"
                .formatted(FollowingServer.SNAPSHOT));
    return Map.of(
        PostgresFollower.GENERATION,
        ArchiveGeneration.of(PostgresLayout.of(instance).data()),
        PostgresFollower.SNAPSHOT,
        row.getOrDefault("snapshot", ""),
        PostgresFollower.TIMELINE,
        Long.toString(Long.parseLong(row.getOrDefault("file", ""), 0, 8, 16)),
        // A long transaction writes WAL without changing the snapshot.
        "walFile",
        row.getOrDefault("file", ""));
  }

  @Override
  public Optional<ConfiguredParameters> parameters(Instance instance) {
    var values = new TreeMap<>(SettingsFile.read(PostgresLayout.of(instance).configuration()));
    values.keySet().removeIf(PostgresParameters::isReserved);
    values.remove(PostgresParameters.INIT_SQL);
    return Optional.of(
        new ConfiguredParameters(
            PostgresParameters.of(instance.version()), values, PostgresValues::same));
  }

  @Override
  public Optional<String> handoverObstacle(Instance instance) {
    return HandoverGuard.obstacle(instance);
  }

  @Override
  public void flush(Instance instance) {
    var _ = query(instance, "SELECT pg_switch_wal()");
  }

  /** The agent restarts the server, which then finds the signal file. */
  @Override
  public void fence(Instance instance) {
    Path data = PostgresLayout.of(instance).data();
    if (Files.notExists(data.resolve(StandbyStart.STANDBY_SIGNAL))) {
      requestShutdown(instance, agent);
      StandbyStart.createStandbySignal(data);
    }
  }

  /** The agent starts the server again. */
  static void requestShutdown(Instance instance, AgentContext agent) {
    Path data = PostgresLayout.of(instance).data();
    PostgresPrograms.of(instance)
        .run(
            agent.processes(),
            "pg_ctl",
            List.of("stop", "--pgdata=" + data, "--mode=fast", "--no-wait"),
            "",
            TIMEOUT);
  }

  @Override
  public StandbyProgress follow(Upstream source) {
    follower = follower.or(() -> Optional.of(new PostgresFollower(source.instance(), agent)));
    return follower.orElseThrow().follow(source);
  }

  @Override
  public Map<String, String> release(Upstream source) {
    try {
      return follower.orElseThrow().release(source);
    } finally {
      reset();
    }
  }

  @Override
  public void reset() {
    follower.ifPresent(PostgresFollower::close);
    follower = Optional.empty();
  }

  private Map<String, String> query(Instance instance, String sql) {
    try (var session = PostgresSession.openLocal(instance, agent.accounts(), TIMEOUT)) {
      return session.row(sql).orElseThrow();
    } catch (SQLException e) {
      throw PostgresFailure.queryFailed(e);
    }
  }
}
