package io.upm.plugin.elasticsearch;

import io.upm.plugin.elasticsearch.cluster.ElasticsearchCluster;
import io.upm.spi.EnginePlugin;
import io.upm.testkit.EnginePage;
import io.upm.testkit.EnginePluginContract;
import io.upm.testkit.crd.TopologyCrd;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ElasticsearchContractTest extends EnginePluginContract {
  static final String MANIFEST =
      """
      apiVersion: upm.syntropycloud.io/v1alpha1
      kind: ElasticsearchCluster
      metadata:
        name: search-warm
      spec:
        unitSet: search-warm
        joins: search
        members:
          - {name: search-warm-0, host: search-warm-0.search-warm-headless-svc.default.svc, port: 9200, zone: a}
          - {name: search-warm-1, host: search-warm-1.search-warm-headless-svc.default.svc, port: 9200, zone: b}
        drain: true
      """;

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
    return List.of(MANIFEST);
  }

  @Test
  void referencePageAndCrdAreCurrent() {
    TopologyCrd.assertUpToDate(Path.of("crds"), new ElasticsearchCluster().descriptor());
    EnginePage.assertUpToDate(Path.of("../../docs/reference/elasticsearch.md"), plugin());
  }
}
