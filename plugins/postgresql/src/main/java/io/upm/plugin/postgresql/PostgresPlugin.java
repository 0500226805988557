package io.upm.plugin.postgresql;

import io.upm.plugin.kit.action.DeclaredUsers;
import io.upm.plugin.kit.activity.AffectedClients;
import io.upm.plugin.kit.config.RequireTlsDefault;
import io.upm.plugin.kit.importing.ImportActions;
import io.upm.plugin.kit.ownership.TakeOverFolder;
import io.upm.plugin.kit.recovery.RecoverySteps;
import io.upm.plugin.kit.volume.DiscardReplaced;
import io.upm.plugin.postgresql.activity.PostgresPlainClients;
import io.upm.plugin.postgresql.activity.PostgresSessionSignals;
import io.upm.plugin.postgresql.archive.ArchiveSettings;
import io.upm.plugin.postgresql.archive.BaseBackups;
import io.upm.plugin.postgresql.archive.DiscardOnceArchived;
import io.upm.plugin.postgresql.archive.FinishWalArchive;
import io.upm.plugin.postgresql.archive.WalAccidents;
import io.upm.plugin.postgresql.backup.BaseBackup;
import io.upm.plugin.postgresql.backup.CheckRelations;
import io.upm.plugin.postgresql.backup.DatabaseDump;
import io.upm.plugin.postgresql.backup.DiscardBase;
import io.upm.plugin.postgresql.backup.DumpRestore;
import io.upm.plugin.postgresql.backup.FlushWal;
import io.upm.plugin.postgresql.backup.PostgresRestore;
import io.upm.plugin.postgresql.backup.PostgresSnapshots;
import io.upm.plugin.postgresql.backup.VerifyBase;
import io.upm.plugin.postgresql.config.MisreadSettings;
import io.upm.plugin.postgresql.config.PostgresConfig;
import io.upm.plugin.postgresql.config.PostgresParameters;
import io.upm.plugin.postgresql.config.PostgresRevisedDefaults;
import io.upm.plugin.postgresql.engine.PostgresLifecycle;
import io.upm.plugin.postgresql.importing.PostgresImporter;
import io.upm.plugin.postgresql.live.PostgresSetVariable;
import io.upm.plugin.postgresql.online.PostgresOnlineUpgrade;
import io.upm.plugin.postgresql.provision.ApplyPostgresDatabase;
import io.upm.plugin.postgresql.provision.ApplyPostgresUser;
import io.upm.plugin.postgresql.provision.DropPostgresDatabase;
import io.upm.plugin.postgresql.provision.DropPostgresUser;
import io.upm.plugin.postgresql.provision.EndPostgresUserSessions;
import io.upm.plugin.postgresql.recovery.PostgresRecoveryEngine;
import io.upm.plugin.postgresql.replication.CloneStandby;
import io.upm.plugin.postgresql.replication.PostgresReplication;
import io.upm.plugin.postgresql.replication.ReleaseStart;
import io.upm.plugin.postgresql.replication.RestartAsStandby;
import io.upm.plugin.postgresql.standby.PostgresStandby;
import io.upm.plugin.postgresql.standby.PostgresStandbySteps;
import io.upm.plugin.postgresql.upgrade.DataCompatibility;
import io.upm.plugin.postgresql.upgrade.PrepareUpgrade;
import io.upm.plugin.postgresql.upgrade.PrimaryDataCheck;
import io.upm.plugin.postgresql.upgrade.RebuildIndexes;
import io.upm.plugin.postgresql.upgrade.UpgradePreparation;
import io.upm.spi.EnginePlugin;
import io.upm.spi.Problem;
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
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ShellRequest;
import io.upm.spi.topology.TopologyManager;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** PostgreSQL 15 to 18. */
public final class PostgresPlugin implements EnginePlugin {
  private volatile Optional<PostgresLifecycle> lifecycle = Optional.empty();

  @Override
  public EngineDescriptor descriptor() {
    return PostgresEngine.DESCRIPTOR;
  }

  @Override
  public ParameterCatalog parameters(EngineVersion version) {
    return PostgresParameters.of(version);
  }

  @Override
  public Optional<String> insteadOfParameter(String name, EngineVersion version) {
    return PostgresParameters.insteadOf(name, version);
  }

  @Override
  public List<Problem> misreadParameters(Map<String, String> values, EngineVersion version) {
    return MisreadSettings.find(values, version);
  }

  @Override
  public Optional<String> versionObstacle(EngineVersion from, EngineVersion to) {
    return DataCompatibility.obstacle(from, to);
  }

  @Override
  public boolean reclonesConvertedUnits(String mode, int units) {
    return PostgresEngine.isReplicated(mode);
  }

  /** A major version's last release is on the second Thursday of November, after five years. */
  @Override
  public Optional<LocalDate> endOfLife(EngineVersion version) {
    return switch (version.at(0)) {
      case 15 -> Optional.of(LocalDate.of(2027, 11, 11));
      case 16 -> Optional.of(LocalDate.of(2028, 11, 9));
      case 17 -> Optional.of(LocalDate.of(2029, 11, 8));
      case 18 -> Optional.of(LocalDate.of(2030, 11, 14));
      default -> Optional.empty();
    };
  }

