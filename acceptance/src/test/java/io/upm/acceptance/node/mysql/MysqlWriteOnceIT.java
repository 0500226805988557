package io.upm.acceptance.node.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.HostStore;
import io.upm.acceptance.node.support.Tool;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("side-by-side")
@Tag("mysql")
class MysqlWriteOnceIT {
  @Test
  void theStatusNamesTheRuleAndItsAdviceArchivesTheLogs(@TempDir Path directory) throws Exception {
    try (Cluster cluster = Cluster.inNamespace("acceptance-write-once");
        HostStore store = HostStore.start(cluster.client.getMasterUrl().getHost(), directory)) {
      store.proxy().makeWriteOnce();
      store.declareIn(cluster);
      cluster.apply(
          """
          apiVersion: upm.syntropycloud.io/v1alpha2
          kind: UnitSet
          metadata: {name: orders}
          spec: {type: mysql, units: 1, storageSize: 4Gi, backup: {store: s3}}
          """);
      cluster.awaitReady("orders", 1);
      cluster.await(
          "the store's warning and the unit's advice",
          Duration.ofSeconds(2),
          () ->
              Stream.of("Standbys need overwrites", "logSchedule")
                  .allMatch(status(cluster)::contains));
      assertThat(store.proxy().keys()).noneMatch(key -> key.contains("/binlog."));

      cluster.edit(
          "UnitSet",
          "orders",
          spec -> spec.put("backup", Map.of("store", "s3", "logSchedule", "* * * * *")));

      cluster.await(
          "a log backup",
          () ->
              cluster.list("Backup").stream()
                  .anyMatch(backup ->
                      "binlog-backup".equals(Cluster.at(backup, "spec", "action"))
                          && "Succeeded".equals(Cluster.at(backup, "status", "phase"))));
      cluster.await(
          "the end of the advice",
          Duration.ofSeconds(2),
          () -> !status(cluster).contains("refuses overwrites"));
    }
  }

  private static String status(Cluster cluster) {
    return new Tool(cluster.namespace)
        .runInProcess("status", "orders")
        .out()
        .replaceAll("\\s+", " ");
  }
}
