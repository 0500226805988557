package io.upm.acceptance.node.hub;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.DatabaseClient;
import io.upm.acceptance.node.support.Ledger;
import io.upm.acceptance.node.support.MysqlLedger;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tickets move a MySQL database to another cluster under writes, and switch back. The hub is killed
 * during both.
 */
@Tag("hub")
@Tag("two-clusters")
@Tag("mysql")
class TwoClustersMysqlIT extends OnTwoClusters {
  private static final String ACCOUNT = "provision";

  TwoClustersMysqlIT() {
    super("mysql", ACCOUNT);
  }

  @Override
  Ledger ledgerAt(String host, String password) {
    return new MysqlLedger(DatabaseClient.at(host).as(ACCOUNT, password));
  }

  @Test
  void aMoveAndASwitchoverBackKeepEveryAcknowledgedRow() throws IOException {
    try (var writers = startWriters()) {
      writers.awaitWritesIn(local);

      String ticket =
          requestApproved("move-database", Map.of("cluster", "local", "targetCluster", "second"));
      second.await("the standby is created", () -> second.find("UnitSet", SET).isPresent());
      second.awaitReady(SET, 2);
      killHubDuringSwitchoverFrom(local);
      awaitDone(ticket);

      writers.awaitWritesIn(second);
      assertSourceHibernates();
      assertThat(hasMovedByRestore()).isFalse();

      switchBack();

      writers.awaitWritesIn(local);
      awaitRowsOnAllUnits(List.of(local, second), writers.stopAfterTurnsOf(local, second, local));
    }
  }
}
