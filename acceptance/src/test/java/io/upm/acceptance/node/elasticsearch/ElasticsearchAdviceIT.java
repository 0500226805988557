package io.upm.acceptance.node.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.ElasticsearchLedger;
import io.upm.acceptance.node.support.ElasticsearchSet;
import io.upm.acceptance.node.support.NumberedWriter;
import io.upm.acceptance.node.support.Tool;
import io.upm.api.Names;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Follows the procedures of the manual and the advice of status, mostly on the version that starts
 * fastest.
 */
@Tag("side-by-side")
@Tag("elasticsearch")
@Tag("elasticsearch-7")
class ElasticsearchAdviceIT {
  private static final String VERSION = "7.17.29";

  @Test
  void nodeBecomesADedicatedMasterWhoseOutageHoldsARollout() {
    try (Cluster cluster = Cluster.inNamespace("acceptance-search-dedicated")) {
      var set = new ElasticsearchSet(cluster, "search").apply(VERSION, "cluster", 1);
      set.awaitSettled(1);
      var ledger = new ElasticsearchLedger(set.login());
      Set<Long> acknowledged = set.writeSome();
      var data = new ElasticsearchSet(cluster, "data");
      assertThatThrownBy(() -> data.apply("9.5.3", "data", 1, set.joined()))
          .hasMessageContaining("the version 7.17.29 and the edition of UnitSet search");
      data.apply(VERSION, "data", 2, set.joined()).awaitSettled(2);

      set.editParameters(all ->
          all.putAll(
              Map.of(
                  "cluster.routing.allocation.exclude._name", "search-0", "node.roles", "master")));
      set.awaitStatus("new roles take effect after a restart: upm restart unitset/search");
      new Tool(cluster.namespace).run("restart", "unitset/search").expect(0);

      set.awaitSettled(1);
      assertThat(set.send("GET /_nodes/search-0/process").findValue("roles"))
          .hasToString("[\"master\"]");
      dataNodesRestartOneAtATimeAfterAnOutage(set, data);
      NumberedWriter.awaitRows(cluster, ledger, acknowledged);
    }
  }

  private static void dataNodesRestartOneAtATimeAfterAnOutage(
      ElasticsearchSet masters, ElasticsearchSet data) {
    Cluster cluster = data.cluster();
    var tool = new Tool(cluster.namespace);
    List<String> pods = List.of("data-0", "data-1");
    Map<String, Long> before = data.startTimes();
    tool.run("stop", masters.name()).expect(0);
    data.awaitStatus("0 of 2 units ready");
    data.awaitStatus("restarts of this set wait for one");
    cluster.annotate("UnitSet", data.name(), Names.ANNOTATION_RESTART, "once");
    tool.run("start", masters.name()).expect(0);
    // Three servers start in turn, and each can take minutes on a busy machine.
    cluster.awaitReady(masters.name(), 1);
    data.awaitPassing(
        "a data node has restarted",
        () -> {
          Map<String, Long> now = data.startTimes();
          assertThat(pods).anyMatch(pod -> now.getOrDefault(pod, 0L) > before.get(pod));
        });
    data.awaitSettled(2);

    Map<String, Long> started = data.startTimes();
    assertThat(pods).allMatch(pod -> started.get(pod) > before.get(pod));
    long firstServer = pods.stream().mapToLong(started::get).min().orElseThrow();
    assertThat(pods)
        .as("the Pods that were created after the first new server had started")
        .filteredOn(pod ->
            Instant.parse(cluster.pod(pod).orElseThrow().getMetadata().getCreationTimestamp())
                    .toEpochMilli()
                > firstServer)
        .hasSize(1);
  }

  /** Version 9 answers the probe with an error meanwhile. */
  @Test
  void nodeWithoutAMasterIsReportedAndDoesNotLogItsProbes() {
    try (Cluster cluster = Cluster.inNamespace("acceptance-search-masterless")) {
      var set =
          new ElasticsearchSet(cluster, "data")
              .apply(
                  ElasticsearchSet.NEWEST,
                  "data",
                  1,
                  new ElasticsearchSet(cluster, "typo").joined());

      set.awaitStatus("The node has not found an elected master");
      set.awaitStatus("ES_CLUSTER is typo, but no such cluster");
      assertThat(cluster.client.pods().inNamespace(cluster.namespace).withName("data-0").getLog())
          .contains("master not discovered")
          .doesNotContain("/_cluster/state");
    }
  }

  @Test
  void requiredClientCertificatesDoNotLockUpmOut() {
    try (Cluster cluster = Cluster.inNamespace("acceptance-search-mutual")) {
      var set =
          new ElasticsearchSet(cluster, "search")
              .apply(
                  VERSION,
                  "cluster",
                  1,
                  "  xpack.security.http.ssl.client_authentication: required");

      set.awaitSettled(1);
      var withoutCertificate = set.login();
      assertThatThrownBy(() -> withoutCertificate.send("GET /"))
          .isInstanceOf(UncheckedIOException.class);
    }
  }

