package io.upm.acceptance.node.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.NumberedWriter;
import io.upm.acceptance.node.support.Replicated;
import io.upm.acceptance.node.support.ReplicatedSet;
import io.upm.acceptance.node.support.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A client writes through the Service of a PostgreSQL set while its primary changes. */
@Tag("side-by-side")
@Tag("postgresql")
class PostgresStandbysIT {
  private static final int PATIENCE_MILLIS = 2000;

  /** Creates or scales the set, and waits until all its units replicate. */
  static void apply(ReplicatedSet set, int units) {
    set.cluster().apply(set.engine().manifest(set.name(), units));
    awaitWell(set, units);
  }

  private static void awaitWell(ReplicatedSet set, int units) {
    Cluster cluster = set.cluster();
    cluster.awaitReady(set.name(), units);
    cluster.await(
        "all %d replicate".formatted(units),
        () ->
            cluster
                .find(set.engine().kind(), set.name())
                .filter(Cluster::observed)
                .filter(one -> Boolean.TRUE.equals(Cluster.at(one, "status", "ready")))
                .filter(one -> set.engine().copies(one).size() == units)
                .isPresent());
  }

  @Test
  void losesNoRowByAKillASwitchoverOrScaling() {
    try (Cluster cluster = Cluster.inNamespace("acceptance-standbys")) {
      var set = new ReplicatedSet(cluster, "shop", Replicated.POSTGRESQL);
      apply(set, 3);
      try (var writer = NumberedWriter.start(set.ledger(), PATIENCE_MILLIS)) {
        awaitRows(cluster, writer);
        String first = set.source();
        cluster.client.resource(cluster.pod(first).orElseThrow()).withGracePeriod(0).delete();
        cluster.await("another primary", () -> !set.source().equals(first));
        awaitRows(cluster, writer);
        awaitWell(set, 3);

        cluster.await(
            "the set prefers the new primary",
            () ->
                set.source()
                    .equals(
                        Cluster.at(
                            cluster.find(set.engine().kind(), set.name()).orElseThrow(),
                            "spec",
                            "primary",
                            "name")));
        new Tool(cluster.namespace).run("switchover", set.name(), "--to", first).expect(0);
        assertThat(set.source()).isEqualTo(first);
        awaitRows(cluster, writer);

        apply(set, 4);
        apply(set, 2);
        awaitRows(cluster, writer);
        set.awaitRowsOnAll(2, writer.stop());
      }
      assertThat(cluster.list("FailoverRecord"))
          .map(record -> Cluster.at(record, "spec", "intent"))
          .contains("failover", "switchover");
      assertThat(cluster.list("FailoverRecord"))
          .map(record -> String.valueOf(Cluster.at(record, "spec", "message")))
          .noneMatch(message -> message.startsWith("superseded by switchover"));
    }
  }

  private static void awaitRows(Cluster cluster, NumberedWriter writer) {
    int before = writer.acknowledgedSoFar();
    cluster.await("more rows", () -> writer.acknowledgedSoFar() > before + 20);
  }
}
