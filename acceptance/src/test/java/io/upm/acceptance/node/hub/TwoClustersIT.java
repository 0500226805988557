package io.upm.acceptance.node.hub;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.AwkwardScripts;
import io.upm.acceptance.node.support.Ledger;
import io.upm.acceptance.node.support.PostgresLedger;
import io.upm.acceptance.node.support.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * One user requests the move of a PostgreSQL database to another cluster, and a second user
 * approves it, both in a real browser. A further ticket switches back, and the hub is killed during
 * it. An application writes to both clusters all the time.
 */
@Tag("hub")
@Tag("two-clusters")
@Tag("postgresql")
class TwoClustersIT extends OnTwoClusters {
  private static final Map<String, String> USERS = Map.of("REQUESTER", "rita", "APPROVER", "aaron");

  TwoClustersIT() {
    super("postgresql", "postgres");
  }

  @Override
  Ledger ledgerAt(String host, String password) {
    return new PostgresLedger(host, password);
  }

  @Test
  void aMoveAndASwitchoverBackKeepEveryAcknowledgedRow(@TempDir Path folder) throws IOException {
    var awkward = new AwkwardScripts("postgresql");
    var tool = new Tool(project);
    awkward.run("create", tool, SET);
    awkward.run("change", tool, SET);
    List<String> original = awkward.run("fingerprint", tool, SET);
    try (var journeys = ConsoleJourneys.connect(project, folder);
        var writers = startWriters()) {
      journeys.shareLoginLink();
      journeys.run("addColleagues", USERS);
      writers.awaitWritesIn(local);

      journeys.run("moveDatabase", USERS);

      writers.awaitWritesIn(second);
      assertSourceHibernates();
      assertThat(hasMovedByRestore()).isFalse();
      assertThat(
              awkward.run(
                  "fingerprint", new Tool(System.getenv("UPM_SECOND_KUBECONFIG"), project), SET))
          .containsExactlyElementsOf(original);

      switchBack();

      writers.awaitWritesIn(local);
      awaitRowsOnAllUnits(List.of(local, second), writers.stopAfterTurnsOf(local, second, local));
    }
    assertThat(awkward.run("fingerprint", tool, SET)).containsExactlyElementsOf(original);
  }
}
