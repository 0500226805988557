package io.upm.plugin.elasticsearch;

import io.upm.plugin.elasticsearch.action.AdmitNode;
import io.upm.plugin.elasticsearch.action.IndexUpgradeCheck;
import io.upm.plugin.elasticsearch.action.RecoverNode;
import io.upm.plugin.elasticsearch.activity.ElasticsearchSessionSignals;
import io.upm.plugin.elasticsearch.backup.CheckIndices;
import io.upm.plugin.elasticsearch.backup.DiscardSnapshot;
import io.upm.plugin.elasticsearch.backup.RestoreCluster;
import io.upm.plugin.elasticsearch.backup.RestoreIndices;
import io.upm.plugin.elasticsearch.backup.TakeSnapshot;
import io.upm.plugin.elasticsearch.cluster.ElasticsearchCluster;
import io.upm.plugin.elasticsearch.config.ElasticsearchConfig;
import io.upm.plugin.elasticsearch.engine.ElasticsearchLifecycle;
import io.upm.plugin.elasticsearch.live.CompleteQueries;
import io.upm.plugin.elasticsearch.provision.ApplyElasticsearchUser;
import io.upm.plugin.elasticsearch.provision.DropElasticsearchUser;
import io.upm.plugin.kit.ownership.GuardedDiscard;
import io.upm.plugin.kit.ownership.TakeOverFolderAtNextBackup;
import io.upm.spi.EnginePlugin;
import io.upm.spi.RuntimeContext;
import io.upm.spi.action.AgentAction;
import io.upm.spi.capability.ActivityCapability;
import io.upm.spi.capability.BackupCapability;
import io.upm.spi.capability.Capability;
import io.upm.spi.capability.UpgradeCheckCapability;
import io.upm.spi.config.ConfigRenderer;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.ConnectionProfile;
import io.upm.spi.engine.ConnectionRequest;
import io.upm.spi.engine.Edition;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.engine.RequiredSetting;
import io.upm.spi.engine.RevisedDefault;
import io.upm.spi.engine.SelfTestProfile;
import io.upm.spi.engine.SetDefaults;
import io.upm.spi.engine.SetGroup;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.ClientShell;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.ShellRequest;
import io.upm.spi.topology.TopologyManager;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs Elasticsearch and OpenSearch. */
public final class ElasticsearchPlugin implements EnginePlugin {
  @Override
  public EngineDescriptor descriptor() {
    return ElasticsearchEngine.DESCRIPTOR;
  }

  @Override
  public ParameterCatalog parameters(EngineVersion version) {
    return ElasticsearchConfig.PARAMETERS;
  }

  @Override
  public Optional<String> edition(EngineVersion version) {
    return Optional.of(Distribution.of(version))
        .filter(Distribution.OPENSEARCH::equals)
        .map(Distribution::program);
  }

  @Override
  public List<Edition> editions() {
    return List.of(new Edition(Distribution.OPENSEARCH.program(), "OpenSearch", "3.8.0"));
  }

  @Override
  public Optional<SetGroup> group(String set, String mode, Map<String, String> settings) {
    return Optional.of(
        new SetGroup(
            ElasticsearchEngine.clusterName(set, mode, settings),
            SetGroup.Role.MEMBER,
            NodeMode.of(mode).upgradeOrder()));
  }

  /**
   * Also returns true for data nodes. They don't vote, but a change of their mode would strand
   * their shards.
   */
  @Override
  public boolean membersVote(String mode) {
    return NodeMode.of(mode) != NodeMode.STANDALONE;
  }

  @Override
  public Optional<LocalDate> endOfLife(EngineVersion version) {
    return ElasticReleases.endOfLife(version);
  }

  @Override
  public Optional<String> versionObstacle(EngineVersion from, EngineVersion to) {
    return UpgradePaths.obstacle(from, to);
  }

  @Override
  public Optional<SetDefaults> unitSetDefaults() {
    return Optional.of(
        new SetDefaults(
            ElasticReleases.DEFAULT_VERSION,
            NodeMode.CLUSTER.text(),
            NodeMode.CLUSTER.text(),
            new Limits(2L << 30, 100),
            /* tls= */ false));
  }

  /** A cluster setting belongs into one set of a cluster, so data sets don't get it. */
  @Override
  public List<RevisedDefault> revisedDefaults() {
    return List.of(
        new RevisedDefault(
                "CompleteSearches",
                "A search fails if a shard is unavailable, fails or times out, unless the request has allow_partial_search_results=true.",
                Map.of(CompleteQueries.SEARCH_SETTING, "false"))
            .preventing("A search succeeds without the documents of lost or unavailable shards.")
            .inModes(NodeMode.CLUSTER.text(), NodeMode.MASTER.text(), NodeMode.STANDALONE.text()));
  }

  @Override
  public Optional<ConnectionProfile> connectionProfile(ConnectionRequest request) {
    return Optional.of(ElasticsearchConnection.profile(request));
  }

  @Override
  public Optional<ClientShell> shell(ShellRequest request) {
    return Optional.of(ElasticsearchShell.of(request));
  }

  @Override
  public Optional<SelfTestProfile> selfTest() {
    return Optional.of(ElasticsearchSelfTestStatements.profile());
  }

  @Override
  public List<RequiredSetting> requiredSettings(String mode) {
    return NodeMode.of(mode).isMasterEligible()
        ? List.of()
        : List.of(
            RequiredSetting.relatedSet(
                    ElasticsearchEngine.CLUSTER_VARIABLE,
                    "The database whose cluster these nodes join. They need its edition and version.",
                    ElasticsearchEngine.DESCRIPTOR.engine(),
                    List.of(NodeMode.CLUSTER.text(), NodeMode.MASTER.text()))
                .sharingAccounts());
  }

  @Override
  public ConfigRenderer config() {
    return new ElasticsearchConfig();
  }

  @Override
  public EngineLifecycle lifecycle(AgentContext context) {
    return new ElasticsearchLifecycle(context);
  }

  @Override
  public List<Capability> capabilities(AgentContext context) {
    return List.of(
        new BackupCapability(
            List.of(new TakeSnapshot(context.clock())),
            new RestoreCluster(),
            new GuardedDiscard(new DiscardSnapshot()),
            List.of(new CheckIndices())),
        ActivityCapability.readOnly().withCancel(ElasticsearchSessionSignals::cancel),
        UpgradeCheckCapability.of(IndexUpgradeCheck::run));
  }

  @Override
  public List<AgentAction<?>> actions(AgentContext context) {
    return List.of(
        new TakeOverFolderAtNextBackup(context.clock()),
        new RestoreIndices(context.clock()),
        new ApplyElasticsearchUser(),
        new DropElasticsearchUser(),
        new AdmitNode(AdmitNode.NAME),
        new AdmitNode(AdmitNode.WITH_RESTART),
        new RecoverNode());
  }

  @Override
  public List<TopologyManager<?, ?>> topologies(RuntimeContext context) {
    return List.of(new ElasticsearchCluster());
  }
}
