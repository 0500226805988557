package io.upm.plugin.elasticsearch;

import io.upm.spi.EnginePlugin;
import io.upm.testkit.PackageContract;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;

/** The part of the contract that needs the plugin's zip. */
@Tag("quick")
class ElasticsearchPackageIT implements PackageContract {
  @Override
  public EnginePlugin plugin() {
    return new ElasticsearchPlugin();
  }

  @Override
  public Map<String, String> settings() {
    return Map.of("ES_CLUSTER", "search");
  }

  @Override
  public List<String> documentedManifests() {
    return List.of(ElasticsearchContractTest.MANIFEST);
  }
}
