package io.upm.plugin.zookeeper;

import io.upm.plugin.kit.activity.AffectedClients;
import io.upm.plugin.kit.backup.DiscardBackup;
import io.upm.plugin.kit.backup.VerifyBackup;
import io.upm.plugin.kit.ownership.GuardedDiscard;
import io.upm.plugin.kit.ownership.TakeOverFolderAtNextBackup;
import io.upm.plugin.kit.volume.DiscardReplaced;
import io.upm.plugin.zookeeper.action.AdminCommand;
import io.upm.plugin.zookeeper.action.JoinEnsemble;
import io.upm.plugin.zookeeper.action.RecoverEnsemble;
import io.upm.plugin.zookeeper.backup.SnapshotBackup;
import io.upm.plugin.zookeeper.backup.SnapshotRestore;
import io.upm.plugin.zookeeper.client.ConnectedClients;
import io.upm.plugin.zookeeper.cluster.ZookeeperEnsemble;
import io.upm.plugin.zookeeper.config.ZookeeperConfig;
import io.upm.plugin.zookeeper.config.ZookeeperRevisedDefaults;
import io.upm.plugin.zookeeper.engine.ZookeeperLifecycle;
import io.upm.spi.EnginePlugin;
import io.upm.spi.Problem;
import io.upm.spi.RuntimeContext;
import io.upm.spi.action.AgentAction;
import io.upm.spi.capability.BackupCapability;
import io.upm.spi.capability.Capability;
import io.upm.spi.config.ConfigRenderer;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.ConnectionProfile;
import io.upm.spi.engine.ConnectionRequest;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The plugin for ZooKeeper 3.8 and 3.9. */
public final class ZookeeperPlugin implements EnginePlugin {
  @Override
  public EngineDescriptor descriptor() {
    return ZookeeperEngine.DESCRIPTOR;
  }

  @Override
  public ParameterCatalog parameters(EngineVersion version) {
    return ZookeeperConfig.PARAMETERS;
  }

  @Override
  public Optional<String> insteadOfParameter(String name, EngineVersion version) {
    return ZookeeperConfig.insteadOf(name);
  }

  @Override
  public List<Problem> misreadParameters(Map<String, String> values, EngineVersion version) {
    return ZookeeperConfig.misread(values);
  }

  @Override
  public Set<String> accessParameters() {
    return Set.of("require_sasl", "require_tls", "ssl.clientAuth");
  }

  @Override
  public List<RevisedDefault> revisedDefaults() {
    return ZookeeperRevisedDefaults.all();
  }

  @Override
  public boolean membersVote(String mode) {
    return mode.equals(ZookeeperEngine.ENSEMBLE);
  }

  @Override
  public Optional<SetDefaults> unitSetDefaults() {
    return Optional.of(
        new SetDefaults(
            "3.9.7",
            ZookeeperEngine.ENSEMBLE,
            ZookeeperEngine.ENSEMBLE,
            new Limits(1L << 30, 100),
            /* tls= */ true));
  }

  @Override
  public Optional<ConnectionProfile> connectionProfile(ConnectionRequest request) {
    return Optional.of(ZookeeperConnection.profile(request));
  }

  @Override
  public Optional<ClientShell> shell(ShellRequest request) {
    return Optional.of(ZookeeperShell.of(request));
  }

  @Override
  public Optional<SelfTestProfile> selfTest() {
    return Optional.of(ZookeeperSelfTestStatements.profile());
  }

  @Override
  public ConfigRenderer config() {
    return new ZookeeperConfig();
  }

  @Override
  public EngineLifecycle lifecycle(AgentContext context) {
    return new ZookeeperLifecycle(context);
  }

  @Override
  public List<Capability> capabilities(AgentContext context) {
    return List.of(
        new BackupCapability(
            List.of(new SnapshotBackup(context.clock())),
            new SnapshotRestore(context.clock()),
            new GuardedDiscard(new DiscardBackup(SnapshotBackup.OBJECTS::contains)),
            List.of(new VerifyBackup(ZookeeperEngine.DESCRIPTOR))));
  }

  @Override
  public List<AgentAction<?>> actions(AgentContext context) {
    return List.of(
        new AdminCommand(),
        new AffectedClients(
            Map.of(
                ZookeeperRevisedDefaults.REQUIRE_LOGIN,
                action -> ConnectedClients.of(action.instance()))),
        new JoinEnsemble(context.clock()),
        new RecoverEnsemble(context.clock()),
        new TakeOverFolderAtNextBackup(context.clock()),
        new DiscardReplaced());
  }

  @Override
  public List<TopologyManager<?, ?>> topologies(RuntimeContext context) {
    return List.of(new ZookeeperEnsemble());
  }
}
