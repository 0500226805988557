package io.upm.plugin.elasticsearch;

import io.upm.plugin.elasticsearch.kibana.KibanaConfig;
import io.upm.plugin.elasticsearch.kibana.KibanaLifecycle;
import io.upm.spi.EnginePlugin;
import io.upm.spi.capability.Capability;
import io.upm.spi.config.ConfigRenderer;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.RequiredSetting;
import io.upm.spi.engine.SetDefaults;
import io.upm.spi.engine.SetGroup;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.EngineLifecycle;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs Kibana for the cluster that {@code ES_CLUSTER} names. */
public final class KibanaPlugin implements EnginePlugin {
  @Override
  public EngineDescriptor descriptor() {
    return KibanaConfig.DESCRIPTOR;
  }

  @Override
  public ParameterCatalog parameters(EngineVersion version) {
    return KibanaConfig.PARAMETERS;
  }

  /** Kibana must not be newer than any node of its cluster, so it is upgraded last. */
  @Override
  public Optional<SetGroup> group(String set, String mode, Map<String, String> settings) {
    return Optional.of(
        new SetGroup(
            ElasticsearchEngine.configuredCluster(settings),
            SetGroup.Role.CLIENT,
            Integer.MAX_VALUE));
  }

  @Override
  public Optional<LocalDate> endOfLife(EngineVersion version) {
    return ElasticReleases.endOfLife(version);
  }

  @Override
  public Optional<SetDefaults> unitSetDefaults() {
    return Optional.of(
        new SetDefaults(
            ElasticReleases.DEFAULT_VERSION,
            /* singleUnitMode= */ "",
            /* replicatedMode= */ "",
            KibanaConfig.RECOMMENDED,
            /* tls= */ false));
  }

  @Override
  public Optional<String> versionObstacle(EngineVersion from, EngineVersion to) {
    return UpgradePaths.obstacle(from, to);
  }

  /** Kibana's data are in its cluster, whose upgrade comes first and needs the backup. */
  @Override
  public boolean isIrreversibleUpgrade(EngineVersion from, EngineVersion to) {
    return false;
  }

  @Override
  public List<RequiredSetting> requiredSettings(String mode) {
    return List.of(
        RequiredSetting.relatedSet(
            ElasticsearchEngine.CLUSTER_VARIABLE,
            "The database with the master-eligible nodes of the cluster that Kibana shows.",
            ElasticsearchEngine.DESCRIPTOR.engine(),
            Stream.of(NodeMode.values())
                .filter(NodeMode::isMasterEligible)
                .map(NodeMode::text)
                .toList()));
  }

  @Override
  public ConfigRenderer config() {
    return new KibanaConfig();
  }

  @Override
  public List<Capability> capabilities(AgentContext context) {
    return List.of();
  }

  @Override
  public EngineLifecycle lifecycle(AgentContext context) {
    return new KibanaLifecycle(context.accounts(), context.processes());
  }
}
