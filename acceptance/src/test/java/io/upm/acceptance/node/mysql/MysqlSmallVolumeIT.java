package io.upm.acceptance.node.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.GrowthScenario;
import io.upm.acceptance.node.support.HostStore;
import io.upm.acceptance.node.support.NodeFaults;
import io.upm.acceptance.node.support.SmallVolumes;
import io.upm.acceptance.node.support.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The test cluster can't expand a file system, so growth is followed only up to the PVCs' requests.
 */
@Tag("mysql")
class MysqlSmallVolumeIT {
  @Test
  void fullVolumesGrowPurgeArchivedLogsAndStillHealAReplica(@TempDir Path directory)
      throws IOException {
    try (Cluster cluster = Cluster.inNamespace("acceptance-small-volume");
        var store = HostStore.startPackaged(cluster.client.getMasterUrl().getHost(), directory);
        var volumes = new SmallVolumes(cluster, NodeFaults.ofClusterUnderTest(), 2)) {
      var storageClass =
          cluster.client.resource(
              new StorageClassBuilder()
                  .withNewMetadata()
                  .withName(SmallVolumes.STORAGE_CLASS)
                  .endMetadata()
                  .withProvisioner("kubernetes.io/no-provisioner")
                  .withAllowVolumeExpansion()
                  .build());
      storageClass.serverSideApply();
      store.declareIn(cluster);
      cluster.apply(
          """
          apiVersion: upm.syntropycloud.io/v1alpha2
          kind: UnitSet
          metadata: {name: small}
          spec:
            type: mysql
            units: 2
            topology: {mode: rpl_async}
            storageSize: 4Gi
            storageClassName: upm-small
            storagePolicy: {growUpTo: 20Gi}
            backup: {store: s3}
          """);
      cluster.awaitReady("small", 2);
      cluster.await(
          "the first backup",
          () -> cluster.is("BackupSchedule", "small-backup", "LastBackupSucceeded"));
      sql(
          cluster,
          "small-0",
          "CREATE DATABASE d; CREATE TABLE d.t (n int PRIMARY KEY) AUTOEXTEND_SIZE = 512M; INSERT INTO d.t VALUES (1)");
      cluster.awaitData(
          "the first row on the replica",
          () -> sql(cluster, "small-1", "SELECT SUM(n) FROM d.t").equals("1"));
      var tool = new Tool(cluster.namespace);
      tool.runInProcess("stop", "unit/small-1").expect(0);
      sql(cluster, "small-0", "INSERT INTO d.t VALUES (2)");
      List.of("small-0", "small-1").forEach(unit -> volumes.fillExcept(unit, 370 << 20));

      cluster.await(
          "larger PVCs",
          () ->
              cluster
                  .client
                  .persistentVolumeClaims()
                  .inNamespace(cluster.namespace)
                  .list()
                  .getItems()
                  .stream()
                  .allMatch(claim ->
                      claim
                          .getSpec()
                          .getResources()
                          .getRequests()
                          .get("storage")
                          .equals(new Quantity("5Gi"))));
      assertThat(Cluster.at(cluster.find("UnitSet", "small").orElseThrow(), "spec", "storageSize"))
          .isEqualTo("4Gi");
      cluster.edit("UnitSet", "small", spec -> spec.remove("storagePolicy"));
      cluster.await(
          "purged logs",
          Duration.ofSeconds(2),
          () -> sql(cluster, "small-0", "SELECT @@gtid_purged = @@gtid_executed").equals("1"));
      cluster.await(
          "the warning",
          () -> tool.runInProcess("status", "small").out().contains("re-clone would not fit"));

      tool.runInProcess("start", "unit/small-1", "--wait=false").expect(0);
      cluster.await(
          "the re-cloned replica",
          Duration.ofSeconds(2),
          () -> sql(cluster, "small-1", "SELECT SUM(n) FROM d.t").equals("3"));
      assertThat(cluster.is("UnitSet", "small", "Valid")).isTrue();
      storageClass.delete();
    }
  }

  private static String sql(Cluster cluster, String unit, String statement) {
    return cluster
        .exec(
            unit,
            "mysql",
            "env",
            "MYSQL_PWD=" + GrowthScenario.secret(cluster, "small-admin-connection", "password"),
            "mysql",
            "--no-defaults",
            "-h127.0.0.1",
            "-u" + GrowthScenario.secret(cluster, "small-admin-connection", "username"),
            "-NBe",
            statement)
        .strip();
  }
}
