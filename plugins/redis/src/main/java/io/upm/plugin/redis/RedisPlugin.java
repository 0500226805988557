package io.upm.plugin.redis;

import io.upm.plugin.kit.activity.AffectedClients;
import io.upm.plugin.kit.backup.DiscardBackup;
import io.upm.plugin.kit.backup.VerifyBackup;
import io.upm.plugin.kit.importing.ImportActions;
import io.upm.plugin.kit.ownership.GuardedDiscard;
import io.upm.plugin.kit.ownership.TakeOverFolderAtNextBackup;
import io.upm.plugin.kit.volume.DiscardReplaced;
import io.upm.plugin.redis.action.RedisSetVariable;
import io.upm.plugin.redis.action.RedisSnapshot;
import io.upm.plugin.redis.activity.PlainSentinelClients;
import io.upm.plugin.redis.activity.RedisSessionSignals;
import io.upm.plugin.redis.backup.ClusterBackup;
import io.upm.plugin.redis.backup.RedisBackup;
import io.upm.plugin.redis.backup.RedisRestore;
import io.upm.plugin.redis.cluster.ClusterLayout;
import io.upm.plugin.redis.cluster.RedisCluster;
import io.upm.plugin.redis.config.RedisConfig;
import io.upm.plugin.redis.config.RedisParameters;
import io.upm.plugin.redis.config.ReservedSettings;
import io.upm.plugin.redis.engine.RedisLifecycle;
import io.upm.plugin.redis.importing.ImportRelay;
import io.upm.plugin.redis.importing.RedisFileImport;
import io.upm.plugin.redis.importing.RedisImporter;
import io.upm.plugin.redis.provision.ApplyAclUser;
import io.upm.plugin.redis.provision.DropAclUser;
import io.upm.plugin.redis.replication.RedisReplication;
import io.upm.spi.EnginePlugin;
import io.upm.spi.RuntimeContext;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.BackupProfile;
import io.upm.spi.capability.ActivityCapability;
import io.upm.spi.capability.BackupCapability;
import io.upm.spi.capability.Capability;
import io.upm.spi.config.ConfigRenderer;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.ConnectionProfile;
import io.upm.spi.engine.ConnectionRequest;
import io.upm.spi.engine.Edition;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.engine.RevisedDefault;
import io.upm.spi.engine.SelfTestProfile;
import io.upm.spi.engine.SetDefaults;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.ClientShell;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.ShellRequest;
import io.upm.spi.topology.TopologyManager;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The plugin for Redis 7 and 8, and for Valkey 8 and 9. */
public final class RedisPlugin implements EnginePlugin {
  private final RedisConfig config = new RedisConfig();

  /** The import's actions start it, and the lifecycle keeps it running and closes it. */
  private final ImportRelay importRelay;

  public RedisPlugin() {
    this(new ImportRelay());
  }

  public RedisPlugin(ImportRelay importRelay) {
    this.importRelay = importRelay;
  }

  @Override
  public EngineDescriptor descriptor() {
    return RedisEngine.DESCRIPTOR;
  }

  @Override
  public ParameterCatalog parameters(EngineVersion version) {
    return RedisParameters.open(version);
  }

  @Override
  public Optional<String> insteadOfParameter(String name, EngineVersion version) {
    return ReservedSettings.alternativeTo(name, version);
  }

  @Override
  public Set<Integer> copies(String mode, int ordinal, int units) {
    return RedisEngine.isCluster(mode)
        ? ClusterLayout.shardPeers(ordinal, units)
        : EnginePlugin.super.copies(mode, ordinal, units);
  }

  /** In a Redis Cluster, replicas use the same port that is announced to clients. */
  @Override
  public boolean announcesOnePort(String mode) {
    return RedisEngine.isCluster(mode);
  }

  @Override
  public Set<String> additionalClientPorts(String mode) {
    return mode.equals(RedisEngine.SENTINEL_MODE) ? Set.of(RedisEngine.SENTINEL.name()) : Set.of();
  }

