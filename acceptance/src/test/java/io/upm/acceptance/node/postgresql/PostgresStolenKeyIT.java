package io.upm.acceptance.node.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.GrowthScenario;
import io.upm.acceptance.node.support.HostStore;
import io.upm.acceptance.node.support.Tool;
import io.upm.operations.bucket.BucketReader;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the manual's procedure after every key of a versioned bucket was deleted. */
@Tag("side-by-side")
@Tag("postgresql")
class PostgresStolenKeyIT {
  @Test
  void aStoreAsOfAnEarlierTimeRestoresToAPointInTime(@TempDir Path directory) throws Exception {
    try (Cluster cluster = Cluster.inNamespace("acceptance-stolen-key");
        HostStore store =
            HostStore.startVersioned(cluster.client.getMasterUrl().getHost(), directory)) {
      store.expireAfterDays(3);
      store.declareIn(cluster);
      Instant target = archiveTwoRows(cluster);
      var upm = new Tool(cluster.namespace);
      cluster.await("the store's status", () -> cluster.is("BackupStore", "s3", "Versioned"));
      assertThat(upm.runInProcess("status", "orders").out())
          .containsIgnoringWhitespaces("deletes objects after 3 days");

      Instant before = HostStore.timeBetweenWrites();
      try (BucketReader bucket = store.reader(Map.of())) {
        bucket.deleteFolder(cluster.namespace + "/");
      }
      assertThat(upm.runInProcess("backups").out()).doesNotContain("Z-orders-0");
      cluster.apply(
          """
          apiVersion: upm.syntropycloud.io/v1alpha1
          kind: BackupStore
          metadata: {name: s3-before}
          spec: {bucket: backups, endpoint: "%s", encryption: AES256, secretRef: {name: s3-keys}, asOf: "%s"}
          """
              .formatted(store.endpoint(), before));

      assertThat(upm.runInProcess("backups", "--store", "s3-before").expect(0).out())
          .contains("Z-orders-0");
      assertThat(upm.runInProcess("backups", "other", "--store", "s3-before").err())
          .containsIgnoringWhitespaces("(spec.asOf) has no backups");
      Tool.Result restored =
          upm.runInProcess(
                  "restore",
                  "copy",
                  "--from",
                  "orders",
                  "--store",
                  "s3-before",
                  "--until",
                  target.toString())
              .expect(0);
      assertThat(restored.err())
          .containsIgnoringWhitespaces("with a writable STORE: kubectl patch unitset copy");
      assertThat(sql(cluster, "copy", "SELECT sum(n) FROM t")).isEqualTo("1");
    }
  }

  /** Returns a time between the rows, which are both later than the backup. */
  private static Instant archiveTwoRows(Cluster cluster) {
    cluster.apply(
        """
        apiVersion: upm.syntropycloud.io/v1alpha2
        kind: UnitSet
        metadata: {name: orders}
        spec: {type: postgresql, units: 1, storageSize: 4Gi, backup: {store: s3}}
        """);
    cluster.awaitReady("orders", 1);
    cluster.await(
        "the first backup",
        () -> cluster.is("BackupSchedule", "orders-backup", "LastBackupSucceeded"));
    assertThat(sql(cluster, "orders", "CREATE TABLE t AS SELECT 1 AS n")).isEmpty();
    Instant target = Instant.now();
    assertThat(sql(cluster, "orders", "INSERT INTO t VALUES (2)")).isEmpty();
    String file = sql(cluster, "orders", "SELECT pg_walfile_name(pg_switch_wal() - 1)");
    String done =
        "SELECT count(*) FROM pg_ls_archive_statusdir() WHERE name = '%s.done'".formatted(file);
    cluster.await("the archived WAL", () -> sql(cluster, "orders", done).equals("1"));
    return target;
  }

  private static String sql(Cluster cluster, String set, String statement) {
    String secret = set + "-admin-connection";
    return cluster
        .exec(
            set + "-0",
            "postgresql",
            "env",
            "PGPASSWORD=" + GrowthScenario.secret(cluster, secret, "password"),
            "psql",
            "-XqAt",
            "--host=127.0.0.1",
            "--dbname=postgres",
            "--username=" + GrowthScenario.secret(cluster, secret, "username"),
            "--command=" + statement)
        .strip();
  }
}
