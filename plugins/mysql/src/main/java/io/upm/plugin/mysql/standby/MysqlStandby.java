package io.upm.plugin.mysql.standby;

import io.upm.plugin.kit.archive.LogArchiveSettings;
import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.standby.ConfiguredParameters;
import io.upm.plugin.kit.standby.ReplayLimit;
import io.upm.plugin.kit.standby.SetHistories;
import io.upm.plugin.kit.standby.StandbyEngine;
import io.upm.plugin.kit.standby.StandbyProgress;
import io.upm.plugin.kit.standby.Upstream;
import io.upm.plugin.kit.standby.password.ServerPasswords;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.backup.MysqlRestore;
import io.upm.plugin.mysql.backup.pitr.ArchivedBackup;
import io.upm.plugin.mysql.backup.pitr.BinlogArchiver;
import io.upm.plugin.mysql.backup.pitr.BinlogFeed;
import io.upm.plugin.mysql.backup.pitr.LastAppliedCommit;
import io.upm.plugin.mysql.backup.pitr.MysqlRestoreRules;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlClients;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlHealthFacts;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.config.MysqlParameters;
import io.upm.plugin.mysql.config.OptionValue;
import io.upm.plugin.mysql.config.UnlistedOptions;
import io.upm.plugin.mysql.config.UpmParameters;
import io.upm.plugin.mysql.event.EventFailover;
import io.upm.plugin.mysql.live.OptionFile;
import io.upm.plugin.mysql.provision.MysqlServerPasswords;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.Account;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.store.ObjectStore;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** MySQL's part of a standby in another cluster. */
public final class MysqlStandby implements StandbyEngine {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final int LOCK_WAIT_SECONDS = 2;
  private static final String SERVER_UUID = "serverUuid";
  private static final String UNIT = "unit";
  private static final String DISABLED_EVENTS = "disabledEvents";

  private final AgentContext agent;
  private final BinlogArchiver archiver;
  private Optional<MysqlFollower> follower = Optional.empty();

  public MysqlStandby(AgentContext agent, BinlogArchiver archiver) {
    this.agent = agent;
    this.archiver = archiver;
  }

  @Override
  public String engine() {
    return MysqlEngine.DESCRIPTOR.engine();
  }

  @Override
  public List<Account> sharedAccounts() {
    return MysqlEngine.DESCRIPTOR.accounts();
  }

  @Override
  public Optional<ServerPasswords> storedPasswords() {
    return Optional.of(new MysqlServerPasswords());
  }

  @Override
  public LogArchiveSettings archive(Instance instance) {
    return BinlogArchiver.settingsOf(instance);
  }

  @Override
  public boolean isWritable(Health health) {
    return "false".equals(health.facts().get(MysqlHealthFacts.SUPER_READ_ONLY));
  }

  /** A replica may be of a later release series than its source, but not of an earlier one. */
  @Override
  public boolean canFollow(Instance instance, EngineVersion source) {
    return instance.version().atLeast(source.at(0) + "." + source.at(1));
  }

  @Override
  public Optional<Seed> findSeed(Upstream source, ObjectStore store) {
    return BinlogFeed.continuedBackup(
            new SetHistories(store, source.context()).read(source.folder()),
            store,
            MysqlFollower.reported(source),
            ReplayLimit.of(source, agent.clock().instant()))
        .map(full -> {
          MysqlRestoreRules.checkVersion(full.manifest().version(), source.instance().version());
          FoundBackup backup =
              FoundBackup.of(full.place(), full.manifest(), store, source.context());
          return context -> restore(backup, source, context);
        });
  }

  private ActionResult restore(FoundBackup backup, Upstream source, ActionContext context) {
    ActionResult result =
        new MysqlRestore(agent.clock()).seed(backup, source.passwords().getFirst(), context);
    new LastAppliedCommit(context.instance())
        .recordSeed(
            GtidSet.parse(result.values().getOrDefault(ArchivedBackup.GTID_SET, "")),
            Instant.parse(backup.manifest().ended()));
    return result;
  }

