package io.upm.acceptance.node.elasticsearch;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.ElasticsearchLedger;
import io.upm.acceptance.node.support.ElasticsearchSet;
import io.upm.acceptance.node.support.Ledger;
import io.upm.acceptance.node.support.SmokeScenario;
import java.util.Optional;
import org.junit.jupiter.api.Tag;

/** Runs the smoke test on an Elasticsearch cluster, whose elected master is killed. */
@Tag("quick")
@Tag("side-by-side")
@Tag("elasticsearch")
class ElasticsearchSmokeIT extends SmokeScenario {
  ElasticsearchSmokeIT() {
    super(ElasticsearchSet.ENGINE, "search", ElasticsearchSet.KIND);
  }

  @Override
  public String manifest() {
    return ElasticsearchSet.example();
  }

  @Override
  public Ledger client(Cluster cluster) {
    return new ElasticsearchLedger(new ElasticsearchSet(cluster, setName).login());
  }

  @Override
  public Optional<String> activityTitle() {
    return Optional.of("Tasks");
  }
}
