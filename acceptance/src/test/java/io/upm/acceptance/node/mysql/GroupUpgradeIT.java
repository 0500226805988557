package io.upm.acceptance.node.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.DatabaseClient;
import io.upm.acceptance.node.support.Manifests;
import io.upm.acceptance.node.support.NumberedWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Disrupts, partly upgrades, reverts and upgrades a group, while a client records its writes. */
@Tag("mysql")
@Tag("mysql-8.0")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class GroupUpgradeIT {
  private static final String SET = "ledger";
  private static final List<String> UNITS = List.of("ledger-0", "ledger-1", "ledger-2");
  private static final String OLD = "8.0.33";
  private static final String NEW = "8.4.0";
  private static final String PATCHED = "8.4.2";

  private Cluster cluster;
  private NumberedWriter writer;

  @BeforeAll
  void createGroupAndWriteToIt() {
    cluster = Cluster.inNamespace("acceptance-group-upgrade");
    cluster.apply(Manifests.secret(SET + "-secret"));
    cluster.apply(
        Manifests.file(
            "unitset.yaml",
            "name",
            SET,
            "version",
            OLD,
            "units",
            "3",
            "mode",
            "group_replication"));
    cluster.awaitReady(SET, UNITS.size());
    cluster.annotate("UnitSet", SET, "upm.io/allow-irreversible-upgrade", NEW);
    writer =
        NumberedWriter.start(DatabaseClient.ofService(cluster, SET + "-readwrite"), 2000).slowly();
  }

  @AfterAll
  void removeSet() {
    if (writer != null) {
      writer.close();
    }
    cluster.close();
  }

  @Test
  @Order(1)
  void noMemberIsEvictedWhileAnotherRecovers() throws SQLException {
    DatabaseClient primary = DatabaseClient.ofUnit(cluster, "ledger-0");
    DatabaseClient member = DatabaseClient.ofUnit(cluster, "ledger-2");
    primary.execute("CREATE DATABASE held", "CREATE TABLE held.t (id INT PRIMARY KEY)");
    cluster.await(
        "the table", () -> member.tryRead("SELECT COUNT(*) FROM held.t").equals(List.of("0")));

    // The lock stands for a long distributed recovery.
    try (Connection connection = member.connect();
        Statement lock = connection.createStatement()) {
      lock.execute("LOCK TABLES held.t READ");
      member.execute("STOP GROUP_REPLICATION");
      primary.execute("INSERT INTO held.t VALUES (1)");
      cluster.await("the recovery", () -> "RECOVERING".equals(ofMember("ledger-2", "memberState")));
      cluster.await("a budget without disruptions", () -> allowedDisruptions() == 0);

      assertThat(cluster.client.pods().inNamespace(cluster.namespace).withName("ledger-1").evict())
          .isFalse();
      assertThat(ofMember("ledger-2", "lagSeconds")).isNull();
    }
    cluster.awaitReady(SET, UNITS.size());
  }

  @Test
  @Order(2)
  void aRevertReclonesTheConvertedMember() {
    change(NEW, 2);
    awaitOnline("ledger-2", NEW);

    change(OLD, 0);

    awaitOnline("ledger-2", OLD);
    cluster.awaitReady(SET, UNITS.size());
  }

  @Test
  @Order(3)
  void aMajorAndAPatchUpgradeReachEveryMemberAndLoseNoAcknowledgedRow() {
    for (String version : List.of(NEW, PATCHED)) {
      change(version, 0);

      UNITS.reversed().forEach(unit -> awaitOnline(unit, version));
      cluster.awaitReady(SET, UNITS.size());
    }
    int before = writer.acknowledgedSoFar();
    cluster.await("more rows", () -> writer.acknowledgedSoFar() > before + 5);
    System.out.printf("longest write gap %d ms%n", writer.longestPause().toMillis());
    Set<Long> acknowledged = writer.stop();
    for (String unit : UNITS) {
      NumberedWriter.awaitRows(cluster, DatabaseClient.ofUnit(cluster, unit), acknowledged);
    }
  }

  private void change(String version, int partition) {
    cluster.edit(
        "UnitSet",
        SET,
        spec -> {
          spec.put("version", version);
          spec.put("updateStrategy", Map.of("rollingUpdate", Map.of("partition", partition)));
        });
  }

  private void awaitOnline(String unit, String version) {
    cluster.await(
        "%s is online with %s".formatted(unit, version),
        () ->
            version.equals(ofMember(unit, "version"))
                && "ONLINE".equals(ofMember(unit, "memberState")));
  }

  private Object ofMember(String unit, String field) {
    return Cluster.at(
        cluster.find("MysqlGroupReplication", SET).orElseThrow(),
        "status",
        "topology",
        unit,
        field);
  }

  private int allowedDisruptions() {
    List<PodDisruptionBudget> budgets =
        cluster
            .client
            .policy()
            .v1()
            .podDisruptionBudget()
            .inNamespace(cluster.namespace)
            .list()
            .getItems();
    return budgets.getFirst().getStatus().getDisruptionsAllowed();
  }
}
