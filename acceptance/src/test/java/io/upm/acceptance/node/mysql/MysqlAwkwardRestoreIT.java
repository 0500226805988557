package io.upm.acceptance.node.mysql;

import io.upm.acceptance.node.support.AwkwardDataScenario;
import io.upm.acceptance.node.support.Cluster;
import io.upm.api.Names;
import org.junit.jupiter.api.Tag;

@Tag("side-by-side")
@Tag("mysql")
class MysqlAwkwardRestoreIT extends AwkwardDataScenario {
  MysqlAwkwardRestoreIT() {
    super("mysql");
  }

  @Override
  protected void archiveLogs(Cluster cluster, String set) {
    String name = "logs-" + System.nanoTime();
    cluster.apply(
        """
        apiVersion: upm.syntropycloud.io/v1alpha1
        kind: Backup
        metadata: {name: %1$s, labels: {upm.io/backup-schedule: %2$s}}
        spec: {unit: %3$s-0, type: mysql, action: binlog-backup, store: s3}
        """
            .formatted(name, Names.logSchedule(set), set));
    cluster.await(
        "the log backup ends",
        () -> cluster.is("Backup", name, "Complete") || cluster.is("Backup", name, "Failed"));
  }
}
