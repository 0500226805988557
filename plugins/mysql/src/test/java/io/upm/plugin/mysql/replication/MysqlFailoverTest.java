package io.upm.plugin.mysql.replication;

import static io.upm.plugin.mysql.replication.MysqlModel.gtids;
import static io.upm.plugin.mysql.replication.MysqlModel.spec;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.mysql.client.Channel;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.replication.MysqlReplicationSpec.Promotion;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Nothing;
import io.upm.spi.topology.Decision.Perform;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Decision.WaitFor;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.SetView;
import io.upm.spi.topology.TopologyReport;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The source {@code a} is lost; {@code b} and {@code c} are its replicas. */
class MysqlFailoverTest extends DecideScene {
  @BeforeEach
  void runs() {
    running("rpl_semi_sync");
  }

  @Test
  void theReplicaWithEverythingTakesOver() {
    lose("a");
    model.server("b").has(gtids("a", 1, 7));

    settles();
    assertThat(model.memory.source()).contains("c");
    assertThat(model.open()).extracting(server -> server.name).contains("c");
    assertThat(model.server("b").source).isEqualTo("c");
  }

  @Test
  void nobodyIsPromotedBeforeEveryReplicaHasStoppedReceiving() {
    lose("a");
    model.apply(next());
    assertThat(next())
        .isInstanceOfSatisfying(
            Perform.class,
            perform -> {
              assertThat(perform.step().kind()).isEqualTo(MysqlSteps.STOP_RECEIVING);
              assertThat(perform.step().argument(MysqlSteps.REPLICAS)).isEqualTo("b,c");
            });
    model.apply(next());
    decides(MysqlSteps.PREPARE, "b");
  }

  @Test
  void whatWasReceivedIsAppliedFirst() {
    lose("a");
    model.server("b").retrieved = gtids("a", 1, 12);
    begins();
    Decision last = settled();

    assertThat(last)
        .isInstanceOfSatisfying(
            WaitFor.class, wait -> assertThat(wait.predicate()).startsWith("b has applied"));
    assertThat(model.memory.source()).contains("a");

    model.server("b").has(gtids("a", 1, 12));
    settles();
    assertThat(model.memory.source()).contains("b");
  }

  @Test
  void aSourceWithAConnectedReplicaIsLeftAlone() {
    lose("a");
    model.heard = Set.of("c");
    waitsFor("c is still connected to it");
  }

  @Test
  void aSourceWhosePodIsGoneIsFencedThoughAReplicaIsStillConnected() {
    lose("a");
    model.heard = Set.of("b", "c");
    model.withdrawn = Set.of("b");
    waitsFor("is still connected to it");
    model.withdrawn = Set.of("a");

    begins();
    settles();

    assertThat(model.memory.source()).contains("b");
  }

  @Test
  void aReplicaInAChainIsConnectedToTheOneThatItFollows() {
    model.server("c").follow("b");
    lose("a");

    settles();
    assertThat(model.memory.source()).contains("b");
  }

  @Test
  void oneThatAppliesLateTakesOverOnlyWhenItHasAppliedAll() {
    lose("a");
    model.server("b").delay = 3600;
    model.server("b").retrieved = gtids("a", 1, 12);
    model.server("c").retrieved = gtids("a", 1, 12);
    begins();
    assertThat(settled())
        .isInstanceOfSatisfying(
            WaitFor.class, wait -> assertThat(wait.predicate()).startsWith("c has applied"));

    model.server("c").retrieved = gtids("a", 1, 9);
    waitsFor("a replica of a can be promoted and has everything");
    model.server("b").has(gtids("a", 1, 12));
    settles();
    assertThat(model.memory.source()).contains("b");
  }

  /**
   * A UnitSet's own topology object comes to prefer the new source, but a user's spec doesn't
   * change.
   */
  @Test
  void nothingIsAwaitedOnceAllFollowWhoTookOver() {
    lose("a");
    settles();
    model.server("a").reachable = true;
    model.server("a").restart();

    assertThat(settled()).isInstanceOf(Nothing.class);
    assertThat(model.spec.source().name()).isEqualTo("a");
    TopologyReport report = MysqlReport.report(model.situation());
    assertThat(report.ready()).isTrue();
    assertThat(report.message()).isEqualTo("all servers are healthy; b stays the source");

    lose("c");
    waitsFor("c is reachable");
  }

  @Test
  void withoutAReplicaThatMayHoldMoreNobodyTakesOver() {
    lose("a");
    lose("c");
    waitsFor("c may have commits that no other replica has");
  }

  @Test
  void noLossIsOfferedWhileAllServersStart() {
    lose("a");
    lose("b");
    lose("c");

    assertThat(settled())
        .isInstanceOfSatisfying(
            WaitFor.class, wait -> assertThat(wait.unblock()).doesNotContain("promote"));
  }

  @Test
  void aReplicaThatIsKnownToBeGoneBeforeIsNotMissed() {
    lose("c");
    model.server("c").gone = true;
    settled();
    assertThat(model.memory.facts()).containsEntry(SemiSyncQuorum.MEMBERS, "b");

    lose("a");
    settles();
    assertThat(model.memory.source()).contains("b");
  }

