package io.upm.acceptance.node.mysql;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.DatabaseClient;
import io.upm.acceptance.node.support.MysqlLedger;
import io.upm.acceptance.node.support.NodeScenarios;
import io.upm.acceptance.node.support.NumberedWriter;
import io.upm.acceptance.node.support.Tool;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that a set of two units gets out of the states in which commits wait for its only replica.
 */
@Tag("side-by-side")
@Tag("mysql")
class MysqlOnlyReplicaIT {
  private static final String SET = "orders";

  @Test
  void writesResumeAfterALogRotationAndAfterTheAdvisedWayToClone() throws Exception {
    try (Cluster cluster = Cluster.inNamespace("acceptance-only-replica")) {
      cluster.apply(NodeScenarios.example("mysql-semi-sync.yaml").replace("units: 3", "units: 2"));
      var upm = new Tool(cluster.namespace);
      upm.status(SET, "--wait", "5m").expect(0);
      DatabaseClient source = DatabaseClient.ofUnit(cluster, SET + "-0").as("root", "change-me-1");
      try (var writer = NumberedWriter.start(new MysqlLedger(source), 60_000)) {
        awaitWrite(cluster, writer);
        rotateTheLogWhileTheReplicaIsStopped(cluster, upm, source);
        awaitWrite(cluster, writer);

        source.execute("PURGE BINARY LOGS BEFORE NOW() + INTERVAL 1 DAY");
        cluster
            .client
            .persistentVolumeClaims()
            .inNamespace(cluster.namespace)
            .withName(SET + "-1-data")
            .delete();
        cluster.client.resource(cluster.pod(SET + "-1").orElseThrow()).delete();
        cluster.await(
            "the advice to replicate asynchronously",
            () -> upm.status(SET).out().contains("rpl_async"));
        cluster.edit("UnitSet", SET, spec -> spec.put("topology", Map.of("mode", "rpl_async")));
        awaitWrite(cluster, writer);
        upm.status(SET, "--wait", "8m").expect(0);

        NumberedWriter.awaitRows(
            cluster,
            new MysqlLedger(DatabaseClient.ofUnit(cluster, SET + "-1").as("root", "change-me-1")),
            writer.stop());
      }
    }
  }

  private static void rotateTheLogWhileTheReplicaIsStopped(
      Cluster cluster, Tool upm, DatabaseClient source) throws Exception {
    upm.runInProcess("stop", "unit/" + SET + "-1").expect(0);
    cluster.await("blocked commits", () -> upm.status(SET).out().contains("blocked"));
    try (var connection = source.connect(10_000, 180_000);
        var statement = connection.createStatement()) {
      var rotation = new FutureTask<>(() -> statement.execute("FLUSH BINARY LOGS"));
      Thread.startVirtualThread(rotation);
      assertThatThrownBy(() -> rotation.get(2, TimeUnit.SECONDS))
          .as("the rotation waits for the pending commit")
          .isInstanceOf(TimeoutException.class);
      upm.runInProcess("start", "unit/" + SET + "-1").expect(0);
      rotation.get();
    }
  }

  private static void awaitWrite(Cluster cluster, NumberedWriter writer) {
    int target = writer.acknowledgedSoFar() + 20;
    cluster.await("acknowledged writes", () -> writer.acknowledgedSoFar() >= target);
  }
}
