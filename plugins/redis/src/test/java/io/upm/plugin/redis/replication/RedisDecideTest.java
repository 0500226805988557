package io.upm.plugin.redis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.topology.Decision;
import io.upm.spi.topology.NodeReport.Route;
import io.upm.spi.topology.Reading;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RedisDecideTest {
  private final RedisModel model = new RedisModel("a", "b", "c");

  private RedisModel running() {
    assertThat(model.settle()).isInstanceOf(Decision.Nothing.class);
    model.journal.clear();
    return model;
  }

  @Test
  void freshServersBecomeASourceAndItsReplicas() {
    Decision end = model.settle();

    assertThat(end).isInstanceOf(Decision.Nothing.class);
    assertThat(model.journal)
        .filteredOn(line -> !line.startsWith("remember"))
        .containsExactly("open-for-writes a", "follow b", "follow c", "need-replicas a");
    assertThat(model.writable()).containsExactly("a");
  }

  @Test
  void noServerIsMadeWritableBeforeAllWereObserved() {
    model.server("c").up = false;

    assertThat(model.settle()).isInstanceOf(Decision.WaitFor.class);
    assertThat(model.writable()).isEmpty();
  }

  @Test
  void theReplicaWithMostTakesOverFromASourceThatEnded() {
    running();
    model.write(model.server("a"), List.of(model.server("c")));
    model.server("a").up = false;

    model.settle();

    assertThat(model.memory.source()).contains("c");
    assertThat(model.journal).contains("open-for-writes c", "follow b");
    model.server("a").restart();
    assertThat(model.settle()).isInstanceOf(Decision.Nothing.class);
    assertThat(model.writable()).containsExactly("c");
    assertThat(model.server("a").data).containsExactly(1);
  }

  /** UPM can see a crash before the agent has reported it. */
  @Test
  void aFailoverSkipsTheFencingDelayOnceTheSourceHasEnded() {
    running();
    RedisModel.Server old = model.server("a");
    model.write(old, List.of(model.server("c")));
    old.up = false;
    old.unseen = true;
    model.turn();
    assertThat(model.memory.intent()).isPresent();
    var began = model.now;

    old.unseen = false;
    while (model.memory.source().equals(Optional.of("a"))) {
      model.turn();
      model.pass(Duration.ofMillis(100));
    }

    assertThat(model.now).isBefore(began.plusSeconds(1));
    model.settle();
    assertThat(model.writable()).containsExactly("c");
  }

  @Test
  void aSourceThatIsCutOffLosesItsReplicasAndIsWaitedOutBeforeAnotherTakesWrites() {
    running();
    RedisModel.Server old = model.server("a");
    old.cut = true;
    var began = model.now;

    while (model.memory.source().equals(Optional.of("a"))) {
      model.turn();
      model.pass(Duration.ofMillis(500));
    }

    assertThat(model.now).isAfterOrEqualTo(began.plus(FencingDelay.forLag(FencingDelay.MAX_LAG)));
    assertThat(old.takesWrites()).isFalse();
    model.settle();
    assertThat(model.writable()).containsExactly("b");
    old.cut = false;
    assertThat(model.settle()).isInstanceOf(Decision.Nothing.class);
    assertThat(model.journal).contains("follow-nobody a", "follow a");
  }

  /** An earlier plugin version set a higher min-replicas-max-lag. UPM lowers it at runtime. */
  @Test
  void aSourceThatMissesItsReplicasLateIsWaitedForAsLongAndThenMissesThemSooner() {
    running();
    RedisModel.Server source = model.server("a");
    source.lag = 3;
    model.turn();
    assertThat(new RedisSituation.Facts(model.memory).lag()).isEqualTo(3);

    model.settle();

    assertThat(source.lag).isEqualTo(FencingDelay.MAX_LAG);
    assertThat(new RedisSituation.Facts(model.memory).lag()).isEqualTo(FencingDelay.MAX_LAG);
    source.lag = 1;
    model.settle();
    assertThat(source.lag).as("somebody's choice").isEqualTo(1);
  }

  @Test
  void aSourceThatRunsAScriptIsNotLost() {
    running();
    model.server("a").busy = "BUSY with a script: SCRIPT KILL ends it";

    Decision end = model.settle();

    assertThat(end).isInstanceOf(Decision.WaitFor.class).asString().contains("SCRIPT KILL");
    assertThat(model.journal).isEmpty();
    model.server("a").busy = "";
    assertThat(model.settle()).isInstanceOf(Decision.Nothing.class);
    assertThat(model.memory.source()).contains("a");
  }

  @Test
  void whatOnlyAnIsolatedReplicaConfirmedIsNotGivenUp() {
    running();
    model.server("b").cut = true;
    model.write(model.server("a"), List.of(model.server("c")));
    model.spec = model.isolating("c");
    model.settle();
    assertThat(model.journal).contains("follow-nobody c");
    model.server("b").cut = false;
    model.server("a").up = false;

    assertThat(model.settle())
        .asString()
        .contains(
            "replica c is back and in sync", "writes from a", "set isolated: true and lost: true");

    assertThat(model.writable()).isEmpty();
    model.spec = model.preferring("a");
    model.settle();
    assertThat(model.writable()).containsExactly("c");
  }

  @Test
  void anIsolatedReplicaCountsNoMoreOnceOthersHaveAll() {
    running();
    model.write(model.server("a"), List.of(model.server("c")));
    model.spec = model.isolating("c");
    model.settle();
    model.server("a").up = false;

    model.settle();

    assertThat(model.writable()).containsExactly("b");
    assertThat(model.server("b").data).containsExactly(1);
  }

  @Test
  void aRestartedReplicaCountsAgainThoughItIsBehindAtEveryObservation() {
    running();
    model.server("b").restart();
    turnBehindTheSource();
    model.server("a").up = false;

    model.settle();

    assertThat(model.writable()).hasSize(1);
  }

  @Test
  void anIsolatedReplicaCountsNoMoreThoughOthersAreBehindAtEveryObservation() {
    running();
    model.spec = model.isolating("c");
    turnBehindTheSource();
    model.server("a").up = false;

    model.settle();

    assertThat(model.writable()).containsExactly("b");
  }

  @Test
  void aRestartedReplicaThatGetsNoFurtherDoesNotTakeOver() {
    running();
    model.server("b").restart();
    model.turn();
    model.replicate();
    model.write(model.server("a"), List.of(model.server("c")));
    model.turn();
    model.turn();
    model.server("a").up = false;

    assertThat(model.settle())
        .asString()
        .contains("replica b is back and in sync", "writes from a");
    assertThat(model.writable()).isEmpty();
  }

  private void turnBehindTheSource() {
    for (int look = 0; look < 10; look++) {
      model.replicate();
      model.write(model.server("a"), List.of());
      model.turn();
    }
  }

  @Test
  void anObserverIsNoReasonToStopAHealthySource() {
    running();
    model.server("a").unseen = true;

    Decision end = model.settle();

    assertThat(end)
        .isInstanceOf(Decision.WaitFor.class)
        .asString()
        .contains("replica b is still connected to it");
    assertThat(model.journal).isEmpty();
  }

  @Test
  void withTwoServersOnlyOneThatHasSurelyEndedIsReplaced() {
    var two = new RedisModel("a", "b");
    two.settle();
    two.server("a").cut = true;
    assertThat(two.settle()).isInstanceOf(Decision.WaitFor.class);
    assertThat(two.memory.source()).contains("a");

    two.server("a").cut = false;
    two.server("a").up = false;
    two.settle();

    assertThat(two.writable()).containsExactly("b");
  }

  @Test
  void aChangedPreferenceIsASwitchoverAndNothingFailsBack() {
    running();
    model.write(model.server("a"), List.of());
    model.spec = model.preferring("b");

    assertThat(model.settle()).isInstanceOf(Decision.Nothing.class);

    assertThat(model.writable()).containsExactly("b");
    assertThat(model.server("b").data).containsExactly(1);
    assertThat(model.journal).containsSubsequence("hand-over a", "open-for-writes b", "follow a");
    model.server("b").restart();
    model.settle();
    assertThat(model.memory.source()).isNotEqualTo(Optional.of("b"));
    assertThat(model.settle()).isInstanceOf(Decision.Nothing.class);
  }

  @Test
  void aMasterWithDataOfItsOwnIsLeftAlone() {
    running();
    RedisModel.Server other = model.server("c");
    other.restart();
    other.upstream = Optional.empty();
    other.data.add(77);
    var facts = new java.util.HashMap<>(model.memory.facts());
    facts.keySet().removeIf(name -> name.endsWith(".c"));
    model.memory =
        new io.upm.spi.topology.Memory(
            model.memory.epoch(), model.memory.source(), Optional.empty(), facts);

    assertThat(model.settle()).isInstanceOf(Decision.WaitFor.class).asString().contains("FLUSHALL");
    assertThat(other.data).containsExactly(77);
  }

  /** A stale replica finishes loading first, and seems to be the only server with keys. */
  @Test
  void aServerThatStillReadsItsFilesIsNotTakenForAnEmptyOne() {
    running();
    RedisModel.Server stale = model.server("c");
    model.write(model.server("a"), List.of(stale));
    stale.up = false;
    model.write(model.server("a"), List.of(model.server("b")));
    model.server("a").beginsToRead();
    model.server("b").beginsToRead();
    stale.restart();

    assertThat(model.settle()).asString().contains("a has loaded its data");
    assertThat(model.writable()).isEmpty();

    model.server("a").hasRead();
    model.server("b").hasRead();
    assertThat(model.settle()).isInstanceOf(Decision.Nothing.class);
    assertThat(model.server("c").data).containsExactly(1, 2);
  }

  @Test
  void ofSnapshotsThatWithMostOfTheSourcesHistoryCounts() {
    running();
    for (int write = 0; write < 3; write++) {
      model.write(model.server("a"), List.of(model.server("b"), model.server("c")));
    }
    model.server("a").restartWithSnapshot(1);
    model.server("b").restartWithSnapshot(3);
    model.server("c").restartWithSnapshot(2);

    model.settle();

    assertThat(model.writable()).containsExactly("b");
    assertThat(model.server("a").data).containsExactly(1, 2, 3);
  }

  /**
   * The source was promoted after its last snapshot, so that snapshot has another replication ID.
   */
  @Test
  void aSnapshotFromBeforeTheSourceWasOneIsTheOlder() {
    running();
    model.write(model.server("a"), List.of(model.server("b"), model.server("c")));
    model.server("a").history = "before";
    model.server("a").restartWithSnapshot(0);
    model.server("b").restartWithSnapshot(1);
    model.server("c").restartWithSnapshot(1);

    model.settle();

    assertThat(model.server("a").data).containsExactly(1);
  }

  /** A disabled AOF stays on disk, and is loaded if there is no newer snapshot. */
  @Test
  void anAppendOnlyFileThatWasSwitchedOffIsNotTheLatest() {
    running();
    for (int write = 0; write < 3; write++) {
      model.write(model.server("a"), List.of(model.server("b"), model.server("c")));
    }
    model.server("b").restartWithSnapshot(3);
    model.server("c").restartWithSnapshot(2);
    RedisModel.Server old = model.server("a");
    old.restart();
    old.data = new ArrayList<>(List.of(1));
    old.files = new RedisServerState.Files(false, true, RedisServerState.Volume.UNREPORTED);
    assertThat(model.settle())
        .asString()
        .contains("its volume has the latest data", "port 2214 of a, or restart its Pod");

    old.files = new RedisServerState.Files(false, true, RedisServerState.Volume.STALE);
    model.settle();

    assertThat(model.writable()).containsExactly("b");
    assertThat(old.data).containsExactly(1, 2, 3);
  }

  /** Without a replication offset, only the files' modification times can be compared. */
  @Test
  void aReplicaWhoseFileWasWrittenLongAfterTheSourcesHasMore() {
    for (int seconds : List.of(10, 3600)) {
      var three = new RedisModel("a", "b", "c");
      three.settle();
      three.write(three.server("a"), List.of(three.server("b"), three.server("c")));
      three.servers.values().forEach(RedisModel.Server::restart);
      three.server("a").files =
          new RedisServerState.Files(false, true, RedisServerState.Volume.STALE, three.now);
      three.server("c").files =
          new RedisServerState.Files(
              false, true, RedisServerState.Volume.CURRENT, three.now.plusSeconds(seconds));

      three.settle();

      assertThat(three.writable()).containsExactly(seconds == 10 ? "a" : "c");
    }
  }

  @Test
  void aSourceWhoseKeysWereFlushedStaysTheSource() {
    running();
    RedisModel.Server stale = model.server("c");
    model.write(model.server("a"), List.of(stale));
    stale.up = false;
    model.server("a").data.clear();
    model.replicate();
    model.servers.values().forEach(RedisModel.Server::restart);

    model.settle();

    assertThat(model.writable()).containsExactly("a");
    assertThat(stale.data).isEmpty();
  }

  @Test
  void aSourceThatLostItsVolumeGetsItsDataBackOnceItsAgentSaysSo() {
    running();
    model.write(model.server("a"), List.of(model.server("b"), model.server("c")));
    model.servers.values().forEach(RedisModel.Server::restart);
    RedisModel.Server old = model.server("a");
    old.data.clear();
    old.files = new RedisServerState.Files(false, true, RedisServerState.Volume.UNREPORTED);
    assertThat(model.settle()).asString().contains("its volume has the latest data");

    old.files = new RedisServerState.Files(false, true, RedisServerState.Volume.NEW);
    model.settle();

    assertThat(model.writable()).containsExactly("b");
    assertThat(old.data).containsExactly(1);
  }

  @Test
  void whoeverIsToStayAReplicaTakesOverOnlyWhenNobodyIsAsGood() {
    running();
    model.server("b").priority = 0;
    model.server("a").up = false;
    model.settle();
    assertThat(model.writable()).containsExactly("c");

    model.server("a").restart();
    model.settle();
    model.server("c").up = false;
    model.settle();
    assertThat(model.writable()).containsExactly("a");
  }

  @Test
  void aSourceThatWasNotReadIsUnknownAndMayAcceptWrites() {
    running();
    var observed = new HashMap<String, Reading<RedisServerState>>();
    model.servers.forEach(
        (name, server) -> observed.put(name, Reading.of(server.state(), model.now)));
    observed.put("a", Reading.unknown(model.now, "it is slow"));
    var seen = new RedisObservation(model.now, observed, Set.of());

    var report = RedisReport.report(new RedisSituation(model.preferring("a"), seen, model.memory));

    assertThat(report.message()).isEqualTo("the state of source a is unknown");
    assertThat(report.nodes().getLast().problem())
        .isEqualTo("the state of its source a is unknown");
  }

  @Test
  void routesFollowWhatServersAre() {
    running();
    var observed = new java.util.HashMap<String, io.upm.spi.topology.Reading<RedisServerState>>();
    model.servers.forEach((name, server) ->
        observed.put(name, io.upm.spi.topology.Reading.of(server.state(), model.now)));
    var seen = new RedisObservation(model.now, observed, java.util.Set.of());

    var report = RedisReport.report(new RedisSituation(model.preferring("b"), seen, model.memory));

    assertThat(report.nodes())
        .extracting(node -> node.name() + " " + node.role() + " " + node.route().orElseThrow())
        .containsExactlyInAnyOrder(
            "a Source " + Route.READWRITE,
            "b Replica " + Route.READONLY,
            "c Replica " + Route.READONLY);
  }

  /** A server can't sync from a newer release series. In a canary upgrade, one replica is newer. */
  @Test
  void theReplicaThatAllOthersCanReadTakesOver() {
    running();
    model.server("b").version = "7.2.4";
    model.server("a").up = false;

    model.settle();

    assertThat(model.memory.source()).contains("c");
  }
}