  /**
   * The replica may have acknowledged a commit after the source was observed, and died before it
   * was observed itself.
   */
  @Test
  void aReplicaThatOnlyOneObservationShowedToBeGoneIsMissed() {
    lose("c");
    model.server("c").gone = true;
    model.apply(model.decide());

    lose("a");

    waitsFor("c may have commits that no other replica has");
  }

  /** During shutdown, a server refuses connections seconds before its receiver thread stops. */
  @Test
  void oneThatRefusesConnectionsAndIsStillSentCommitsIsMissed() {
    lose("c");
    model.server("c").gone = true;
    model.server("a").strangers = 1;
    settled();

    lose("a");
    waitsFor("c may have commits that no other replica has");
  }

  /** With a finite semi-sync timeout, a partitioned source keeps committing without replicas. */
  @Test
  void nobodyTakesOverFromASourceThatDoesNotWaitForEver() {
    model.server("a").endless = false;
    settles();

    lose("a");
    waitsFor("the source may have acknowledged commits that no replica has");
    assertThat(next())
        .isInstanceOfSatisfying(
            WaitFor.class,
            wait -> assertThat(wait.unblock()).endsWith("upm promote --to b --accept-data-loss"));
  }

  /** The source is lost right after it became writable, and one replica with it. */
  @Test
  void aSourceThatNeedsFewerReplicasSinceItsRestartLowersTheRequiredAcks() {
    model.server("a").needed = 2;
    settles();
    assertThat(model.memory.facts()).containsEntry(SemiSyncQuorum.REQUIRED_ACKS, "2");
    model.server("a").restart();
    model.server("a").needed = 1;
    while (model.server("a").superReadOnly) {
      model.apply(model.decide());
    }

    lose("a");
    lose("c");
    waitsFor("c may have commits that no other replica has");
  }

  /**
   * The replica would still acknowledge commits, and UPM couldn't see that while the source is
   * unreachable.
   */
  @Test
  void aFencedServerIsNotPointedAtAnUnavailableSource() {
    MysqlReplicationSpec all = model.spec;
    model.spec = spec("rpl_semi_sync", "c");
    settles();
    assertThat(model.memory.facts()).containsEntry(SemiSyncQuorum.MEMBERS, "b");

    lose("a");
    begins();
    lose("b");
    model.spec = all;
    model.now = model.now.plus(MysqlFailover.TIMEOUT);
    settles();
    assertThat(model.server("c").running).isFalse();
  }

  /**
   * A manually configured replica keeps acknowledging the old source after the others have
   * disconnected.
   */
  @Test
  void nobodyTakesOverWhereAnUnknownReplicaAcknowledges() {
    model.server("a").strangers = 1;
    settles();

    lose("a");
    waitsFor("the source may have acknowledged commits that no replica has");
  }

  @Test
  void aRestartedReplicaIsNotInSync() {
    model.server("c").restart();
    lose("a");
    waitsFor("c may have commits that no other replica has");
  }

  @Test
  void aSourceThatIsStartedAgainInItsPlaceGetsTime() {
    lose("a");
    model.server("a").gone = true;
    begins();
    waitsFor("a has restarted");

    model.server("a").reachable = true;
    model.server("a").gone = false;
    model.server("a").restart();
    settles();
    assertThat(model.memory.source()).contains("a");
    assertThat(model.open()).extracting(server -> server.name).containsExactly("a");
  }

  @Test
  void aRestartedSourceGetsTimeWhileItAcceptsConnectionsWithoutAnswering() {
    lose("a");
    model.server("a").gone = true;
    begins();
    model.server("a").gone = false;
    waitsFor("a has restarted");
  }

  @Test
  void theWaitForARestartedSourceEnds() {
    lose("a");
    model.server("a").gone = true;
    begins();
    model.now = model.now.plus(model.spec.failover().gracePeriod());
    settles();
    assertThat(model.memory.source()).contains("b");
  }

  @Test
  void replicasThatWereStoppedWhileTheyCouldNotConnectAreStartedAtOnce() {
    lose("a");
    begins();
    model.apply(next());
    for (String replica : Set.of("b", "c")) {
      model.server(replica).receiverError = new Channel.Error(2003, "can't connect", 1);
    }
    model.server("a").reachable = true;
    settles();
    assertThat(model.memory.source()).contains("a");
  }

  @Test
  void replicasReconnectWhenTheSourceIsBackInTime() {
    lose("a");
    begins();
    model.apply(next());
    model.server("a").reachable = true;
    settles();
    assertThat(model.memory.source()).contains("a");
    assertThat(model.server("b").running).isTrue();
  }

