package io.upm.acceptance.node.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.ElasticsearchSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks zone awareness. It labels the Kubernetes nodes, so it runs alone. */
@Tag("elasticsearch")
class ElasticsearchZonesIT {
  private static final String ZONE = "topology.kubernetes.io/zone";

  @Test
  void copiesOfEveryShardAreInBothZones() {
    try (Cluster cluster = Cluster.inNamespace("acceptance-search-zones")) {
      List<Node> nodes = cluster.client.nodes().list().getItems();
      assumeTrue(
          nodes.size() > 1
              && nodes.stream().noneMatch(node -> node.getMetadata().getLabels().containsKey(ZONE)),
          "It needs several nodes that have no zone yet.");
      try {
        nodes.forEach(
            node -> label(cluster, node, node.equals(nodes.getFirst()) ? "\"east\"" : "\"west\""));
        var set =
            new ElasticsearchSet(cluster, "search")
                .apply(
                    ElasticsearchSet.NEWEST,
                    "cluster",
                    3,
                    "topologySpreadConstraints: [{topologyKey: %s, maxSkew: 1, whenUnsatisfiable: DoNotSchedule}]"
                        .formatted(ZONE));
        set.awaitSettled(3);
        set.send(
            "PUT /ledger?wait_for_active_shards=all {'settings': {'number_of_shards': 6, 'number_of_replicas': 1}}");

        // Without zones, each node would have four copies, so two shards would be in one zone.
        assertThat(zonesByShard(set))
            .hasSize(6)
            .allSatisfy((_, zones) -> assertThat(zones).containsExactlyInAnyOrder("east", "west"));
        assertThat(set.status()).contains("search-readwrite").doesNotContain("search-readonly");
      } finally {
        nodes.forEach(node -> label(cluster, node, "null"));
      }
    }
  }

  private static Map<String, List<String>> zonesByShard(ElasticsearchSet set) {
    Cluster cluster = set.cluster();
    return set.send("GET /_cat/shards/ledger?format=json")
        .valueStream()
        .collect(
            Collectors.groupingBy(
                copy -> copy.path("shard").asText(),
                Collectors.mapping(
                    copy -> zoneOf(cluster, copy.path("node").asText().replaceFirst(" .*", "")),
                    Collectors.toList())));
  }

  private static String zoneOf(Cluster cluster, String pod) {
    return cluster
        .client
        .nodes()
        .withName(cluster.nodeOf(pod))
        .require()
        .getMetadata()
        .getLabels()
        .get(ZONE);
  }

  private static void label(Cluster cluster, Node node, String json) {
    cluster
        .client
        .nodes()
        .withName(node.getMetadata().getName())
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\":{\"labels\":{\"%s\":%s}}}".formatted(ZONE, json));
  }
}
