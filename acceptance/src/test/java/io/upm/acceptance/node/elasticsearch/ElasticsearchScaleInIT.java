package io.upm.acceptance.node.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Pod;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.ElasticsearchLedger;
import io.upm.acceptance.node.support.ElasticsearchSet;
import io.upm.acceptance.node.support.NumberedWriter;
import io.upm.acceptance.node.support.Tool;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Shrinks and drains the UnitSets of a cluster. */
@Tag("side-by-side")
@Tag("elasticsearch")
@Tag("elasticsearch-7")
@Tag("opensearch-2")
class ElasticsearchScaleInIT {
  private static final String FINALIZER = "acceptance.upm.io/hold";
  private static final List<String> VERSIONS = List.of("9.5.3", "7.17.29", "2.19.4");

  static List<String> newestUnlessLong() {
    return Boolean.getBoolean("upm.long") ? VERSIONS : List.of(VERSIONS.getFirst());
  }

  static List<String> openSearchUnlessLong() {
    return Boolean.getBoolean("upm.long") ? VERSIONS : List.of(VERSIONS.getLast());
  }

  @Test
  void stoppedVoterLeavesTheVotingConfiguration() {
    try (Cluster cluster = Cluster.inNamespace("acceptance-search-stopped")) {
      var set = new ElasticsearchSet(cluster, "search").apply("7.17.29", "cluster", 3);
      set.awaitSettled(3);
      new Tool(cluster.namespace).run("stop", "unit/search-2").expect(0);
      set.set("units", 2);
      set.awaitSettled(2);
      assertThat(set.send("GET /_cluster/state/metadata").findValue("last_committed_config"))
          .hasSize(1);
    }
  }

  @ParameterizedTest
  @MethodSource("newestUnlessLong")
  void shardsAndVotesLeaveBeforeTheirUnits(String version) {
    try (Cluster cluster = Cluster.inNamespace("acceptance-search-drain-" + version.charAt(0))) {
      var set = new ElasticsearchSet(cluster, "search").apply(version, "cluster", 2);
      var extra = new ElasticsearchSet(cluster, "extra").apply(version, "cluster", 1, set.joined());
      set.awaitSettled(2);
      extra.awaitSettled(1);
      set.send(
          "PUT /ledger?wait_for_active_shards=all {'settings': {'number_of_shards': 3, 'number_of_replicas': 1}}");
      var ledger = new ElasticsearchLedger(set.login());
      try (var writer = NumberedWriter.start(ledger, 10_000)) {
        cluster.edit(ElasticsearchSet.KIND, "extra", spec -> spec.put("drain", true));
        extra.awaitStatus("so it can be deleted");
        cluster.delete("UnitSet", "extra");

        set.set("units", 1);
        set.awaitStatus("can't leave search-1, because every eligible node already has a copy");
        set.set("units", 2);
        set.awaitSettled(2);
        assertThat(set.send("GET /_cluster/settings").toString()).doesNotContain("search-1");

        set.set("units", 1);
        set.awaitStatus("Change that index's replicas");
        set.send("PUT /ledger/_settings {'number_of_replicas': 0}");
        set.awaitSettled(1);
        set.awaitMoreWrites(writer);
        NumberedWriter.awaitRows(cluster, ledger, writer.stop());
      }
      awaitNoVotingExclusion(set);
    }
  }

  /** Units are deleted one at a time, so a finalizer on the last Pod keeps the one before it. */
  @ParameterizedTest
  @MethodSource("openSearchUnlessLong")
  void releasedUnitThatReturnsGetsNoVote(String version) {
    try (Cluster cluster = Cluster.inNamespace("acceptance-search-return-" + version.charAt(0))) {
      var set = new ElasticsearchSet(cluster, "search").apply(version, "cluster", 3);
      var tool = new Tool(cluster.namespace);
      set.awaitSettled(3);
      set.send(
          "PUT /_cluster/settings {'persistent': {'cluster.max_voting_config_exclusions': 1}}");
      tool.run("stop", "unit/search-1").expect(0);
      editLastPod(cluster, pod -> pod.addFinalizer(FINALIZER));
      try {
        set.set("units", 1);
        cluster.await(
            "search-2 is being deleted",
            () -> cluster.pod("search-2").orElseThrow().isMarkedForDeletion());
        set.awaitPassing(
            "search-0 is alone", () -> assertThat(set.startTimes()).containsOnlyKeys("search-0"));
        set.awaitPassing(
            "the cluster's status is current",
            () ->
                assertThat(
                        Cluster.conditions(
                            cluster.find(ElasticsearchSet.KIND, "search").orElseThrow()))
                    .contains("with 1 node"));
        assertThat(votingExclusions(set).findValuesAsText("node_name"))
            .contains("search-1", "search-2");

        tool.run("start", "unit/search-1", "--wait=false").expect(0);
        set.awaitPassing(
            "search-1 has returned", () -> assertThat(set.startTimes()).containsKey("search-1"));

        String id = set.send("GET /_nodes/search-1/process").path("nodes").fieldNames().next();
        assertThat(votingExclusions(set).findValuesAsText("node_id")).contains(id);
      } finally {
        editLastPod(cluster, pod -> pod.removeFinalizer(FINALIZER));
      }
      set.awaitSettled(1);
      awaitNoVotingExclusion(set);
    }
  }

  private static void editLastPod(Cluster cluster, Consumer<Pod> change) {
    cluster.client.pods().inNamespace(cluster.namespace).withName("search-2").accept(change);
  }

  private static JsonNode votingExclusions(ElasticsearchSet set) {
    return set.send("GET /_cluster/state/metadata").findValue("voting_config_exclusions");
  }

  private static void awaitNoVotingExclusion(ElasticsearchSet set) {
    set.awaitPassing(
        "no voting exclusion is left", () -> assertThat(votingExclusions(set)).isEmpty());
  }
}
