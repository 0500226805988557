package io.upm.acceptance.node.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.Replicated;
import io.upm.acceptance.node.support.ReplicatedSet;
import io.upm.acceptance.node.support.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Planned work keeps the rows of unlogged tables in a set with automatic failover. */
@Tag("side-by-side")
@Tag("postgresql")
class PostgresUnloggedTablesIT {
  private static final String SET = "db";

  @Test
  void keepsThemUntilTheUserGivesThemUp() {
    try (Cluster cluster = Cluster.inNamespace("acceptance-unlogged")) {
      var upm = new Tool(cluster.namespace);
      var set = new ReplicatedSet(cluster, SET, Replicated.POSTGRESQL);
      upm.runInProcess(
              "create", "postgresql", SET, "--units", "3", "--memory", "1Gi", "--cpu", "50m")
          .expect(0);
      cluster.awaitReady(SET, 3);
      String primary = set.source();
      upm.connect("CREATE UNLOGGED TABLE staging AS SELECT generate_series(1, 1000)", SET)
          .expect(0);
      cluster.await(
          "status warns", () -> upm.status(SET).out().contains("upm.io/omit=unlogged-rows"));

      assertThat(upm.runInProcess("switchover", SET, "--yes").expect(1).err())
          .contains("A switchover would lose the rows");
      upm.runInProcess("restart", SET, "--yes").expect(0);
      assertThat(countRows(cluster, upm)).isEqualTo("1000");
      assertThat(set.source()).isEqualTo(primary);

      String standby = set.unitName(primary.endsWith("-1") ? 2 : 1);
      set.prefer(standby);
      cluster.await(
          "the manifest's switchover waits",
          () -> upm.status(SET).out().contains("no longer lose"));
      assertThat(countRows(cluster, upm)).isEqualTo("1000");

      cluster.annotate("UnitSet", SET, "upm.io/omit", "unlogged-rows");
      upm.runInProcess("switchover", SET, "--to", standby).expect(0);
      cluster.await(
          "the record names the loss",
          () ->
              cluster.list("FailoverRecord").stream()
                  .map(record -> Cluster.at(record, "spec", "loss"))
                  .anyMatch("the rows of unlogged tables"::equals));
    }
  }

  private static String countRows(Cluster cluster, Tool upm) {
    String query = "SELECT count(*) FROM staging";
    cluster.await("a primary", () -> upm.connect(query, SET).code() == 0);
    return upm.connect(query, SET, "--", "-At").expect(0).out().strip();
  }
}
