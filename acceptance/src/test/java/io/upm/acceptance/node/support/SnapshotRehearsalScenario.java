package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The runtime chooses the snapshot in the same way for each engine, so PostgreSQL stands for both.
 */
public abstract class SnapshotRehearsalScenario {
  @Test
  void rehearsalStartsFromASnapshotAndHasTheLaterCommits(@TempDir Path bucket) throws IOException {
    try (var set = new RecoverableSet("acceptance-snapshot-rehearsal", "postgresql", 1, bucket)) {
      set.create(
          "version: '15.18', storageSize: 2Gi, storageClassName: btrfs, backup: {store: s3}");
      set.createTable("items", 1000);
      set.site.tool.runInProcess("backup", "orders", "--snapshot", "--name", "noon").expect(0);
      set.sql("shop", "DELETE FROM items WHERE id > 600");

      set.site
          .tool
          .runInProcess("upgrade", "orders", "--yes", "--to", "17.12", "--rehearse", "--keep")
          .expect(0);

      String copy = set.cluster.podAddress("orders-rehearsal-0");
      assertThat(set.sqlAt(copy, "shop", "SELECT version()").getFirst()).contains("17.12");
      assertThat(set.sqlAt(copy, "shop", "SELECT count(*) FROM items")).containsExactly("600");
      assertThat(
              set.cluster
                  .client
                  .persistentVolumeClaims()
                  .inNamespace(set.cluster.namespace)
                  .withName("orders-rehearsal-0-data")
                  .require()
                  .getSpec()
                  .getDataSource()
                  .getName())
          .isEqualTo("noon");
    }
  }
}
