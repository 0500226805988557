package io.upm.acceptance.node.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.GrowthScenario;
import io.upm.acceptance.node.support.HostStore;
import io.upm.acceptance.node.support.Ledger;
import io.upm.acceptance.node.support.PostgresLedger;
import io.upm.acceptance.node.support.Tool;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Snapshots that are slow, fail or are scheduled, and a storage that has no capacity. */
@Tag("side-by-side")
@Tag("snapshots")
@Tag("postgresql")
class SnapshotFaultsIT {
  private static final String CLASS = "acceptance-snapshot-faults";

  private Cluster cluster;
  private Tool tool;

  @Test
  void eachFaultHasAMessageAndKeepsTheClonesData(@TempDir Path bucket) throws Exception {
    cluster = Cluster.inNamespace(CLASS);
    tool = new Tool(cluster.namespace);
    try (var store = HostStore.start(cluster.client.getMasterUrl().getHost(), bucket);
        var _ = cluster) {
      store.declareIn(cluster);
      useClasses("{delay: 5s}", "{}");
      cluster.apply(
          """
          apiVersion: upm.syntropycloud.io/v1alpha2
          kind: UnitSet
          metadata: {name: orders}
          spec: {type: postgresql, units: 1, storageSize: 4Gi, storageClassName: %1$s, backup: {store: s3, snapshots: {className: %1$s, schedule: "* * * * *"}}}
          """
              .formatted(CLASS));
      cluster.awaitReady("orders", 1);
      assertThat(upm("orders", "dev").expect(0).err())
          .contains("waiting until the storage has completed VolumeSnapshot");
      Ledger dev = ledger();
      dev.prepare();
      try (var page = dev.open(5000, 5000)) {
        page.write(7);
      }
      cluster.await(
          "a scheduled snapshot",
          () -> cluster.is("BackupSchedule", "orders-snap", "LastBackupSucceeded"));

      useClasses("{fail: the snapshot quota is exhausted}", "{}");
      assertThat(upm("--refresh", "dev").expect(1).err())
          .contains("has kept its data", "the snapshot quota is exhausted");
      assertKeptItsRow();

      useClasses("{}", "{fail: the pool is full}");
      assertThat(upm("--refresh", "dev").expect(1).err())
          .contains("has kept its data", "the pool is full");
      assertKeptItsRow();
    } finally {
      deleteClasses();
    }
  }

  private void assertKeptItsRow() throws IOException {
    try (var page = ledger().open(5000, 5000)) {
      assertThat(page.from(0)).containsExactly(7L);
    }
  }

  private Ledger ledger() {
    return new PostgresLedger(
        cluster.podAddress("dev-0"),
        GrowthScenario.secret(cluster, "dev-admin-connection", "password"));
  }

  /** The parameters of a StorageClass are immutable. */
  private void useClasses(String ofSnapshots, String ofVolumes) {
    deleteClasses();
    cluster
        .client
        .load(
            new ByteArrayInputStream(
                """
                apiVersion: snapshot.storage.k8s.io/v1
                kind: VolumeSnapshotClass
                metadata: {name: %1$s}
                driver: btrfs.upm.local
                deletionPolicy: Delete
                parameters: %2$s
                ---
                apiVersion: storage.k8s.io/v1
                kind: StorageClass
                metadata: {name: %1$s}
                provisioner: btrfs.upm.local
                parameters: %3$s
                """
                    .formatted(CLASS, ofSnapshots, ofVolumes)
                    .getBytes(StandardCharsets.UTF_8)))
        .create();
  }

  private void deleteClasses() {
    tool.runKubectl("delete", "storageclass,volumesnapshotclass", CLASS, "--ignore-not-found")
        .expect(0);
  }

  private Tool.Result upm(String... arguments) {
    Tool.Result result = tool.runInProcess("clone", arguments);
    System.out.print(result.err() + result.out());
    return result;
  }
}
