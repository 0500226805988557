package io.upm.acceptance.node;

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
  String manifest() {
    return ElasticsearchSet.example();
  }

  @Override
  Ledger client(Cluster cluster) {
    return new ElasticsearchLedger(new ElasticsearchSet(cluster, setName).login());
  }
}