  @Override
  public boolean refillsEmptyUnits(String mode) {
    return PostgresEngine.isReplicated(mode);
  }

  @Override
  public Optional<BackupProfile> backupProfile(String mode) {
    return Optional.of(new BackupProfile(BaseBackups.METHOD, "", ArchiveSettings.NAMES));
  }

  @Override
  public Set<String> accessParameters() {
    return Set.of("client_networks", "pg_hba", "require_tls", "superuser_networks");
  }

  @Override
  public List<RevisedDefault> revisedDefaults() {
    return PostgresRevisedDefaults.ALL;
  }

  @Override
  public Optional<BackupProfile> backupProfileOfNewSets(String mode) {
    return Optional.of(new BackupProfile(BaseBackups.METHOD, "", ArchiveSettings.namesOfNewSets()));
  }

  @Override
  public Optional<SetDefaults> unitSetDefaults() {
    return Optional.of(
        new SetDefaults(
            "17.12",
            PostgresEngine.ASYNC,
            PostgresEngine.SYNC,
            new Limits(1L << 30, 100),
            /* tls= */ true));
  }

  @Override
  public Optional<ConnectionProfile> connectionProfile(ConnectionRequest request) {
    return Optional.of(PostgresConnection.profile(request));
  }

  @Override
  public boolean bypassesProxy(Map<String, String> userOptions) {
    return DeclaredUsers.isTrue(userOptions.get("replication"));
  }

  @Override
  public Set<String> userOptionsWithAccounts() {
    return Set.of("roles", "actsAs");
  }

  @Override
  public Optional<Ownership> ownership(
      String database,
      String user) { // The test runners of Django, Rails and Prisma create a database of their own.
    return Optional.of(new Ownership(Map.of("owner", user), Map.of(), Map.of("createdb", "true")));
  }

  @Override
  public Optional<ClientShell> shell(ShellRequest request) {
    return Optional.of(PostgresShell.of(request));
  }

  @Override
  public Optional<SelfTestProfile> selfTest() {
    return Optional.of(PostgresSelfTestStatements.profile());
  }

  @Override
  public ConfigRenderer config() {
    return new PostgresConfig();
  }

  @Override
  public EngineLifecycle lifecycle(AgentContext context) {
    var created = new PostgresLifecycle(context, new PostgresStandby(context));
    lifecycle = Optional.of(created);
    return created;
  }

  @Override
  public List<TopologyManager<?, ?>> topologies(RuntimeContext context) {
    return List.of(new PostgresReplication());
  }

  @Override
  public List<Capability> capabilities(AgentContext context) {
    var restore = new PostgresRestore(context.clock(), instance -> initialize(instance, context));
    return List.of(
        new BackupCapability(
            List.of(new BaseBackup(context.clock()), new DatabaseDump(context.clock())),
            restore,
            new DiscardBase(context.clock()),
            List.of(new VerifyBase(), new CheckRelations())),
        new FlushWal(new FinishWalArchive(context)),
        new RecoverySteps(
            PostgresEngine.DESCRIPTOR,
            new PostgresRecoveryEngine(),
            new WalAccidents(() -> lifecycle.orElseThrow().archiver()),
            Optional.of(restore),
            context.clock()),
        new ImportActions(PostgresImporter::new),
        new PostgresStandbySteps(
            () -> lifecycle.orElseThrow().standby(), () -> lifecycle.orElseThrow().archiver()),
        ActivityCapability.readOnly()
            .withCancel(PostgresSessionSignals::cancel)
            .withTerminate(PostgresSessionSignals::terminate),
        UpgradeCheckCapability.of(PrimaryDataCheck::run),
        new PostgresOnlineUpgrade(),
        new PostgresSnapshots(restore));
  }

  @Override
  public List<AgentAction<?>> actions(AgentContext context) {
    return List.of(
        new PostgresSetVariable(),
        new AffectedClients(Map.of(RequireTlsDefault.NAME, PostgresPlainClients::find)),
        new CloneStandby(context.clock()),
        new RestartAsStandby(),
        new ReleaseStart(() -> lifecycle.orElseThrow().heldStart()),
        new DumpRestore(),
        new TakeOverFolder(() -> lifecycle.orElseThrow().standby()),
        new ApplyPostgresDatabase(),
        new DropPostgresDatabase(),
        new ApplyPostgresUser(),
        new DropPostgresUser(),
        new EndPostgresUserSessions(),
        new PrepareUpgrade(),
        new RebuildIndexes(),
        new DiscardOnceArchived(new DiscardReplaced(UpgradePreparation.FOLDER_PREFIX)));
  }

  private void initialize(Instance instance, AgentContext context) {
    try (var temporary = new PostgresLifecycle(context, new PostgresStandby(context))) {
      temporary.initialize(instance);
    }
  }
}
