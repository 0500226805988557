package io.upm.acceptance.node.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.ElasticsearchLedger;
import io.upm.acceptance.node.support.ElasticsearchSet;
import io.upm.acceptance.node.support.Ledger;
import io.upm.acceptance.node.support.SmokeScenario;
import io.upm.acceptance.node.support.Tool;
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
  protected void checkActivity(Cluster cluster, String primary) throws Exception {
    var set = new ElasticsearchSet(cluster, setName);
    set.send("POST /%s/_refresh".formatted(ElasticsearchLedger.INDEX));
    String task =
        set.send(
                "POST /%s/_update_by_query?wait_for_completion=false&scroll_size=1&requests_per_second=0.05&conflicts=proceed"
                    .formatted(ElasticsearchLedger.INDEX))
            .path("task")
            .asText();
    assertThat(awaitActivity(cluster, primary, "byquery")).isEqualTo(task);
    new Tool(cluster.namespace)
        .runInProcess("run", primary, "cancel-statement", "session=" + task)
        .expect(0);
    set.awaitPassing(
        "the cancellation",
        () ->
            assertThat(set.send("GET /_tasks/" + task).at("/task/cancelled").asBoolean()).isTrue());
  }
}
