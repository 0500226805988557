package io.upm.acceptance.node.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.ElasticsearchSet;
import io.upm.api.Names;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Loses every in-sync copy of some shards, and follows the advice of status. It runs version 7,
 * where the security index has only two copies.
 */
@Tag("side-by-side")
@Tag("elasticsearch")
@Tag("elasticsearch-7")
class ElasticsearchLostShardsIT {
  private static final String SECURITY_INDEX = ".security-7";
  private static final Pattern RECOVERY_NAME = Pattern.compile("quorum-[0-9a-f]+");
  private static final Pattern REROUTE = Pattern.compile("(?<=POST _cluster/reroute )\\{.*?}]}");

  @Test
  void redClusterHealsAfterAQuorumRecovery() {
    try (Cluster cluster = Cluster.inNamespace("acceptance-search-lost")) {
      var set = new ElasticsearchSet(cluster, "search").apply("7.17.29", "cluster", 3);
      set.awaitSettled(3);
      declareUser(set);
      set.send("GET /_cluster/health?wait_for_status=green&wait_for_no_relocating_shards=true");
      List<String> lost = nodesWith(set, SECURITY_INDEX);
      assertThat(lost).hasSize(2);
      var others = new ArrayList<>(List.of("search-0", "search-1", "search-2"));
      others.removeAll(lost);
      leaveStaleCopy(set, lost.getFirst(), others.getFirst());
      set.send(
          "PUT /intact {'settings': {'number_of_replicas': 0, 'routing.allocation.include._name': '%s'}}"
              .formatted(others.getFirst()));

      cluster.loseVolumes(lost.toArray(String[]::new));
      String recovery = awaitInStatus(set, RECOVERY_NAME, List.of());
      cluster.edit(ElasticsearchSet.KIND, set.name(), spec -> spec.put("acceptDataLoss", recovery));
      var followed = new ArrayList<String>();
      while (followed.size() < 2) {
        followed.add(awaitInStatus(set, REROUTE, followed));
        if (followed.size() == 1) {
          assertSearchesOmitNothing(set);
        }
        set.send("POST /_cluster/reroute " + followed.getLast());
      }

      assertThat(followed)
          .satisfiesExactlyInAnyOrder(
              command -> assertThat(command).contains("allocate_empty_primary", SECURITY_INDEX),
              command ->
                  assertThat(command)
                      .contains("allocate_stale_primary", "orders", others.getFirst()));
      set.send("PUT /orders/_settings {'routing.allocation.enable': null}");
      set.awaitSettled(3);
      assertThat(set.send("GET /orders/_doc/replicated").path("found").asBoolean()).isTrue();
      cluster.annotate("DatabaseUser", "shop", Names.ANNOTATION_APPLY, "now");
      set.awaitLogin("shop", "for-the-shop");
    }
  }

  /** The server's own default would answer with the documents of the intact index only. */
  private static void assertSearchesOmitNothing(ElasticsearchSet set) {
    String search = "GET /intact,orders/_search";
    set.awaitPassing(
        "the intact index can be searched",
        () ->
            assertThat(
                    set.send(search + "?allow_partial_search_results=true")
                        .at("/_shards/successful")
                        .asInt())
                .isOne());
    assertThatThrownBy(() -> set.send(search)).hasMessageContaining("missing shards");
    // Status would report that it has no replica.
    set.send("DELETE /intact");
  }

  private static void declareUser(ElasticsearchSet set) {
    set.applySecret("shop", Map.of("password", "for-the-shop"));
    set.cluster()
        .apply(
            """
            apiVersion: upm.syntropycloud.io/v1alpha1
            kind: DatabaseUser
            metadata: {name: shop}
            spec: {unitSet: search, secretRef: {name: shop, key: password}, grants: [{database: orders, privileges: [read]}]}
            """);
    set.awaitLogin("shop", "for-the-shop");
  }

  private static List<String> nodesWith(ElasticsearchSet set, String index) {
    return set.send("GET /_cat/shards/%s?format=json".formatted(index)).findValues("node").stream()
        .map(JsonNode::asText)
        .toList();
  }

  /** Creates the index orders, whose replica misses the last write and stays unassigned. */
  private static void leaveStaleCopy(ElasticsearchSet set, String primary, String replica) {
    set.send(
        "PUT /orders {'settings': {'routing.allocation.include._name': '%s'}}".formatted(primary));
    set.send(
        "PUT /orders/_settings {'routing.allocation.include._name': '%s,%s'}"
            .formatted(primary, replica));
    set.send("GET /_cluster/health/orders?wait_for_status=green");
    set.send("PUT /orders/_doc/replicated {}");
    set.send("POST /orders/_flush");
    set.send("PUT /orders/_settings {'routing.allocation.enable': 'primaries'}");
    set.send(
        "POST /_cluster/reroute {'commands': [{'cancel': {'index': 'orders', 'shard': 0, 'node': '%s'}}]}"
            .formatted(replica));
    set.send("PUT /orders/_doc/unreplicated {}");
  }

  /** Waits for a match other than those that the test has already acted on, and returns it. */
  private static String awaitInStatus(ElasticsearchSet set, Pattern pattern, List<String> known) {
    var found = new ArrayList<String>();
    set.cluster()
        .await(
            "status matches " + pattern,
            Duration.ofSeconds(2),
            () -> {
              pattern
                  .matcher(set.status())
                  .results()
                  .map(MatchResult::group)
                  .filter(text -> !known.contains(text))
                  .forEach(found::add);
              return !found.isEmpty();
            });
    return found.getFirst();
  }
}
