package io.upm.acceptance.node.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.HostStore;
import io.upm.acceptance.node.support.Tool;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores a database that writes to another server through postgres_fdw. */
@Tag("side-by-side")
@Tag("postgresql")
class PostgresForeignServersIT {
  private static final String WRITABLE =
      "SELECT is_insertable_into FROM information_schema.tables WHERE table_name = 'entries'";

  @Test
  void aCopyCannotWriteToTheOtherServerAndAReplacementCan(@TempDir Path folder) throws IOException {
    try (Cluster cluster = Cluster.inNamespace("acceptance-postgresql-foreign");
        HostStore store = HostStore.start(cluster.client.getMasterUrl().getHost(), folder)) {
      var upm = new Tool(cluster.namespace);
      store.declareIn(cluster);
      cluster.apply(
          """
          apiVersion: upm.syntropycloud.io/v1alpha2
          kind: UnitSet
          metadata: {name: shop}
          spec: {type: postgresql, units: 1, storageSize: 1Gi, backup: {store: s3}}
          """);
      cluster.awaitReady("shop", 1);
      query(
          upm,
          "shop",
          "CREATE EXTENSION postgres_fdw; CREATE SERVER ledger FOREIGN DATA WRAPPER postgres_fdw;"
              + " CREATE FOREIGN TABLE entries (n int) SERVER ledger");
      upm.run("backup", "shop").expect(0);

      upm.run("restore", "copy", "--from", "shop").expect(0);
      assertThat(query(upm, "copy", WRITABLE)).isEqualTo("NO");
      query(upm, "copy", "ALTER SERVER ledger OPTIONS (DROP updatable, DROP truncatable)");
      assertThat(query(upm, "copy", WRITABLE)).isEqualTo("YES");

      query(upm, "shop", "CREATE TABLE last_commit AS SELECT 1 AS n");
      upm.run("delete", "shop", "--delete-volumes", "--yes").expect(0);
      upm.run("restore", "shop").expect(0);
      assertThat(query(upm, "shop", WRITABLE)).isEqualTo("YES");
      assertThat(query(upm, "shop", "SELECT n FROM last_commit"))
          .as("the deletion has archived the newest logs")
          .isEqualTo("1");
    }
  }

  private static String query(Tool upm, String set, String sql) {
    return upm.connect("", set, "--", "-qAtc", sql).expect(0).out().strip();
  }
}
