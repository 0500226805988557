package io.upm.acceptance.node.mysql;

import io.upm.acceptance.node.support.AwkwardDataScenario;
import io.upm.acceptance.node.support.Cluster;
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
        kind: GrpcCall
        metadata: {name: %s}
        spec: {targetUnit: %s, type: mysql, action: flush-log-archive}
        """
            .formatted(
                name, Cluster.at(cluster.find("UnitSet", set).orElseThrow(), "status", "primary")));
    cluster.await(
        "the flush ends",
        () ->
            Cluster.at(cluster.find("GrpcCall", name).orElseThrow(), "status", "completionTime")
                != null);
  }
}
