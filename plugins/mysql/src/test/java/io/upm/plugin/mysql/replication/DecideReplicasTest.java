package io.upm.plugin.mysql.replication;

import static io.upm.plugin.mysql.replication.MysqlModel.gtids;
import static io.upm.plugin.mysql.replication.MysqlModel.spec;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.mysql.client.Channel;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Nothing;
import io.upm.spi.topology.Decision.WaitFor;
import io.upm.spi.topology.NodeReport.Route;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the decisions about replicas. */
class DecideReplicasTest extends DecideScene {
  @Test
  void doesNotThrowAwayWhatAReplicaReceivedAndDidNotApply() {
    running("rpl_semi_sync").server("b").follow("c").retrieved = gtids("c", 1, 1);

    waitsFor("b has errant transactions that the source a lacks");
  }

  @Test
  void aCommitThatWaitsForItsAcknowledgementIsNobodysOwn() {
    running("rpl_semi_sync").server("b").retrieved = gtids("a", 10, 10);

    assertThat(model.decide()).isInstanceOf(Nothing.class);

    model.server("b").retrieved = gtids("b", 1, 1);
    waitsFor("b has errant transactions that the source a lacks");
  }

  @Test
  void whatADisconnectedReplicaHasMoreIsItsOwn() {
    running("rpl_semi_sync").server("b").retrieved = gtids("a", 10, 10);
    model.server("b").running = false;

    waitsFor("b has errant transactions that the source a lacks");
  }

  @Test
  void fencesAWritableReplicaWhileTheSourceIsUnreachable() {
    running("rpl_semi_sync").server("a").reachable = false;
    model.server("b").writable();

    decides(MysqlSteps.MAKE_READ_ONLY, "b");
  }

  @Test
  void startsAReplicaThatWasStopped() {
    running("rpl_semi_sync").server("b").running = false;
    decides(MysqlSteps.START, "b");
  }

  @Test
  void pointsAReplicaBackToTheSource() {
    running("rpl_semi_sync").server("b").follow("c");
    decides(MysqlSteps.CHANGE_SOURCE, "b");
  }

  /**
   * Chained replication is undone, because each server of the spec must replicate from the source.
   */
  @Test
  void aChainThatSomebodyMadeIsUndone() {
    running("rpl_semi_sync").server("c").follow("b");
    model.server("a").has(gtids("a", 1, 20));

    assertThat(model.settle(ROUNDS)).isInstanceOf(Nothing.class);
    assertThat(model.server("b").source).isEqualTo("a");
    assertThat(model.server("c").source).isEqualTo("a");
    assertThat(model.server("c").executed).isEqualTo(gtids("a", 1, 20));
  }

  @Test
  void namesAReplicaThatAppliesLateAndLeavesItsDelay() {
    running("rpl_semi_sync").server("b").delay = 3600;

    assertThat(next())
        .isInstanceOfSatisfying(
            WaitFor.class,
            wait -> {
              assertThat(wait.predicate())
                  .endsWith(
                      "b delays replication by 3600 seconds (SOURCE_DELAY), which UPM does not"
                          + " support");
              assertThat(wait.unblock()).contains("SOURCE_DELAY = 0");
            });
  }

  @Test
  void remembersWhoIsTooFarBehindForReads() {
    running("rpl_semi_sync").server("b").lag = 31;

    assertThat(model.settle(ROUNDS)).isInstanceOf(Nothing.class);
    assertThat(model.memory.facts()).containsEntry("lagging", "b");

    model.server("b").lag = 0;
    assertThat(model.settle(ROUNDS)).isInstanceOf(Nothing.class);
    assertThat(model.memory.facts()).doesNotContainKey("lagging");
  }

  @Test
  void leavesAReplicaWithTransactionsOfItsOwnAlone() {
    running("rpl_semi_sync").server("b").running = false;
    model.server("b").has(model.server("b").executed.plus(gtids("b", 1, 2)));

    waitsFor("b has errant transactions that the source a lacks: " + MysqlModel.uuid("b") + ":1-2");
  }

  @Test
  void reclonesAReplicaThatNeedsPurgedTransactions() {
    running("rpl_semi_sync");
    model.server("a").purged = gtids("a", 1, 4);
    model.server("b").source = null;
    model.server("b").has(gtids("a", 1, 3));

    assertThat(next())
        .isInstanceOfSatisfying(
            Decision.Call.class,
            call -> {
              assertThat(call.node()).isEqualTo("b");
              assertThat(call.action()).isEqualTo("clone");
              assertThat(call.parameters()).containsEntry("donor", "c");
            });
  }

  /** Before 8.0.37, a clone needs a donor of exactly the same version. */
  @Test
  void fillsItFromAServerWhoseVersionFits() {
    running("rpl_semi_sync");
    model.server("a").purged = gtids("a", 1, 4);
    model.server("b").source = null;
    model.server("b").has(gtids("a", 1, 3));
    model.server("a").version = "8.0.33";
    model.server("b").version = "8.0.33";
    model.server("c").version = "8.0.36";

    assertThat(next())
        .isInstanceOfSatisfying(
            Decision.Call.class, call -> assertThat(call.parameters()).containsEntry("donor", "a"));
    model.server("a").version = "8.0.36";
    waitsFor("a donor with the version of b is available. It must be re-cloned: b lacks");
  }

  @Test
  void leavesALateReplicaThatHasReceivedWhatIsGone() {
    running("rpl_semi_sync");
    model.server("a").purged = gtids("a", 1, 4);
    model.server("b").has(gtids("a", 1, 3)).retrieved = gtids("a", 4, 9);

    assertThat(next()).isInstanceOf(Nothing.class);
  }

