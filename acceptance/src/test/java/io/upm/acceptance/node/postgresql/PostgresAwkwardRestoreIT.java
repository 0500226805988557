package io.upm.acceptance.node.postgresql;

import io.upm.acceptance.node.support.AwkwardDataScenario;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.Tool;
import org.junit.jupiter.api.Tag;

@Tag("side-by-side")
@Tag("postgresql")
class PostgresAwkwardRestoreIT extends AwkwardDataScenario {
  PostgresAwkwardRestoreIT() {
    super("postgresql");
  }

  @Override
  protected void archiveLogs(Cluster cluster, String set) {
    new Tool(cluster.namespace)
        .connect("SELECT pg_create_restore_point('test'), pg_switch_wal();", set)
        .expect(0);
  }
}
