package io.upm.acceptance.node.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.acceptance.node.support.Calls;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.ElasticsearchSet;
import io.upm.acceptance.node.support.HostStore;
import io.upm.acceptance.node.support.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores into a cluster whose master is in a joined set. */
@Tag("side-by-side")
@Tag("elasticsearch")
@Tag("opensearch-3")
class ElasticsearchJoinedRestoreIT {
  private static final String VERSION = "3.4.0";

  @Test
  void restoresRejoinsAndGuardsTheJoinedSet(@TempDir Path folder) throws IOException {
    try (Cluster cluster = Cluster.inNamespace("acceptance-search-joined");
        HostStore store = HostStore.start(cluster.client.getMasterUrl().getHost(), folder)) {
      List<String> original = prepareOriginal(cluster, store);
      // Without its repository the restore can't start before the master changes.
      Path snapshots = store.file("s3://backups/" + cluster.namespace, "search.snapshots");
      Path hidden = Files.move(snapshots, snapshots.resolveSibling("hidden"));
      var first =
          new ElasticsearchSet(cluster, "first")
              .apply(VERSION, "master", 1, "restoreFrom: {backup: good}");
      var second =
          new ElasticsearchSet(cluster, "second").apply(VERSION, "cluster", 2, first.joined());
      cluster.await(
          "both units have joined",
          () ->
              Stream.of("second-0", "second-1")
                  .allMatch(unit ->
                      cluster
                          .find("Unit", unit)
                          .map(Cluster::conditions)
                          .orElse("")
                          .contains("is setting up")));
      cluster
          .client
          .pods()
          .inNamespace(cluster.namespace)
          .withName("first-0")
          .withTimeout(3, TimeUnit.MINUTES)
          .delete();
      Files.move(hidden, snapshots);
      second.awaitPassing("the wide index is restored", () -> second.send("DELETE /wide"));
      second.awaitSettled(2);
      first.awaitSettled(1);

      assertThat(second.master()).startsWith("second");
      assertThat(second.send("GET /events/_count").path("count").asInt()).isOne();
      assertThat(ElasticsearchAwkwardData.fingerprint(second.login()))
          .containsExactlyElementsOf(original);
      assertThat(second.settings()).doesNotContain("max_shards_per_node");
      refusesToDeleteTheData(cluster, second);
    }
  }

  /** Returns the fingerprint of the awkward data. */
  private static List<String> prepareOriginal(Cluster cluster, HostStore store) {
    cluster.apply(store.secret("store", ""));
    var set = new ElasticsearchSet(cluster, "search").apply(VERSION, "cluster", 1);
    set.awaitSettled(1);
    ElasticsearchAwkwardData.create(set.login());
    List<String> fingerprint = ElasticsearchAwkwardData.fingerprint(set.login());
    // These shard copies exceed the default limit of the two new data nodes.
    set.send("PUT /_cluster/settings {'transient': {'cluster.max_shards_per_node': 3000}}");
    set.send("PUT /wide {'settings': {'number_of_replicas': 2000}}");
    set.send("PUT /_index_template/events {'index_patterns': ['events*'], 'data_stream': {}}");
    set.send("POST /events/_doc {'@timestamp': 1}");
    String location = set.backUp("good", store);
    set.send("DELETE /wide");
    set.send("POST /events/_rollover");
    var calls = new Calls(cluster, ElasticsearchSet.ENGINE);
    String parameters =
        "source: '%s', endpoint: '%s', indices: 'ev*'".formatted(location, store.endpoint());
    assertThat(
            Cluster.at(
                calls.run("over", "search-0", "restore-indices", "store", parameters),
                "status",
                "message"))
        .asString()
        .contains("hide its newer documents");
    assertThat(
            Cluster.at(
                calls.run(
                    "beside",
                    "search-0",
                    "restore-indices",
                    "store",
                    parameters + ", renameReplacement: 'restored-$1'"),
                "status",
                "phase"))
        .isEqualTo("Succeeded");
    cluster.delete("UnitSet", "search");
    store.declareUnencryptedIn(cluster);
    var upm = new Tool(cluster.namespace);
    assertThat(upm.runInProcess("backups").expect(0).out()).contains("KiB");
    cluster.await("the set is gone", () -> cluster.list("UnitSet").isEmpty());
    assertThat(upm.runInProcess("restore", "copy", "--from", "search", "--dry-run").expect(0).out())
        .containsPattern("edition: .?opensearch");
    return fingerprint;
  }

  private static void refusesToDeleteTheData(Cluster cluster, ElasticsearchSet joined) {
    assertThat(
            new Tool(cluster.namespace)
                .runInProcess("delete", joined.name(), "--delete-volumes", "--yes")
                .expect(1)
                .err())
        .contains("drain");
    joined.set("persistentVolumeClaimRetentionPolicy", Map.of("whenDeleted", "Delete"));
    assertThatThrownBy(() -> cluster.delete("UnitSet", joined.name()))
        .hasMessageContaining("upm.io/allow-data-loss=true");
    cluster.annotate("UnitSet", joined.name(), "upm.io/allow-data-loss", "true");
    cluster.delete("UnitSet", joined.name());
  }
}
