package io.upm.plugin.kafka;

import io.upm.plugin.kafka.action.PlaceNode;
import io.upm.plugin.kafka.action.RestoreVoter;
import io.upm.plugin.kafka.archive.ArchivingBroker;
import io.upm.plugin.kafka.archive.FlushArchive;
import io.upm.plugin.kafka.archive.KafkaArchiver;
import io.upm.plugin.kafka.backup.BackupAssistant;
import io.upm.plugin.kafka.backup.CheckPartitions;
import io.upm.plugin.kafka.backup.DiscardKafkaBackup;
import io.upm.plugin.kafka.backup.KafkaBackup;
import io.upm.plugin.kafka.cluster.KafkaCluster;
import io.upm.plugin.kafka.config.KafkaRevisedDefaults;
import io.upm.plugin.kafka.config.KafkaSettings;
import io.upm.plugin.kafka.config.UnlistedBrokerSettings;
import io.upm.plugin.kafka.engine.KafkaLifecycle;
import io.upm.plugin.kafka.engine.MetadataVersionFile;
import io.upm.plugin.kafka.provision.ApplyKafkaUser;
import io.upm.plugin.kafka.provision.ApplyTopic;
import io.upm.plugin.kafka.provision.DropKafkaUser;
import io.upm.plugin.kafka.provision.DropTopic;
import io.upm.plugin.kafka.provision.OwnerAcls;
import io.upm.plugin.kafka.restore.ImportFollower;
import io.upm.plugin.kafka.restore.KafkaRestore;
import io.upm.plugin.kafka.restore.ResumeRetention;
import io.upm.plugin.kafka.restore.TopicRecovery;
import io.upm.plugin.kit.ownership.GuardedDiscard;
import io.upm.plugin.kit.ownership.TakeOverFolder;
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
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.engine.Ownership;
import io.upm.spi.engine.PeerServers;
import io.upm.spi.engine.RevisedDefault;
import io.upm.spi.engine.SelfTestProfile;
import io.upm.spi.engine.SetDefaults;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.ClientShell;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ShellRequest;
import io.upm.spi.topology.TopologyManager;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The plugin for Kafka 3.9 and 4. */
public final class KafkaPlugin implements EnginePlugin {
  private volatile Optional<KafkaArchiver> archiver = Optional.empty();

  @Override
  public EngineDescriptor descriptor() {
    return KafkaEngine.DESCRIPTOR;
  }

  @Override
  public ParameterCatalog parameters(EngineVersion version) {
    return KafkaSettings.PARAMETERS;
  }

  @Override
  public Optional<String> insteadOfParameter(String name, EngineVersion version) {
    return UnlistedBrokerSettings.whyReserved(name);
  }

  @Override
  public List<RevisedDefault> revisedDefaults() {
    return KafkaRevisedDefaults.ALL;
  }

  /** Each minor release has a new metadata.version, which the topology raises after a while. */
  @Override
  public boolean isIrreversibleUpgrade(EngineVersion from, EngineVersion to) {
    return MetadataVersionFile.releaseOf(to).compareTo(from) > 0;
  }

  @Override
  public Optional<PeerServers> peerServers(Map<String, String> settings) {
    return Optional.ofNullable(settings.get(KafkaEngine.CONTROLLERS_SET))
        .map(set -> new PeerServers(descriptor().engine(), set.strip()));
  }

  @Override
  public boolean membersVote(String mode) {
    return KafkaEngine.CLUSTERED.contains(mode);
  }

  @Override
  public boolean refillsEmptyUnits(String mode) {
    return mode.equals(KafkaEngine.COMBINED) || mode.equals(KafkaEngine.BROKERS);
  }

  @Override
  public Optional<SetDefaults> unitSetDefaults() {
    return Optional.of(
        new SetDefaults(
            "4.4.0",
            KafkaEngine.COMBINED,
            KafkaEngine.COMBINED,
            new Limits(1L << 30, 100),
            /* tls= */ true));
  }

  @Override
  public Optional<ConnectionProfile> connectionProfile(ConnectionRequest request) {
    return request.mode().equals(KafkaEngine.CONTROLLERS)
        ? Optional.empty()
        : Optional.of(KafkaConnectionProfile.profile(request));
  }

  @Override
  public Optional<Ownership> ownership(String database, String user) {
    return Optional.of(new Ownership(Map.of(), OwnerAcls.grants(database, user), Map.of()));
  }

  @Override
  public Optional<ClientShell> shell(ShellRequest request) {
    return Optional.of(KafkaShell.of(request));
  }

  @Override
  public Optional<SelfTestProfile> selfTest() {
    return Optional.of(KafkaSelfTestStatements.profile());
  }

  @Override
  public ConfigRenderer config() {
    return new KafkaSettings();
  }

  @Override
  public EngineLifecycle lifecycle(AgentContext context) {
    var created = new KafkaArchiver(context);
    archiver = Optional.of(created);
    return new KafkaLifecycle(
        context,
        List.of(
            new ImportFollower(context), created, new BackupAssistant(context, created::signals)));
  }

  @Override
  public List<Capability> capabilities(AgentContext context) {
    return List.of(
        new BackupCapability(
            List.of(new KafkaBackup(context.clock())),
            new KafkaRestore(context.clock(), instance -> initialize(instance, context)),
            new GuardedDiscard(new DiscardKafkaBackup()),
            List.of(
                new CheckPartitions(),
                new ResumeRetention(),
                new TakeOverFolder(() -> archiver.orElseThrow()))),
        ActivityCapability.readOnly(),
        new FlushArchive(context),
        new TopicRecovery(context));
  }

  private static void initialize(Instance instance, AgentContext context) {
    try (var lifecycle = new KafkaLifecycle(context, List.of())) {
      lifecycle.initialize(instance);
    }
  }

  @Override
  public Optional<BackupProfile> backupProfile(String mode) {
    return Optional.of(
            new BackupProfile(KafkaBackup.NAME, /* logAction= */ "", ArchivingBroker.VARIABLES))
        .filter(_ -> !mode.equals(KafkaEngine.CONTROLLERS));
  }

  @Override
  public List<AgentAction<?>> actions(AgentContext context) {
    return List.of(
        new PlaceNode(),
        new RestoreVoter(),
        new ApplyTopic(),
        new DropTopic(),
        new ApplyKafkaUser(),
        new DropKafkaUser());
  }

  @Override
  public List<TopologyManager<?, ?>> topologies(RuntimeContext context) {
    return List.of(new KafkaCluster());
  }

  @Override
  public String databaseTerm() {
    return "topic";
  }
}
