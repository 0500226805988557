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

/** Restores a data stream whose first index is past its retention. The images here have no ILM. */
@Tag("side-by-side")
@Tag("elasticsearch")
class ElasticsearchRetentionIT {
  @Test
  void theLifecycleKeepsARestoredIndex(@TempDir Path folder) throws IOException {
    try (Cluster cluster = Cluster.inNamespace("acceptance-search-retention");
        HostStore store = HostStore.start(cluster.client.getMasterUrl().getHost(), folder)) {
      cluster.apply(store.secret("store", ""));
      var set =
          new ElasticsearchSet(cluster, "search").apply(ElasticsearchSet.NEWEST, "cluster", 1);
      set.awaitSettled(1);
      checkLifecyclesEvery(set, "1d");
      set.send(
          "PUT /_index_template/events {'index_patterns': ['events*'], 'data_stream': {}, 'template': {'lifecycle': {'data_retention': '1d'}, 'settings': {'number_of_replicas': 0}}}");
      createExpiredIndex(set, "events");
      String source = backUp(cluster, store);
      set.send("DELETE /_data_stream/events");

      var restore =
          new Calls(cluster, ElasticsearchSet.ENGINE)
              .run(
                  "again",
                  "search-0",
                  "restore-indices",
                  "store",
                  "source: '%s', endpoint: '%s', indices: events"
                      .formatted(source, store.endpoint()));
      assertThat(Cluster.at(restore, "status", "phase"))
          .as("%s", Cluster.at(restore, "status"))
          .isEqualTo("Succeeded");
      createExpiredIndex(set, "events-not-restored");
      checkLifecyclesEvery(set, "1s");

      set.awaitPassing(
          "the lifecycle has run", () -> assertThat(count(set, "events-not-restored")).isZero());
      assertThat(count(set, "events")).isOne();
      assertThat(
              set.send("GET /events/_settings/index.lifecycle.origination_date")
                  .findValues("origination_date"))
          .as("the write index has none")
          .hasSize(1);
    }
  }

  private static void checkLifecyclesEvery(ElasticsearchSet set, String interval) {
    set.send(
        "PUT /_cluster/settings {'persistent': {'data_streams.lifecycle.poll_interval': '%s'}}"
            .formatted(interval));
  }

  private static void createExpiredIndex(ElasticsearchSet set, String stream) {
    set.send("POST /%s/_doc?refresh=true {'@timestamp': 1}".formatted(stream));
    String first = set.send("POST /%s/_rollover".formatted(stream)).path("old_index").asText();
    set.send("PUT /%s/_settings {'index.lifecycle.origination_date': 1}".formatted(first));
  }

  private static int count(ElasticsearchSet set, String stream) {
    return set.send("GET /%s/_count".formatted(stream)).path("count").asInt(-1);
  }

  /** Returns the backup's location. */
  private static String backUp(Cluster cluster, HostStore store) {
    cluster.apply(
        """
        apiVersion: upm.syntropycloud.io/v1alpha1
        kind: Backup
        metadata: {name: old}
        spec: {unitSet: search, type: elasticsearch, action: snapshot, secretRef: {name: store}, parameters: {destination: 's3://backups/', endpoint: '%s'}}
        """
            .formatted(store.endpoint()));
    cluster.await("the backup", () -> cluster.is("Backup", "old", "Complete"));
    return String.valueOf(
        Cluster.at(cluster.find("Backup", "old").orElseThrow(), "status", "location"));
  }
}