  @Override
  public List<Edition> editions() {
    return RedisVersions.editions();
  }

  @Override
  public Optional<String> edition(EngineVersion version) {
    return RedisVersions.edition(version);
  }

  @Override
  public Optional<LocalDate> endOfLife(EngineVersion version) {
    return RedisVersions.endOfLife(version);
  }

  @Override
  public Optional<String> versionObstacle(EngineVersion from, EngineVersion to) {
    return RedisVersions.editionChangeObstacle(from, to);
  }

  @Override
  public boolean isIrreversibleUpgrade(EngineVersion from, EngineVersion to) {
    return RedisReleaseSeries.mayBeUnreadable(to, from);
  }

  @Override
  public boolean reclonesConvertedUnits(String mode, int units) {
    return RedisEngine.replicates(mode) || RedisEngine.isCluster(mode);
  }

  @Override
  public boolean sharesUser(Set<String> purposes) {
    return RedisEngine.sharesUser(purposes);
  }

  @Override
  public boolean refillsEmptyUnits(String mode) {
    return mode.equals(RedisEngine.REPLICATION_MODE);
  }

  @Override
  public Optional<BackupProfile> backupProfile(String mode) {
    return Optional.of(
        BackupProfile.withoutLogs(RedisEngine.isCluster(mode) ? ClusterBackup.NAME : "backup"));
  }

  @Override
  public Optional<SetDefaults> unitSetDefaults() {
    return Optional.of(
        new SetDefaults(
            RedisVersions.DEFAULT,
            RedisEngine.REPLICATION_MODE,
            RedisEngine.REPLICATION_MODE,
            new Limits(512L << 20, 100),
            /* tls= */ true));
  }

  @Override
  public Set<String> accessParameters() {
    return Set.of("require_tls");
  }

  @Override
  public List<RevisedDefault> revisedDefaults() {
    return RedisRevisedDefaults.all();
  }

  @Override
  public Optional<ConnectionProfile> connectionProfile(ConnectionRequest request) {
    return Optional.of(RedisConnection.profile(request));
  }

  @Override
  public Optional<ClientShell> shell(ShellRequest request) {
    return Optional.of(RedisShell.of(request));
  }

  @Override
  public Optional<SelfTestProfile> selfTest() {
    return Optional.of(RedisSelfTestStatements.profile());
  }

  @Override
  public ConfigRenderer config() {
    return config;
  }

  @Override
  public EngineLifecycle lifecycle(AgentContext context) {
    return new RedisLifecycle(context, importRelay);
  }

  @Override
  public List<Capability> capabilities(AgentContext context) {
    return List.of(
        new BackupCapability(
            List.of(new RedisBackup(context.clock()), new ClusterBackup(context.clock())),
            new RedisRestore(context.clock()),
            new GuardedDiscard(
                new DiscardBackup(
                    name -> name.equals(RedisBackup.DATA) || ClusterBackup.isShardObject(name))),
            List.of(new VerifyBackup(RedisEngine.DESCRIPTOR))),
        new ImportActions(
            (parameters, call) -> new RedisImporter(parameters, call, importRelay),
            mode -> !RedisEngine.isCluster(mode)),
        ActivityCapability.readOnly().withTerminate(RedisSessionSignals::terminate));
  }

  @Override
  public List<AgentAction<?>> actions(AgentContext context) {
    return List.of(
        new RedisSetVariable(),
        new AffectedClients(Map.of(RedisRevisedDefaults.PEER_TLS, PlainSentinelClients::find)),
        new RedisSnapshot(),
        new ApplyAclUser(),
        new DropAclUser(),
        new DiscardReplaced(),
        new TakeOverFolderAtNextBackup(context.clock()),
        new RedisFileImport(importRelay));
  }

  @Override
  public List<TopologyManager<?, ?>> topologies(RuntimeContext context) {
    return List.of(new RedisReplication(), new RedisCluster());
  }
}
