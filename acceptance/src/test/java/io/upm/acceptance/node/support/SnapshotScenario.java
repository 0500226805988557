package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.api.GrpcCall;
import io.upm.api.Names;
import java.nio.file.Path;
import java.time.Instant;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Volume snapshots as backups of a SQL engine. */
public abstract class SnapshotScenario {

  private final String engine;
  private final String fromSnapshot;

  protected SnapshotScenario(String engine) {
    this.engine = engine;
    fromSnapshot =
        engine.equals("mysql")
            ? "started from the snapshot"
            : "restored from the volume's snapshot";
  }

  @Test
  void restoresAndRecoveriesStartFromTheSnapshotOfAReplica(@TempDir Path directory)
      throws Exception {
    try (var set = new CustomerSet("acceptance-snapshot", engine, 2, "btrfs", directory)) {
      set.upm("backup", "orders", "--snapshot", "--name", "noon", "--verify").expect(0);
      assertThat(set.upm("backups", "orders").expect(0).out()).contains("noon");
      set.source.sql("shop", "DELETE FROM customers WHERE id > 700");
      Instant between = HostStore.timeBetweenWrites();
      set.source.sql("shop", "DELETE FROM customers WHERE id > 600");

      set.upm("restore", "then", "--from", "orders", "--until", between.toString()).expect(0);
      assertThat(set.sql("then", "SELECT count(*) FROM customers")).containsExactly("700");
      assertThat(restoreLog(set, "then")).contains(fromSnapshot);
      set.upm("delete", "then", "--yes").expect(0);

      set.upm("restore", "alone", "--backup", "noon").expect(0);
      assertThat(set.sql("alone", "SELECT count(*) FROM customers")).containsExactly("800");
      set.upm("delete", "alone", "--yes").expect(0);

      assertThat(set.upm("clone", "orders", "past", "--until", between.toString()).expect(0).out())
          .contains("from a snapshot");
      assertThat(set.sql("past", "SELECT count(*) FROM customers")).containsExactly("700");
      set.upm("delete", "past", "--yes").expect(0);
      set.cluster.await(
          "the Clone goes with its set", () -> set.upm("clone").out().contains("no clones"));

      set.source.sql("shop", "DROP TABLE changes");
      set.source.recoverTable("changes").expect(0);
      assertThat(set.source.recoveries().list().getItems())
          .singleElement()
          .extracting(one -> one.getSpec().snapshot())
          .isEqualTo("noon");
      assertThat(set.source.count("changes")).isZero();
    }
  }

  @Test
  void snapshotThatIsAfterTheTargetOrDeletedLeavesTheRestoreToTheBucket(@TempDir Path directory)
      throws Exception {
    try (var set = new CustomerSet("acceptance-snapshot-gone", engine, 1, "btrfs", directory)) {
      Instant before = HostStore.timeBetweenWrites();
      set.source.sql("shop", "DELETE FROM customers WHERE id > 700");
      set.upm("backup", "orders", "--snapshot", "--name", "noon").expect(0);
      set.upm("run", "orders", "flush-log-archive", "--yes").expect(0);

      String manifest =
          set.upm("restore", "then", "--from", "orders", "--until", before.toString(), "--dry-run")
              .expect(0)
              .out();
      set.cluster.apply(
          manifest.replace("  restoreFrom:\n", "  restoreFrom:\n    snapshot: noon\n"));
      set.cluster.awaitReady("then", 1);
      assertThat(set.sql("then", "SELECT count(*) FROM customers")).containsExactly("800");
      assertThat(restoreLog(set, "then")).contains("snapshot").doesNotContain(fromSnapshot);
      set.upm("delete", "then", "--yes").expect(0);

      set.source.site.tool.runKubectl("delete", "volumesnapshot", "noon").expect(0);
      set.upm("restore", "latest", "--from", "orders").expect(0);
      assertThat(set.sql("latest", "SELECT count(*) FROM customers")).containsExactly("700");
      assertThat(set.upm("clone", "orders", "dev", "--backup", "noon").expect(1).err())
          .contains("VolumeSnapshot noon");
    }
  }

  private static String restoreLog(CustomerSet set, String name) {
    return set
        .cluster
        .client
        .resources(GrpcCall.class)
        .inNamespace(set.cluster.namespace)
        .withLabel(Names.LABEL_RESTORES, name + "-0")
        .list()
        .getItems()
        .stream()
        .flatMap(call -> call.getStatus().log().stream())
        .collect(Collectors.joining("\n"));
  }
}
