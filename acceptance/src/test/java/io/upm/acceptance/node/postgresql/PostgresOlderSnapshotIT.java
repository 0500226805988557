package io.upm.acceptance.node.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.GrowthScenario;
import io.upm.acceptance.node.support.HostPathSnapshot;
import io.upm.acceptance.node.support.HostStore;
import io.upm.acceptance.node.support.Ledger;
import io.upm.acceptance.node.support.PostgresLedger;
import io.upm.acceptance.node.support.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A set is recreated on a volume that is older than its WAL archive, as after a restore by Velero.
 */
@Tag("side-by-side")
@Tag("postgresql")
class PostgresOlderSnapshotIT {
  private static final String SET = "orders";
  private Cluster cluster;

  @Test
  void bothHistoriesCanBeRestored(@TempDir Path bucket, @TempDir Path snapshot) throws Exception {
    cluster = Cluster.inNamespace("acceptance-older-wal");
    try (var store = HostStore.start(cluster.client.getMasterUrl().getHost(), bucket);
        var _ = cluster) {
      store.declareIn(cluster);
      createSet();
      cluster.await(
          "the first backup",
          () -> cluster.is("BackupSchedule", "orders-backup", "LastBackupSucceeded"));
      ledgerOf(SET).prepare();
      var volume = new HostPathSnapshot(cluster, SET, snapshot);
      volume.whileHibernated(volume::take);
      write(1);
      Instant beforeLoss = Instant.now();
      write(2);
      upm("run", SET, "flush-log-archive", "--yes");

      upm("delete", SET, "--yes");
      volume.restore();
      createSet();
      write(3);

      upm("restore", "latest", "--from", SET);
      assertThat(rowsOf("latest")).containsExactly(3L);
      upm("restore", "then", "--from", SET, "--until", beforeLoss.toString());
      assertThat(rowsOf("then")).containsExactly(1L);
    }
  }

  private void createSet() {
    cluster.apply(
        """
        apiVersion: upm.syntropycloud.io/v1alpha2
        kind: UnitSet
        metadata: {name: orders}
        spec: {type: postgresql, units: 1, storageSize: 4Gi, backup: {store: s3}}
        """);
    cluster.awaitReady(SET, 1);
  }

  private void write(long number) throws IOException {
    try (var page = ledgerOf(SET).open(5000, 5000)) {
      assertThat(page.write(number)).isNotEqualTo(Ledger.Answer.REFUSED);
    }
  }

  private Set<Long> rowsOf(String set) throws IOException {
    try (var page = ledgerOf(set).open(5000, 5000)) {
      return page.from(0);
    }
  }

  private Ledger ledgerOf(String set) {
    return new PostgresLedger(
        cluster.podAddress(set + "-0"),
        GrowthScenario.secret(cluster, set + "-admin-connection", "password"));
  }

  private void upm(String command, String... arguments) {
    new Tool(cluster.namespace).runInProcess(command, arguments).expect(0);
  }
}