  @Override
  public Optional<ConfiguredParameters> parameters(Instance instance) {
    ParameterCatalog listed = MysqlParameters.of(instance.version());
    var values = new TreeMap<>(OptionFile.in(instance.layout().config()).options());
    values
        .keySet()
        .removeIf(name ->
            UnlistedOptions.isReserved(name, instance.version()) && listed.find(name).isEmpty());
    values.replaceAll((_, value) -> OptionValue.read(value));
    UpmParameters.configured(instance, UpmParameters.SUPERUSER_NETWORKS)
        .ifPresent(networks -> values.put(UpmParameters.SUPERUSER_NETWORKS, networks));
    return Optional.of(
        new ConfiguredParameters(
            MysqlParameters.open(instance.version()), values, Parameter::same));
  }

  @Override
  public Map<String, String> describePrimary(Instance instance, Health health) {
    try (MysqlSession session = open(instance)) {
      var values =
          new HashMap<>(
              Map.of(
                  MysqlFollower.GTIDS,
                  session.executed().toString(),
                  SERVER_UUID,
                  session.global("server_uuid"),
                  UNIT,
                  instance.identity().unit()));
      EventFailover.disabledByUsers(health)
          .ifPresent(events -> values.put(DISABLED_EVENTS, events));
      return values;
    } catch (SQLException e) {
      throw MysqlFailure.queryFailed(e);
    }
  }

  @Override
  public void flush(Instance instance) {
    var _ = archiver.flush(instance);
  }

  /** The clients go first, because their statements would block the change. */
  @Override
  public void fence(Instance instance) {
    try (MysqlSession session = open(instance)) {
      if (!session.isSuperReadOnly()) {
        MysqlClients.disconnectAll(session, instance.user(MysqlEngine.REPLICATION));
        makeReadOnly(session, instance);
      }
    } catch (SQLException e) {
      throw MysqlFailure.queryFailed(e);
    }
  }

  /** The clients are disconnected, so that they look for the new source. */
  static void makeReadOnly(MysqlSession session, Instance instance) throws SQLException {
    session.run("SET SESSION lock_wait_timeout = ?", LOCK_WAIT_SECONDS);
    session.run("SET GLOBAL super_read_only = ON");
    MysqlClients.disconnectAll(session, instance.user(MysqlEngine.REPLICATION));
  }

  @Override
  public StandbyProgress follow(Upstream source) {
    try {
      if (follower.isEmpty()) {
        follower = Optional.of(new MysqlFollower(agent, logIn(source), source.instance()));
      }
      return follower.orElseThrow().follow(source);
    } catch (SQLException e) {
      reset();
      throw PluginException.retryable(
          "The server can't follow its source: " + MysqlFailure.describeWithoutServerText(e), null);
    }
  }

  @Override
  public Map<String, String> release(Upstream source) {
    try {
      follower.orElseThrow().release(source);
      var facts = new HashMap<String, String>();
      source
          .report()
          .filter(report -> report.manifest().position().containsKey(DISABLED_EVENTS))
          .ifPresent(report -> {
            facts.put(DISABLED_EVENTS, report.value(DISABLED_EVENTS));
            facts.putAll(
                EventFailover.factsOf(
                    report.value(SERVER_UUID), report.value(UNIT), report.value(DISABLED_EVENTS)));
          });
      return facts;
    } catch (SQLException e) {
      throw MysqlFailure.queryFailed(e);
    } finally {
      reset();
    }
  }

  @Override
  public void reset() {
    follower.ifPresent(MysqlFollower::close);
    follower = Optional.empty();
  }

  private MysqlSession open(Instance instance) throws SQLException {
    return MysqlSession.open(MysqlLogin.administrator(instance, agent.accounts()), TIMEOUT);
  }

  private static MysqlSession logIn(Upstream source) throws SQLException {
    String user = source.instance().user(MysqlEngine.ADMIN);
    return source.logIn(
        user,
        password -> MysqlSession.open(MysqlLogin.local(source.instance(), user, password), TIMEOUT),
        MysqlFailure::isAccessDenied);
  }
}
