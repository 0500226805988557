package io.upm.acceptance.node.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.DatabaseClient;
import io.upm.acceptance.node.support.GrowthScenario;
import io.upm.acceptance.node.support.HostPathSnapshot;
import io.upm.acceptance.node.support.HostStore;
import io.upm.acceptance.node.support.Tool;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A volume is restored from a snapshot, so the server reuses GTIDs that its archive already has.
 */
@Tag("side-by-side")
@Tag("mysql")
class MysqlOlderSnapshotIT {
  private static final String SET = "orders";
  private Cluster cluster;

  @Test
  void theArchiveNeverMixesBothHistories(@TempDir Path bucket, @TempDir Path snapshot)
      throws Exception {
    cluster = Cluster.inNamespace("acceptance-older-snapshot");
    try (var store = HostStore.start(cluster.client.getMasterUrl().getHost(), bucket);
        var _ = cluster) {
      store.declareIn(cluster);
      cluster.apply(
          """
          apiVersion: upm.syntropycloud.io/v1alpha2
          kind: UnitSet
          metadata: {name: orders}
          spec: {type: mysql, units: 1, storageSize: 4Gi, backup: {store: s3}}
          """);
      cluster.awaitReady(SET, 1);
      cluster.await(
          "the first backup",
          () -> cluster.is("BackupSchedule", "orders-backup", "LastBackupSucceeded"));
      clientOf(SET).execute("CREATE DATABASE shop", "CREATE TABLE shop.item (id INT PRIMARY KEY)");
      var volume = new HostPathSnapshot(cluster, SET, snapshot);
      volume.whileHibernated(volume::take);
      insert(1);
      upm("backup", SET).expect(0);
      upm("run", SET, "flush-log-archive", "--yes").expect(0);

      volume.whileHibernated(volume::restore);
      insert(2, 3, 4);

      cluster.await(
          "the advice to back up",
          Duration.ofSeconds(2),
          () -> upm("status", SET).out().replaceAll("\\s+", " ").contains("Take a full backup"));
      assertThat(upm("run", SET, "flush-log-archive", "--yes").expect(1).err())
          .contains("continue neither");
      upm("backup", SET).expect(0);
      insert(5);
      upm("restore", "copy", "--from", SET).expect(0);
      assertThat(clientOf("copy").read("SELECT id FROM shop.item ORDER BY id"))
          .containsExactly("2", "3", "4", "5");
    }
  }

  private void insert(int... ids) throws SQLException {
    for (int id : ids) {
      clientOf(SET).execute("INSERT INTO shop.item VALUES (%d)".formatted(id));
    }
  }

  private DatabaseClient clientOf(String set) {
    String secret = set + "-admin-connection";
    return DatabaseClient.at(cluster.podAddress(set + "-0"))
        .as(
            GrowthScenario.secret(cluster, secret, "username"),
            GrowthScenario.secret(cluster, secret, "password"));
  }

  private Tool.Result upm(String command, String... arguments) {
    return new Tool(cluster.namespace).runInProcess(command, arguments);
  }
}
