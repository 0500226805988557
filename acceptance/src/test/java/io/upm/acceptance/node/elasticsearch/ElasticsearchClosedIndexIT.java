package io.upm.acceptance.node.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Calls;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.ElasticsearchSet;
import io.upm.acceptance.node.support.HostStore;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backs up an index that OpenSearch leaves out of a snapshot by default. */
@Tag("side-by-side")
@Tag("elasticsearch")
@Tag("opensearch-3")
class ElasticsearchClosedIndexIT {
  @Test
  void aBackupOfOpenSearchHasAClosedIndex(@TempDir Path folder) throws IOException {
    try (Cluster cluster = Cluster.inNamespace("acceptance-search-closed");
        HostStore store = HostStore.start(cluster.client.getMasterUrl().getHost(), folder)) {
      cluster.apply(store.secret("store", ""));
      var set = new ElasticsearchSet(cluster, "search").apply("3.4.0", "cluster", 1);
      set.awaitSettled(1);
      set.send("POST /archive/_doc?refresh=true {'n': 1}");
      set.send("POST /archive/_close");
      String source = set.backUp("old", store);
      set.send("DELETE /archive");

      restore(cluster, store, source, "archive");

      set.send("POST /archive/_open");
      assertThat(count(set, "archive")).isOne();
    }
  }

  private static void restore(Cluster cluster, HostStore store, String source, String indices) {
    var call =
        new Calls(cluster, ElasticsearchSet.ENGINE)
            .run(
                "again",
                "search-0",
                "restore-indices",
                "store",
                "source: '%s', endpoint: '%s', indices: %s"
                    .formatted(source, store.endpoint(), indices));
    assertThat(Cluster.at(call, "status", "phase"))
        .as("%s", Cluster.at(call, "status"))
        .isEqualTo("Succeeded");
  }

  private static int count(ElasticsearchSet set, String index) {
    return set.send("GET /%s/_count".formatted(index)).path("count").asInt(-1);
  }
}
