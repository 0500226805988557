package io.upm.acceptance.node.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.DatabaseClient;
import io.upm.acceptance.node.support.ExampleManifests;
import io.upm.acceptance.node.support.NumberedWriter;
import io.upm.acceptance.node.support.Tool;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Runs the Group Replication example unchanged, with a client that records its acknowledged rows.
 * It doesn't run in parallel with other tests, because a member that gets no CPU for 5 s is
 * expelled.
 */
@Tag("mysql")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class GroupReplicationIT {
  private static final String SET = "ledger";
  private static final List<String> UNITS = List.of("ledger-0", "ledger-1", "ledger-2");

  /** How long the client waits for an answer before it tries another connection. */
  private static final int PATIENCE_MILLIS = 2000;

  private Cluster cluster;
  private NumberedWriter writer;

  @BeforeAll
  void createSetAndWriteToIt() throws IOException, SQLException {
    cluster = Cluster.inNamespace("acceptance-group");
    cluster.apply(ExampleManifests.withKnownPasswords("mysql-group-replication.yaml"));
    cluster.awaitReady(SET, UNITS.size());
    writer =
        NumberedWriter.start(
            provision(DatabaseClient.ofService(cluster, SET + "-readwrite")), PATIENCE_MILLIS);
  }

  @AfterAll
  void removeSet() {
    if (writer != null) {
      writer.close();
    }
    cluster.close();
  }

  /** Switches over to another member, and back. */
  @Test
  @Order(1)
  void theToolSwitchesOverToAnotherMember() {
    var upm = new Tool(cluster.namespace);
    String first = primary();
    String other = UNITS.stream().filter(unit -> !unit.equals(first)).findFirst().orElseThrow();
    for (String wanted : List.of(other, first)) {
      awaitRows(20);

      upm.run("switchover", SET, "--to", wanted, "--timeout", "3m").expect(0);

      awaitRows(20);
      cluster.awaitReady(SET, UNITS.size());
      assertThat(primary()).isEqualTo(wanted);
      assertThat(ofTopology("spec", "primary")).as("kept by the UnitSet").isEqualTo(wanted);
    }
  }

  @Test
  @Order(2)
  void anotherMemberTakesOverFromAKilledOneWhichComesBackWithEveryAcknowledgedRow() {
    awaitRows(20);
    String former = primary();
    Pod pod = cluster.pod(former).orElseThrow();
    writer.longestPause();

    cluster.client.resource(pod).withGracePeriod(0).delete();

    cluster.await("another primary", () -> !former.equals(primary()));
    awaitRows(20);
    System.out.printf(
        "write gap after the primary's Pod was killed %d ms%n", writer.longestPause().toMillis());
    cluster.await(
        former + " is in the group again",
        () -> "ONLINE".equals(ofTopology("status", "topology", former, "memberState")));
    cluster.awaitReady(SET, UNITS.size());
    Set<Long> acknowledged = writer.stop();
    for (String unit : UNITS) {
      NumberedWriter.awaitRows(
          cluster, provision(DatabaseClient.ofUnit(cluster, unit)), acknowledged);
    }
  }

  private void awaitRows(int more) {
    int before = writer.acknowledgedSoFar();
    cluster.await(more + " more rows", () -> writer.acknowledgedSoFar() >= before + more);
  }

  private String primary() {
    return String.valueOf(ofTopology("status", "source"));
  }

  private Object ofTopology(String... path) {
    return Cluster.at(cluster.find("MysqlGroupReplication", SET).orElseThrow(), path);
  }

  /** Returns a client with the example's provisioning user and password. */
  private static DatabaseClient provision(DatabaseClient database) {
    return database.as("provision", "change-me-4");
  }
}