  @Test
  void anOldSourceWithHangingCommitsIsKilledAndItsOwnTransactionsDontCount() {
    lose("a");
    settles();
    model.server("a").has(gtids("a", 1, 14)).reachable = true;
    model.server("a").held = 2;

    decides(MysqlSteps.KILL, "a");
    model.apply(next());
    model.server("a").held = 0;
    model.server("b").restart();
    Decision last = settled();
    assertThat(model.open()).extracting(server -> server.name).containsExactly("b");
    assertThat(last)
        .isInstanceOfSatisfying(
            Decision.Call.class,
            call -> {
              assertThat(call.node()).isEqualTo("a");
              assertThat(call.parameters()).containsEntry("donor", "c");
              assertThat(call.reason()).contains("never acknowledged", ":10-14");
            });
  }

  @Test
  void theSetPrefersWhoTookOverAndIsReady() {
    lose("a");
    settles();
    var set =
        new SetView(
            "db",
            "rpl_semi_sync",
            model.spec.members().stream()
                .map(member -> new Endpoint(member.name(), member.host(), member.port()))
                .toList(),
            "secret",
            Map.of(),
            "ClusterIP");
    var manager = new MysqlReplication();
    assertThat(manager.specFor(set, Optional.of(model.spec), Memory.EMPTY).orElseThrow().source())
        .isEqualTo(model.spec.source());
    assertThat(manager.specFor(set, Optional.of(model.spec), model.memory).orElseThrow().source())
        .hasFieldOrPropertyWithValue("name", "b");

    lose("c");
    model.server("a").reachable = true;
    model.server("c").reachable = true;
    model.server("a").restart();
    settles();
    model.replicate();
    assertThat(MysqlReport.report(model.situation()).ready()).isTrue();
  }

  @Test
  void theNextSourceCanBeLostToo() {
    lose("a");
    settles();
    String second = model.memory.source().orElseThrow();
    lose(second);
    settles();
    assertThat(model.memory.source()).isPresent().isNotEqualTo(Optional.of(second));
  }

  /** For example, the old source may lack the disk space for a clone. */
  @Test
  void anOldSourceThatIsNotReclonedYetDoesNotBlockAFailover() {
    lose("a");
    settles();
    model.server("a").has(gtids("a", 1, 14)).reachable = true;
    model.server("a").restart();
    model.server("b").has(model.server("b").executed.plus(gtids("b", 1, 3)));
    assertThat(settled()).isInstanceOf(Decision.Call.class);

    lose("b");
    settled();
    assertThat(model.memory.source()).contains("c");
    assertThat(model.open()).extracting(server -> server.name).contains("c");
  }

  @Test
  void aLossThatWasAcceptedCountsForNoLaterOne() {
    model.spec = promoting("b", model.memory.epoch());
    settles();

    lose("a");
    lose("c");
    waitsFor("c may have commits that no other replica has");
  }

  @Test
  void aSourceThatComesBackWithoutItsDataIsReplaced() {
    model.server("a").uuid = MysqlModel.uuid("another");
    model.server("a").has(GtidSet.EMPTY).restart();
    settles();
    assertThat(model.memory.source()).contains("b");
    assertThat(model.open()).extracting(server -> server.name).containsExactly("b");
  }

  @Test
  void aUserMayAcceptALoss() {
    lose("a");
    lose("c");
    long epoch = model.memory.epoch();
    model.spec = promoting("b", epoch - 1);
    waitsFor("c may have commits that no other replica has");

    model.spec = promoting("b", epoch);
    settled();
    assertThat(model.memory.source()).contains("b");
    assertThat(model.server("b").superReadOnly).isFalse();
  }

  @Test
  void nobodyTakesOverWhenTheUserWantsToDecide() {
    assertThat(spec("rpl_semi_sync").failover().automatic()).isTrue();
    var asked = model.spec;
    model.spec =
        new MysqlReplicationSpec(
            asked.mode(),
            asked.secret(),
            asked.aesSecret(),
            asked.source(),
            asked.replica(),
            asked.service(),
            new MysqlReplicationSpec.Failover(false, 5),
            Optional.empty());
    lose("a");
    waitsFor("spec.failover.automatic is false");
    assertThat(next())
        .isInstanceOfSatisfying(
            WaitFor.class,
            wait -> assertThat(wait.unblock()).as("no loss").endsWith("upm promote --to b"));
  }

  /** Returns a spec that requests a promotion and accepts data loss. */
  private MysqlReplicationSpec promoting(String to, long epoch) {
    MysqlReplicationSpec asked = model.spec;
    return new MysqlReplicationSpec(
        asked.mode(),
        asked.secret(),
        asked.aesSecret(),
        asked.source(),
        asked.replica(),
        asked.service(),
        asked.failover(),
        Optional.of(new Promotion(to, epoch, true)));
  }

  private void lose(String name) {
    model.server(name).reachable = false;
  }

  private void begins() {
    Decision decision = next();
    assertThat(decision)
        .isInstanceOfSatisfying(
            Remember.class,
            remember ->
                assertThat(remember.memory().intent().orElseThrow().kind())
                    .isEqualTo(MysqlFailover.KIND));
    model.apply(decision);
  }

  private Decision settled() {
    return model.settle(ROUNDS);
  }

  private void settles() {
    Decision last = settled();
    assertThat(last).isNotInstanceOfAny(Perform.class, Remember.class);
    assertThat(last instanceof Nothing || last instanceof WaitFor).isTrue();
  }
}
