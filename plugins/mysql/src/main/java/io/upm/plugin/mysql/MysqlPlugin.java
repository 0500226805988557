package io.upm.plugin.mysql;

import io.upm.plugin.kit.action.DeclaredUsers;
import io.upm.plugin.kit.activity.AffectedClients;
import io.upm.plugin.kit.backup.VerifyBackup;
import io.upm.plugin.kit.config.RequireTlsDefault;
import io.upm.plugin.kit.importing.ImportActions;
import io.upm.plugin.kit.ownership.TakeOverFolder;
import io.upm.plugin.kit.recovery.RecoverySteps;
import io.upm.plugin.kit.standby.StandbyAgent;
import io.upm.plugin.kit.volume.DiscardReplaced;
import io.upm.plugin.mysql.action.CheckData;
import io.upm.plugin.mysql.action.CutLog;
import io.upm.plugin.mysql.action.GtidPurge;
import io.upm.plugin.mysql.action.LoadTimeZones;
import io.upm.plugin.mysql.action.MysqlSetVariable;
import io.upm.plugin.mysql.activity.MysqlPlainClients;
import io.upm.plugin.mysql.activity.MysqlSessionSignals;
import io.upm.plugin.mysql.backup.CloneUnit;
import io.upm.plugin.mysql.backup.FullBackup;
import io.upm.plugin.mysql.backup.LogicalBackup;
import io.upm.plugin.mysql.backup.MysqlRestore;
import io.upm.plugin.mysql.backup.MysqlSnapshots;
import io.upm.plugin.mysql.backup.PhysicalBackup;
import io.upm.plugin.mysql.backup.RestoreDatabase;
import io.upm.plugin.mysql.backup.pitr.BinlogAccidents;
import io.upm.plugin.mysql.backup.pitr.BinlogArchiver;
import io.upm.plugin.mysql.backup.pitr.BinlogBackup;
import io.upm.plugin.mysql.backup.pitr.FlushBinlogs;
import io.upm.plugin.mysql.backup.pitr.MysqlDiscardBackup;
import io.upm.plugin.mysql.bootstrap.MysqlInitSql;
import io.upm.plugin.mysql.config.MysqlConfig;
import io.upm.plugin.mysql.config.MysqlParameters;
import io.upm.plugin.mysql.config.MysqlRevisedDefaults;
import io.upm.plugin.mysql.config.UnsupportedOptions;
import io.upm.plugin.mysql.engine.BinlogTruncation;
import io.upm.plugin.mysql.engine.DataReplacement;
import io.upm.plugin.mysql.engine.HeldStart;
import io.upm.plugin.mysql.engine.MysqlLifecycle;
import io.upm.plugin.mysql.event.EnableEvents;
import io.upm.plugin.mysql.event.EventRefresh;
import io.upm.plugin.mysql.group.MysqlGroupReplication;
import io.upm.plugin.mysql.group.ReplicationOrGroup;
import io.upm.plugin.mysql.importing.MysqlImporter;
import io.upm.plugin.mysql.provision.ApplyDatabase;
import io.upm.plugin.mysql.provision.ApplyUser;
import io.upm.plugin.mysql.provision.DropDatabase;
import io.upm.plugin.mysql.provision.DropUser;
import io.upm.plugin.mysql.provision.EndUserSessions;
import io.upm.plugin.mysql.recovery.MysqlRecoveryEngine;
import io.upm.plugin.mysql.recovery.RecoveredEvents;
import io.upm.plugin.mysql.standby.MysqlStandby;
import io.upm.plugin.mysql.standby.MysqlStandbySteps;
import io.upm.plugin.mysql.upgrade.LiveDataCheck;
import io.upm.plugin.mysql.upgrade.TargetImageCheck;
import io.upm.spi.EnginePlugin;
import io.upm.spi.RuntimeContext;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.BackupProfile;
import io.upm.spi.capability.ActivityCapability;
import io.upm.spi.capability.BackupCapability;
import io.upm.spi.capability.Capability;
import io.upm.spi.capability.UpgradeCheckCapability;
import io.upm.spi.config.ConfigRenderer;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.ConnectionProfile;
import io.upm.spi.engine.ConnectionRequest;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.engine.Ownership;
import io.upm.spi.engine.RevisedDefault;
import io.upm.spi.engine.SelfTestProfile;
import io.upm.spi.engine.SetDefaults;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.ClientShell;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.ShellRequest;
import io.upm.spi.topology.TopologyManager;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The plugin for MySQL 8.0, 8.4 and 9.x. */
public final class MysqlPlugin implements EnginePlugin {
  private final MysqlConfig config = new MysqlConfig();
  private final EventRefresh news = new EventRefresh();
  private final HeldStart start = new HeldStart();
  private volatile Optional<BinlogArchiver> archiver = Optional.empty();
  private volatile Optional<StandbyAgent> standby = Optional.empty();

  @Override
  public EngineDescriptor descriptor() {
    return MysqlEngine.DESCRIPTOR;
  }

  @Override
  public ParameterCatalog parameters(EngineVersion version) {
    return MysqlParameters.open(version);
  }

  @Override
  public Optional<String> insteadOfParameter(String name, EngineVersion version) {
    return UnsupportedOptions.advice(name, version);
  }

  @Override
  public Optional<String> versionObstacle(EngineVersion from, EngineVersion to) {
    return VersionPath.obstacle(from, to);
  }