  @Test
  void stuckClusterHealsByTheAdviceOfStatus() {
    try (Cluster cluster = Cluster.inNamespace("acceptance-search-advice")) {
      var set = new ElasticsearchSet(cluster, "search").apply(VERSION, "cluster", 2);
      set.awaitSettled(2);
      Set<Long> acknowledged = set.writeSome();

      assertThatThrownBy(() -> set.set("topology", Map.of("mode", "master")))
          .hasMessageContaining("add a UnitSet with the new mode");
      disabledAllocationIsNamed(set);
      unreachableGatewayCountIsReverted(set);
      NumberedWriter.awaitRows(cluster, new ElasticsearchLedger(set.login()), acknowledged);
      emptyClusterGetsItsUserInMidRotation(set);
    }
  }

  /** Disabling allocation is the first step of a rolling restart in Elastic's manual. */
  private static void disabledAllocationIsNamed(ElasticsearchSet set) {
    String allocation =
        "PUT /_cluster/settings {'persistent': {'cluster.routing.allocation.enable': %s}}";
    set.send("PUT /ledger/_settings {'auto_expand_replicas': false, 'number_of_replicas': 1}");
    set.send(allocation.formatted("'primaries'"));
    set.cluster().annotate("UnitSet", set.name(), Names.ANNOTATION_RESTART, "once");
    set.awaitPassing(
        "the held rollout names the setting",
        () ->
            assertThat(set.status())
                .containsPattern(
                    "only active copy[^.]*cluster.routing.allocation.enable=primaries]. Reset that setting"));

    assertThat(set.status())
        .contains("kubectl -n " + set.cluster().namespace + " patch")
        .doesNotContain("No problems found");
    awaitAllowedEvictions(set, 0);
    String holder = set.send("GET /_cat/shards/ledger?format=json&s=prirep").at("/0/node").asText();
    assertThat(new Tool(set.cluster().namespace).run("restart", "unit/" + holder).expect(1).err())
        .contains("only active copy");

    set.send(allocation.formatted("null"));
    set.awaitSettled(2);
    awaitAllowedEvictions(set, 1);
  }

  private static void awaitAllowedEvictions(ElasticsearchSet set, int allowed) {
    var budget =
        set.cluster()
            .client
            .policy()
            .v1()
            .podDisruptionBudget()
            .inNamespace(set.cluster().namespace)
            .withName("search-pdb");
    set.awaitPassing(
        "the budget allows %d evictions".formatted(allowed),
        () ->
            assertThat(budget.require().getStatus())
                .extracting("currentHealthy", "disruptionsAllowed")
                .containsExactly(2, allowed));
  }

  private static void unreachableGatewayCountIsReverted(ElasticsearchSet set) {
    String setting = "gateway.recover_after_data_nodes";
    Cluster cluster = set.cluster();
    set.editParameters(all -> all.put(setting, 5));
    set.awaitStatus(setting);
    cluster.client.pods().inNamespace(cluster.namespace).delete();
    set.awaitStatus("fewer nodes have joined than the 5 of " + setting);

    set.editParameters(all -> all.remove(setting));
    new Tool(cluster.namespace).run("restart", "unitset/search").expect(0);
    set.awaitSettled(2);
  }

  private static void emptyClusterGetsItsUserInMidRotation(ElasticsearchSet set) {
    Cluster cluster = set.cluster();
    set.applySecret("shop", Map.of("first", "first", "second", "second"));
    for (String key : List.of("first", "second")) {
      cluster.apply(
          """
          apiVersion: upm.syntropycloud.io/v1alpha1
          kind: DatabaseUser
          metadata: {name: shop}
          spec: {unitSet: search, secretRef: {name: shop, key: %s}, grants: [{database: ledger, privileges: [read]}]}
          """
              .formatted(key));
      set.awaitLogin("shop", key);
    }
    cluster.await(
        "the overlap has begun",
        () ->
            Cluster.at(
                    cluster.find("DatabaseUser", "shop").orElseThrow(),
                    "status",
                    "formerPasswordUntil")
                != null);
    // The future founder is already waiting to join when the last volume goes.
    var tool = new Tool(cluster.namespace);
    tool.run("stop", "unit/search-1").expect(0);
    int calls = admissions(cluster);
    cluster.loseVolumes("search-0");
    cluster.await("the empty volume is admitted", () -> admissions(cluster) > calls);
    cluster.loseVolumes("search-1");
    cluster.edit("Unit", "search-1", spec -> spec.put("startup", true));
    set.awaitStatus("delete elasticsearchcluster search");

    cluster.delete(ElasticsearchSet.KIND, "search");
    set.awaitSettled(2);
    set.awaitLogin("shop", "second");
  }

  private static int admissions(Cluster cluster) {
    return cluster.list("GrpcCall").stream()
        .filter(call -> "admit".equals(Cluster.at(call, "spec", "action")))
        .toList()
        .size();
  }
}
