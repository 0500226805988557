package io.upm.acceptance.node.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.acceptance.node.support.Calls;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.ElasticsearchLedger;
import io.upm.acceptance.node.support.ElasticsearchSet;
import io.upm.acceptance.node.support.HostStore;
import io.upm.acceptance.node.support.Ledger;
import io.upm.acceptance.node.support.NumberedWriter;
import io.upm.acceptance.node.support.Tool;
import io.upm.testkit.DataSafety;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Backs up to a real S3 server and restores. It uses OpenSearch, the only test image with the S3
 * repository type.
 */
@Tag("side-by-side")
@Tag("elasticsearch")
@Tag("opensearch-3")
class ElasticsearchSnapshotsIT {
  private static final String VERSION = "3.4.0";

  private Cluster cluster;
  private HostStore store;
  private int calls;

  @Test
  void backupsAreTestedRetainedAndRestored(@TempDir Path folder) throws IOException {
    try (Cluster namespace = Cluster.inNamespace("acceptance-search-snapshots");
        HostStore bucket = HostStore.start(namespace.client.getMasterUrl().getHost(), folder)) {
      cluster = namespace;
      store = bucket;
      cluster.apply(store.secret("store", ""));
      var set = new ElasticsearchSet(cluster, "search").apply(VERSION, "cluster", 1);
      var data = new ElasticsearchSet(cluster, "data").apply(VERSION, "data", 1, set.joined());
      data.awaitSettled(1);
      set.send("PUT /_index_template/events {'index_patterns': ['events*'], 'data_stream': {}}");
      set.send("POST /events/_doc {'@timestamp': 1}");
      set.createInternalDataStreams(VERSION);
      // No node of a restored cluster matches this filter.
      set.send(
          "PUT /_cluster/settings {'persistent': {'cluster.routing.allocation.include._name': 'search-*,data-*'}}");
      set.send("PUT /.app {'aliases': {'app': {'is_write_index': true}}}");
      var acknowledged = new HashSet<>(set.writeSome());
      assertThat(backUp("outdated", "search", "")).isEqualTo("Succeeded");
      acknowledged.addAll(set.writeSome());
      assertThat(backUp("good", "search", ", verify: {}")).isEqualTo("Succeeded");
      assertThat(set.send("GET /_cluster/state").toString()).doesNotContain(store.secretKey());

      assertThat(store.file("s3://backups", ".").toFile().list())
          .as("all files are below the destination")
          .filteredOn(name -> !name.startsWith("."))
          .containsExactly("search");
      backupWithoutAShardFails(set, data);
      cluster.await("the test restore ends", () -> backup("good", "trial", "passed") != null);
      assertThat(backup("good", "trial", "passed"))
          .as("%s", backup("good", "trial"))
          .isEqualTo(true);
      // Each of the two data streams has one document.
      assertThat(backup("good", "trial", "checked", "documents"))
          .isEqualTo(String.valueOf(acknowledged.size() + 2));
      retentionDeletesOnlyTheOlderSnapshot(set);
      restoresIntoTheSameCluster(set, acknowledged);
      cluster.delete("UnitSet", "data");
      cluster.delete("UnitSet", "search");
      restoresIntoNewSets(acknowledged);
    }
  }

  private void backupWithoutAShardFails(ElasticsearchSet set, ElasticsearchSet data) {
    set.send(
        "PUT /alone {'settings': {'number_of_replicas': 0, 'routing.allocation.require._name': 'data-0'}}");
    new Tool(cluster.namespace).run("stop", data.name()).expect(0);
    set.awaitStatus("primary shard 0 of index alone is unassigned");
    assertThat(backUp("failed", "search", "")).isEqualTo("Failed");
    assertThat(backup("failed", "message").toString()).contains("alone");
    set.send("DELETE /alone");
  }

  private void retentionDeletesOnlyTheOlderSnapshot(ElasticsearchSet set) {
    cluster.apply(
        """
        apiVersion: upm.syntropycloud.io/v1alpha1
        kind: BackupSchedule
        metadata: {name: nightly}
        spec: {schedule: "@yearly", suspend: true, retention: {keepLast: 1}, backup: {%s}}
        """
            .formatted(backupSpec("search")));
    cluster.await(
        "the older backup is removed", () -> cluster.find("Backup", "outdated").isEmpty());
    String repository = set.send("GET /_snapshot").fieldNames().next();
    assertThat(
            set.send("GET /_snapshot/%s/_all".formatted(repository)).findValuesAsText("snapshot"))
        .containsExactly((String) backup("good", "values", "snapshot"));
  }