  @Test
  void doesNotTryAnErrorAgainAtOnce() {
    running("rpl_semi_sync").server("b").applierError =
        new Channel.Error(1205, "lock wait timeout", 10);
    waitsFor("b replicates from a");

    model.server("b").applierError = new Channel.Error(1205, "lock wait timeout", 61);
    decides(MysqlSteps.START, "b");
  }

  @Test
  void doesNotTryDataThatDiffersAgain() {
    running("rpl_semi_sync").server("b").applierError =
        new Channel.Error(1062, "duplicate entry", 3600);
    waitsFor("b can't apply what it received (error 1062)");
  }

  @Test
  void stopsAnIsolatedReplica() {
    var cluster = running("rpl_async");
    model = new MysqlModel(spec("rpl_async", "c"));
    model.servers.putAll(cluster.servers);
    model.memory = cluster.memory;

    decides(MysqlSteps.STOP, "c");
    assertThat(model.settle(ROUNDS)).isInstanceOf(Nothing.class);
    assertThat(model.server("c").running).isFalse();
    assertThat(model.server("c").superReadOnly).isTrue();
  }

  @Test
  void turnsSemiSyncOnReplicasFirstAndOffSourceFirst() {
    var cluster = running("rpl_async");
    model = new MysqlModel(spec("rpl_semi_sync"));
    model.servers.putAll(cluster.servers);
    model.memory = cluster.memory;
    decides(MysqlSteps.SEMI_SYNC_REPLICA, "b");
    model.apply(model.decide());
    decides(MysqlSteps.SEMI_SYNC_REPLICA, "c");
    model.apply(model.decide());
    decides(MysqlSteps.SEMI_SYNC_SOURCE, "a");
    assertThat(model.settle(ROUNDS)).isInstanceOf(Nothing.class);

    var semi = model;
    model = new MysqlModel(spec("rpl_async"));
    model.servers.putAll(semi.servers);
    model.memory = semi.memory;
    decides(MysqlSteps.SEMI_SYNC_SOURCE, "a");
    assertThat(model.settle(ROUNDS)).isInstanceOf(Nothing.class);
    assertThat(model.server("b").acknowledging).isFalse();
  }

  @Test
  void doesNotStopTheWritesOfARunningSourceByTurningSemiSyncOn() {
    var cluster = running("rpl_async");
    model = new MysqlModel(spec("rpl_semi_sync"));
    model.servers.putAll(cluster.servers);
    model.memory = cluster.memory;
    model.server("b").plugins = false;
    model.server("c").plugins = false;

    waitsFor("1 replicas send acknowledgements");
  }

  @Test
  void restartsAReceiverThatDoesNotAcknowledge() {
    running("rpl_semi_sync").server("c").acknowledging = false;
    decides(MysqlSteps.SEMI_SYNC_REPLICA, "c");
  }

  @Test
  void aReplicaOnANewVolumeServesNoReadsUntilItHasHadEverything() {
    MysqlModel.Server b = running("rpl_semi_sync").server("b");
    b.has(GtidSet.EMPTY).restart();
    b.source = null;
    b.uuid = MysqlModel.uuid("new");
    b.deaf = true;

    for (int step = 0; step < 4; step++) {
      model.apply(model.decide());
      assertThat(routeOf("b")).isEmpty();
    }
    // The replica has about half of the transactions, but reports 0 seconds of lag.
    b.has(gtids("a", 1, 5));
    model.apply(model.decide());
    assertThat(routeOf("b")).isEmpty();

    b.deaf = false;
    assertThat(model.settle(ROUNDS)).isInstanceOf(Nothing.class);
    assertThat(routeOf("b")).contains(Route.READONLY);
  }

  private Optional<Route> routeOf(String name) {
    return MysqlReport.report(model.situation()).nodes().stream()
        .filter(node -> node.name().equals(name))
        .findFirst()
        .orElseThrow()
        .route();
  }

  @Test
  void theOnlyCopiesAreNeverToBeRebuiltFromAnEmptySource() {
    running("rpl_async");
    model.server("a").has(GtidSet.EMPTY).restart();
    model.server("a").uuid = MysqlModel.uuid("new a");

    assertThat(model.settle(ROUNDS))
        .isInstanceOfSatisfying(
            WaitFor.class,
            wait -> assertThat(wait.unblock()).endsWith("upm promote --to b --accept-data-loss"));
  }

  @Test
  void anEmptyServerIsMadeWritableInPlaceOfAllDataOnlyIfTheUserSaysSo() {
    running("rpl_async");
    for (MysqlModel.Server server : model.servers.values()) {
      server.has(GtidSet.EMPTY).restart();
      server.source = null;
      server.uuid = MysqlModel.uuid("new " + server.name);
    }

    assertThat(model.settle(ROUNDS))
        .isInstanceOfSatisfying(
            WaitFor.class,
            wait -> {
              assertThat(wait.predicate()).contains("no other server has any");
              assertThat(wait.unblock()).contains("upm promote --to a --accept-data-loss");
            });
    assertThat(model.open()).isEmpty();

    model.spec = promoting("a", model.memory.epoch(), model.spec);
    assertThat(model.settle(ROUNDS)).isInstanceOf(Nothing.class);
    assertThat(model.open()).extracting(server -> server.name).containsExactly("a");
  }

  private static MysqlReplicationSpec promoting(
      String name, long epoch, MysqlReplicationSpec spec) {
    return new MysqlReplicationSpec(
        spec.mode(),
        spec.secret(),
        spec.aesSecret(),
        spec.source(),
        spec.replica(),
        spec.service(),
        spec.failover(),
        Optional.of(new MysqlReplicationSpec.Promotion(name, epoch, true)));
  }
}
