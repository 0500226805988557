package io.upm.acceptance.node.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.Tool;
import io.upm.testkit.DataSafety;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs the manual's commands for a major upgrade of a single server. {@link PostgresSeriesIT}
 * upgrades 15. The node builds the further images when their Pods need them.
 */
@Tag("side-by-side")
@Tag("postgresql")
class PostgresUpgradeCheckIT {
  private static final String SET = "books";

  @ParameterizedTest
  @CsvSource({"16.14,17.12", "17.10,18.6"})
  void aPreparedUpgradeKeepsTheData(String from, String to) {
    try (Cluster cluster = Cluster.inNamespace("acceptance-postgresql-from-" + from.charAt(1))) {
      Tool upm = createAndPrepare(cluster, from, to);

      upm.run("upgrade", SET, "--to", to, "--yes").expect(0);

      assertThat(query(upm, "SHOW server_version")).startsWith(to);
      DataSafety.verify(
          "the upgraded server has every row",
          () -> assertThat(query(upm, "SELECT count(*) FROM titles")).isEqualTo("100"));
    }
  }

  @Test
  void aSchemaThatTheTargetRejectsIsRefusedWhileTheServerRuns() {
    try (Cluster cluster = Cluster.inNamespace("acceptance-postgresql-refused")) {
      Tool upm = createAndPrepare(cluster, "17.12", "18.6");
      String started = query(upm, "SELECT pg_postmaster_start_time()");

      Tool.Result refusal = upm.run("upgrade", SET, "--to", "18.6", "--yes").expect(1);

      assertThat(refusal.out() + refusal.err()).contains("pg_attver");
      assertThat(query(upm, "SELECT pg_postmaster_start_time()")).isEqualTo(started);
    }
  }

  private static Tool createAndPrepare(Cluster cluster, String from, String to) {
    cluster.apply(
        """
        apiVersion: upm.syntropycloud.io/v1alpha2
        kind: UnitSet
        metadata: {name: %s}
        spec:
          type: postgresql
          version: "%s"
          units: 1
          storageSize: 1Gi
          resources:
            requests: {cpu: 100m, memory: 256Mi}
            limits: {memory: 512Mi}
        """
            .formatted(SET, from));
    cluster.awaitReady(SET, 1);
    var upm = new Tool(cluster.namespace);
    query(upm, "CREATE TABLE titles AS SELECT generate_series(1, 100) id");
    upm.run("run", SET, "prepare-upgrade", "version=" + to).expect(0);
    return upm;
  }

  private static String query(Tool upm, String sql) {
    return upm.connect("", SET, "--", "-qAtc", sql).expect(0).out().strip();
  }
}