  /** Without its only semi-synchronous replica, a waiting commit on the source blocks the clone. */
  @Override
  public boolean reclonesConvertedUnits(String mode, int units) {
    return MysqlEngine.sharesData(mode) && !(mode.equals(MysqlEngine.SEMI_SYNC) && units < 3);
  }

  /**
   * Oracle maintains an LTS series for eight years, and an innovation release until the next
   * quarter's release (manual, 1.3).
   */
  @Override
  public Optional<LocalDate> endOfLife(EngineVersion version) {
    YearMonth last;
    if (version.before("8.4")) {
      last = YearMonth.of(2026, 4);
    } else if (version.before("9.0")) {
      last = YearMonth.of(2032, 4);
    } else if (version.before("9.7")) {
      last = YearMonth.of(2024, 10).plusMonths(3L * version.at(1));
    } else {
      last = YearMonth.of(2034, 4);
    }
    return Optional.of(last.atEndOfMonth());
  }

  @Override
  public boolean refillsEmptyUnits(String mode) {
    return mode.equals(MysqlEngine.ASYNC) || mode.equals(MysqlEngine.SEMI_SYNC);
  }

  @Override
  public Optional<BackupProfile> backupProfile(String mode) {
    return Optional.of(new BackupProfile(LogicalBackup.NAME, BinlogBackup.NAME, Map.of()));
  }

  @Override
  public Set<String> accessParameters() {
    return Set.of("require_secure_transport", "require_tls", "superuser_networks");
  }

  @Override
  public List<RevisedDefault> revisedDefaults() {
    return MysqlRevisedDefaults.ALL;
  }

  @Override
  public Optional<BackupProfile> backupProfileOfNewSets(String mode) {
    return Optional.of(
        new BackupProfile(FullBackup.NAME, BinlogBackup.NAME, BinlogArchiver.VARIABLES));
  }

  @Override
  public Optional<SetDefaults> unitSetDefaults() {
    return Optional.of(
        new SetDefaults(
            "8.4.11",
            MysqlEngine.ASYNC,
            MysqlEngine.SEMI_SYNC,
            new Limits(1L << 30, 100),
            /* tls= */ true));
  }

  @Override
  public Optional<ConnectionProfile> connectionProfile(ConnectionRequest request) {
    return Optional.of(MysqlConnection.profile(request));
  }

  @Override
  public boolean bypassesProxy(Map<String, String> userOptions) {
    return DeclaredUsers.isTrue(userOptions.get("replication"));
  }

  @Override
  public Optional<Ownership> ownership(String database, String user) {
    return Optional.of(MysqlConnection.ownership(database));
  }

  @Override
  public Optional<ClientShell> shell(ShellRequest request) {
    return Optional.of(MysqlShell.of(request));
  }

  @Override
  public Optional<SelfTestProfile> selfTest() {
    return Optional.of(MysqlSelfTestStatements.profile());
  }

  @Override
  public ConfigRenderer config() {
    return config;
  }

  @Override
  public EngineLifecycle lifecycle(AgentContext context) {
    var created = new BinlogArchiver(context);
    archiver = Optional.of(created);
    var standbyAgent = new StandbyAgent(context, new MysqlStandby(context, created));
    standby = Optional.of(standbyAgent);
    return new MysqlLifecycle(
        context,
        news,
        start,
        new MysqlInitSql(context),
        created,
        standbyAgent,
        new TargetImageCheck(context));
  }

  @Override
  public List<Capability> capabilities(AgentContext context) {
    var restore = new MysqlRestore(context.clock());
    return List.of(
        new BackupCapability(
            List.of(
                new LogicalBackup(context.clock()),
                new PhysicalBackup(context.clock()),
                new FullBackup(context.clock()),
                new BinlogBackup(context.clock())),
            restore,
            new MysqlDiscardBackup(context.clock()),
            List.of(new VerifyBackup(MysqlEngine.DESCRIPTOR), new CheckData())),
        new FlushBinlogs(() -> archiver.orElseThrow()),
        new MysqlSnapshots(context.clock()),
        new RecoverySteps(
            MysqlEngine.DESCRIPTOR,
            new MysqlRecoveryEngine(news),
            new BinlogAccidents(),
            Optional.of(restore),
            context.clock()),
        new ImportActions(MysqlImporter::new, mode -> !mode.equals(MysqlEngine.GROUP_REPLICATION)),
        new MysqlStandbySteps(() -> standby.orElseThrow(), () -> archiver.orElseThrow()),
        ActivityCapability.readOnly()
            .withCancel(MysqlSessionSignals::cancel)
            .withTerminate(MysqlSessionSignals::terminate),
        UpgradeCheckCapability.of(LiveDataCheck::run));
  }

  @Override
  public List<AgentAction<?>> actions(AgentContext context) {
    return List.of(
        new MysqlSetVariable(),
        new AffectedClients(Map.of(RequireTlsDefault.NAME, MysqlPlainClients::find)),
        new GtidPurge(),
        new LoadTimeZones(),
        new TakeOverFolder(() -> standby.orElseThrow()),
        new CloneUnit(context.clock()),
        new CutLog(start, context.clock()),
        new RestoreDatabase(),
        new EnableEvents(news, RecoveredEvents::findReplicated),
        new DiscardReplaced(DataReplacement.DIVERGED, BinlogTruncation.ASIDE_PREFIX),
        new ApplyDatabase(),
        new DropDatabase(),
        new ApplyUser(),
        new DropUser(),
        new EndUserSessions());
  }

  @Override
  public List<TopologyManager<?, ?>> topologies(RuntimeContext context) {
    return List.of(new ReplicationOrGroup(), new MysqlGroupReplication());
  }
}
