package io.upm.acceptance.node.hub;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Ledger;
import io.upm.acceptance.node.support.PostgresLedger;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A ticket moves a PostgreSQL database by restore, as the workflow files of 0.2.0 do. */
@Tag("hub")
@Tag("two-clusters")
@Tag("postgresql")
class TwoClustersRestoreIT extends OnTwoClusters {
  TwoClustersRestoreIT() {
    super("postgresql", "postgres");
  }

  @Override
  Ledger ledgerAt(String host, String password) {
    return new PostgresLedger(host, password);
  }

  @Test
  void aMoveByRestoreKeepsEveryAcknowledgedRow() throws IOException {
    try (var writers = startWriters()) {
      writers.awaitWritesIn(local);
      awaitDone(
          requestApproved(
              "move-database",
              Map.of("cluster", "local", "targetCluster", "second", "method", "restore")));
      writers.awaitWritesIn(second);

      assertSourceHibernates();
      assertThat(hasMovedByRestore()).isTrue();
      awaitRowsOnAllUnits(List.of(second), writers.stopAfterTurnsOf(local, second));
    }
  }
}