  private void restoresIntoTheSameCluster(ElasticsearchSet set, Set<Long> acknowledged) {
    assertThat(restoreIndices("indices: ledger")).contains("Failed", "already exists");
    assertThat(restoreIndices("indices: 'none-*'")).contains("Failed", "none-*");
    assertThat(restoreIndices("renameReplacement: 'copy-$2'")).contains("Failed", "renamePattern");
    assertThat(restoreIndices("indices: 'ledger, events', renameReplacement: '$1-copy'"))
        .contains("Succeeded");
    NumberedWriter.awaitRows(
        cluster, new ElasticsearchLedger(set.login(), "ledger-copy"), acknowledged);
    assertThat(restoreIndices("indices: '.a*', renameReplacement: 'copy$1', includeAliases: true"))
        .contains("Failed", "includeAliases to false");
    assertThat(restoreIndices("indices: '.a*', renameReplacement: 'copy$1', includeAliases: false"))
        .contains("Succeeded");
    set.send("GET /copy.app");
    set.send("DELETE /ledger");
    assertThat(restoreIndices("indices: 'led*'")).contains("Succeeded");
    set.send("DELETE /ledger");
    set.send("DELETE /_data_stream/events");
    assertThat(restoreIndices("")).contains("Succeeded");
    NumberedWriter.awaitRows(cluster, new ElasticsearchLedger(set.login()), acknowledged);
  }

  private void restoresIntoNewSets(Set<Long> acknowledged) throws IOException {
    var restored =
        new ElasticsearchSet(cluster, "restored")
            .apply(VERSION, "cluster", 2, "restoreFrom: {backup: good}");
    DataSafety.assertNoWriteLost(
        "the first unit that serves", acknowledged, read(restored, "ledger"));
    assertThat(restored.send("GET /events/_count").path("count").asInt()).isOne();
    restored.send("GET /_index_template/events");
    restored.awaitSettled(2);
    acknowledged.addAll(restored.writeSome());
    cluster.delete("BackupSchedule", "nightly");
    assertThat(backUp("second", "restored", "")).isEqualTo("Succeeded");
    cluster.delete("UnitSet", "restored");

    var part =
        new ElasticsearchSet(cluster, "part")
            .apply(
                VERSION,
                "cluster",
                1,
                "restoreFrom: {backup: second, parameters: {indices: ledger, renameReplacement: old-$1}}");
    DataSafety.assertNoWriteLost("the second restore", acknowledged, read(part, "old-ledger"));
    assertThatThrownBy(() -> part.send("GET /events")).hasMessageContaining("404");

    Path repository =
        store.file(
            "s3://backups/search/" + cluster.namespace,
            "search.snapshots/" + backup("good", "values", "clusterUuid") + "/index.latest");
    assertThat(repository).exists();
    cluster.edit("Backup", "good", spec -> spec.put("discard", true));
    cluster.await(
        "the deleted cluster's repository goes with its last backup",
        () -> Files.notExists(repository));
  }

  private static Set<Long> read(ElasticsearchSet set, String index) throws IOException {
    try (Ledger.Page page = new ElasticsearchLedger(set.login(), index).open(30_000, 30_000)) {
      return page.from(0);
    }
  }

  private String restoreIndices(String parameters) {
    var call =
        new Calls(cluster, ElasticsearchSet.ENGINE)
            .run(
                "restore-" + ++calls,
                "search-0",
                "restore-indices",
                "store",
                "source: '%s', endpoint: '%s', %s"
                    .formatted(backup("good", "location"), store.endpoint(), parameters));
    return Cluster.at(call, "status", "phase") + ": " + Cluster.at(call, "status", "message");
  }

  /** Returns the phase that it ends in. */
  private Object backUp(String name, String set, String more) {
    cluster.apply(
        """
        apiVersion: upm.syntropycloud.io/v1alpha1
        kind: Backup
        metadata: {name: %s, labels: {upm.io/backup-schedule: nightly}}
        spec: {%s%s}
        """
            .formatted(name, backupSpec(set), more));
    cluster.await("Backup %s ends".formatted(name), () -> backup(name, "completionTime") != null);
    System.out.println(name + ": " + backup(name, "message"));
    return backup(name, "phase");
  }

  private String backupSpec(String set) {
    return "unitSet: %s, type: elasticsearch, action: snapshot, secretRef: {name: store}, parameters: {destination: 's3://backups/search/', endpoint: '%s'}"
        .formatted(set, store.endpoint());
  }

  private Object backup(String name, String... path) {
    return Cluster.at(
        cluster.find("Backup", name).orElseThrow(),
        Stream.concat(Stream.of("status"), Stream.of(path)).toArray(String[]::new));
  }
}
