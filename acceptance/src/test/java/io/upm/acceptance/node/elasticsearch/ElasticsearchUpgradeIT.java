package io.upm.acceptance.node.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.ElasticsearchLedger;
import io.upm.acceptance.node.support.ElasticsearchSet;
import io.upm.acceptance.node.support.NumberedWriter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Upgrades clusters of several UnitSets while a client writes. */
@Tag("side-by-side")
@Tag("elasticsearch")
@Tag("elasticsearch-7")
@Tag("elasticsearch-8")
@Tag("opensearch-2")
@Tag("opensearch-3")
class ElasticsearchUpgradeIT {
  private static final String REMOVED_IN_8 = "cluster.routing.allocation.disk.include_relocations";

  /** The upgrade from version 7 has all the checks, and the others repeat a part of them. */
  static List<Arguments> oldestUnlessLong() {
    var all =
        List.of(
            Arguments.of("7.17.29", "8.19.21"),
            Arguments.of("8.19.21", "9.5.3"),
            Arguments.of("2.19.4", "3.4.0"));
    return Boolean.getBoolean("upm.long") ? all : List.of(all.getFirst());
  }

  @ParameterizedTest
  @MethodSource("oldestUnlessLong")
  void dataNodesAreUpgradedBeforeTheMaster(String from, String to) {
    try (Cluster cluster = Cluster.inNamespace("acceptance-search-from-" + from.charAt(0))) {
      var masters = new ElasticsearchSet(cluster, "masters").apply(from, "master", 1);
      var hot = new ElasticsearchSet(cluster, "hot").apply(from, "data_hot", 2, masters.joined());
      hot.awaitSettled(2);
      hot.send(
          "PUT /ledger?wait_for_active_shards=all {'settings': {'number_of_shards': 2, 'number_of_replicas': 1}}");
      if (from.startsWith("7.")) {
        masters.editParameters(all -> all.put(REMOVED_IN_8, true));
        hot.awaitPassing(
            "the setting is in force", () -> assertThat(hot.settings()).contains(REMOVED_IN_8));
      }
      var ledger = new ElasticsearchLedger(hot.login());
      try (var writer = NumberedWriter.start(ledger, 10_000)) {
        hot.awaitMoreWrites(writer);
        upgrade(masters, to);
        if (from.startsWith("7.")) {
          removedSettingIsRefusedUntilItsParameterGoes(masters);
        }
        masters.awaitStatus(
            "UnitSet hot of the same cluster must run version %s first".formatted(to));
        upgrade(hot, to);
        // Each restart has its own timeout, because one can take minutes on a busy machine.
        hot.awaitPassing("a node is upgraded", () -> assertThat(versions(hot)).contains(to));
        hot.awaitSettled(2);
        masters.awaitSettled(1);
        hot.awaitSettled(2);
        hot.awaitMoreWrites(writer);
        NumberedWriter.awaitRows(cluster, ledger, writer.stop());
      }
      assertThat(versions(hot)).containsExactly(to, to, to);
      Map<String, Long> started = hot.startTimes();
      assertThat(started.get("masters-0"))
          .isGreaterThan(started.get("hot-0"))
          .isGreaterThan(started.get("hot-1"));
      assertThatThrownBy(() -> hot.set("version", from)).hasMessageContaining("no downgrade");
      if (from.startsWith("7.")) {
        indexOfVersion7KeepsTheNodesFromUpgradingTo9(hot, to);
      }
    }
  }

  private static List<String> versions(ElasticsearchSet set) {
    return set.send("GET /_cat/nodes?h=version&format=json").findValuesAsText("version");
  }

  private static void upgrade(ElasticsearchSet set, String version) {
    set.cluster().annotate("UnitSet", set.name(), "upm.io/allow-irreversible-upgrade", version);
    set.set("version", version);
  }

  private static void removedSettingIsRefusedUntilItsParameterGoes(ElasticsearchSet set) {
    set.awaitStatus("unknown setting [%s]".formatted(REMOVED_IN_8));
    set.editParameters(all -> all.remove(REMOVED_IN_8));
    set.awaitPassing(
        "the setting is removed", () -> assertThat(set.settings()).doesNotContain(REMOVED_IN_8));
  }

  private static void indexOfVersion7KeepsTheNodesFromUpgradingTo9(
      ElasticsearchSet set, String running) {
    Set<Long> acknowledged = set.writeSome();
    Map<String, Long> started = set.startTimes();
    upgrade(set, ElasticsearchSet.NEWEST);
    set.awaitStatus("which were created before version 8");
    assertThat(set.status()).contains("ledger");
    assertThat(set.startTimes()).isEqualTo(started);

    set.set("version", running);
    set.awaitSettled(2);
    NumberedWriter.awaitRows(set.cluster(), new ElasticsearchLedger(set.login()), acknowledged);
  }
}
