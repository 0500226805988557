package io.upm.plugin.postgresql.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kit.topology.ListedServer;
import io.upm.plugin.kit.topology.LongWriteWait;
import io.upm.plugin.kit.topology.ReplicationTrust;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.engine.StandbyStart;
import io.upm.plugin.postgresql.replication.PostgresReplicationSpec.Standby;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Call;
import io.upm.spi.topology.Decision.Nothing;
import io.upm.spi.topology.Decision.Perform;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Decision.WaitFor;
import io.upm.spi.topology.Intent;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.Step;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Decisions and advice for a healthy set of three in which one thing goes wrong. */
class PostgresOutageTest {
  private static final LogicalSlot FEED =
      new LogicalSlot("feed", /* failsOver= */ true, /* active= */ false);
  private static final LogicalSlot LOCAL =
      new LogicalSlot("local", /* failsOver= */ false, /* active= */ false);

  private final ModelPostgres a = new ModelPostgres("a");
  private final ModelPostgres b = new ModelPostgres("b");
  private final ModelPostgres c = new ModelPostgres("c");
  private final List<ModelPostgres> servers = List.of(a, b, c);
  private final Set<String> unreachable = new HashSet<>();
  private final Map<String, LoginRefusal> refusals = new HashMap<>();
  private final Map<String, LongWrite> longWrites = new HashMap<>();
  private String preferred = "a";
  private Instant now = Instant.EPOCH.plusSeconds(1000);
  private Memory memory = Memory.EMPTY;

  @BeforeEach
  void replicate() {
    a.log.add(1);
    a.promote(2);
    a.awaited = "ANY 1 (upm_b,upm_c)";
    for (ModelPostgres standby : List.of(b, c)) {
      standby.copy(a);
      standby.replayed = 1;
      standby.received = true;
      standby.awaited = CommitQuorum.BLOCK_ALL_COMMITS;
      standby.upstream =
          new PostgresSteps(spec(), 0).primaryConninfo(standby.name, spec().members().getFirst());
      a.flushed.put("upm_" + standby.name, 1);
    }
    for (ModelPostgres server : servers) {
      server.standing = StandbyStart.inSyncMarker(server.name);
      server.slots.addAll(List.of("upm_a", "upm_b", "upm_c"));
      server.slots.remove("upm_" + server.name);
    }
    var facts =
        Map.of(
            "system", a.system,
            "timeline", "2",
            "wish", "a",
            "acknowledgers", "a,b,c",
            "promise", "1");
    memory = new Memory(3, Optional.of("a"), Optional.empty(), facts);
    assertThat(decide()).isInstanceOf(Nothing.class);
  }

  private PostgresReplicationSpec spec() {
    return new PostgresReplicationSpec(
        PostgresEngine.SYNC,
        new PostgresReplicationSpec.Users("shop-secret", "postgres", "replication"),
        Optional.empty(),
        new ListedServer(preferred, preferred, 1),
        Stream.of("a", "b", "c")
            .filter(name -> !name.equals(preferred))
            .map(name -> new Standby(name, name, 1, false))
            .toList(),
        new PostgresReplicationSpec.Service("ClusterIP", 30),
        PostgresReplicationSpec.Failover.DEFAULT,
        Optional.empty());
  }

  private PostgresObservation observe() {
    var readings = new HashMap<String, Reading<PostgresState>>();
    for (ModelPostgres one : servers) {
      boolean unknown = unreachable.contains(one.name) || refusals.containsKey(one.name);
      readings.put(
          one.name, unknown ? Reading.unknown(now, "lost") : Reading.of(one.state(now), now));
    }
    return new PostgresObservation(
        now,
        readings,
        readings.keySet(),
        Set.of(),
        refusals,
        ReplicationTrust.NONE,
        OptionalInt.of(0),
        a.armed ? Set.of("a") : Set.of(),
        longWrites,
        Map.of(),
        UnreplicatedDataGuard.Observed.NOTHING);
  }

  /** Returns the first decision that is not a memory update. */
  private Decision decide() {
    Decision next = new PostgresReplication().decide(spec(), observe(), memory);
    if (next instanceof Remember remember) {
      memory = remember.memory();
      return decide();
    }
    return next;
  }

  private Step step() {
    return ((Perform) decide()).step();
  }

  private String advice() {
    return ((WaitFor) decide()).unblock();
  }

  private void standbysStillStream() {
    b.heard = now;
    c.heard = now;
  }

  private void detachStandbys() {
    assertThat(step().kind()).isEqualTo(PostgresSteps.STOP_RECEIVING);
    for (ModelPostgres standby : List.of(b, c)) {
      standby.upstream = "";
      standby.epoch = memory.epoch();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "28P01, Secret shop-secret",
    "53300, max_connections",
    "58P01, upm logs a",
    "57P03, upm logs a"
  })
  void advisesByTheErrorOfAServerThatAnswersAndOffersNoPromotion(String state, String words) {
    refusals.put("a", new LoginRefusal(state, "its own words"));
    standbysStillStream();
    assertThat(advice()).contains(words).doesNotContain("promote");

    refusals.put("b", refusals.get("a"));
    refusals.put("c", refusals.get("a"));
    assertThat(advice()).contains(words).doesNotContain("promote");
    assertThat(((WaitFor) decide()).predicate()).contains("its own words");

    memory = Memory.EMPTY;
    assertThat(advice()).contains(words);
  }

  @Test
  void aPrimaryThatWasNotReadIsUnknownAndNotMissing() {
    unreachable.add("a");
    standbysStillStream();

    assertThat(new PostgresReplication().report(spec(), observe(), memory).nodes())
        .extracting(NodeReport::problem)
        .containsExactly(
            "its state is unknown: lost",
            "the state of its primary a is unknown",
            "the state of its primary a is unknown");
  }

  @Test
  void offersToPromoteOnlyAServerThatHasTheData() {
    unreachable.addAll(List.of("a", "b"));
    assertThat(advice()).endsWith("upm promote --to c --accept-data-loss");

    c.life++;
    c.initialize();
    assertThat(advice()).doesNotContain("promote");
  }

  @Test
  void advisesToFenceOnlyWhileCommitsWait() {
    unreachable.add("b");
    a.flushed.remove("upm_b");
    assertThat(advice()).doesNotContain("upm fence");

    unreachable.add("c");
    a.flushed.remove("upm_c");
    assertThat(advice()).endsWith("upm fence b; upm fence c");
  }

  @Test
  void neverOffersAnIndependentServerInPlaceOfThePrimary() {
    c.initialize();
    c.standing = "";
    c.primary = true;
    assertThat(advice()).startsWith("upm rebuild c --from a. ").doesNotContain("promote");

    c.restore = "5e1f0a77";
    assertThat(advice()).endsWith("upm promote --to c --accept-data-loss");
  }

  @ParameterizedTest
  @CsvSource({"a", "b"})
  void takesOverFromAPrimaryWhoseShutdownDoesNotEnd(String wanted) {
    preferred = wanted;
    decide();
    refusals.put("a", new LoginRefusal("57P03", "the database system is shutting down"));
    for (int seconds : List.of(4, 9)) {
      now = now.plusSeconds(seconds);
      standbysStillStream();
      assertThat(decide()).isInstanceOf(WaitFor.class);
    }

    now = now.plusSeconds(1);
    standbysStillStream();
    assertThat(step().kind()).isEqualTo(PostgresSteps.STOP_RECEIVING);
  }

  @Test
  void unblocksReplayOnlyWhileCommitsWaitForIt() {
    b.stalled = true;
    a.flushed.remove("upm_b");
    assertThat(decide()).isInstanceOf(WaitFor.class);

    a.flushed.remove("upm_c");
    assertThat(List.of(step().kind(), step().node()))
        .containsExactly(PostgresSteps.UNBLOCK_REPLAY, "b");
  }

  @Test
  void unblocksAStandbyThatCannotFindTheEndOfItsWalInAFailover() {
    unreachable.add("a");
    c.restart();
    c.stalled = true;
    detachStandbys();

    assertThat(List.of(step().kind(), step().node()))
        .containsExactly(PostgresSteps.UNBLOCK_REPLAY, "c");
  }

  @Test
  void namesTheUsersActionWhenAPromotionIsOverdue() {
    promoteWithWalToReplay();
    b.epoch = memory.epoch();
    assertThat(step().kind()).isEqualTo(PostgresSteps.PROMOTE);

    now = now.plus(PostgresFailover.TIMEOUT);
    assertThat(decide()).isInstanceOf(WaitFor.class);
    assertThat(advice()).contains("delete Pod b").doesNotContain("accept-data-loss");

    b.restart();
    assertThat(step().kind())
        .as("the advice starts an election")
        .isEqualTo(PostgresSteps.STOP_RECEIVING);
  }

  @Test
  void repeatsAnOverduePromotionWhileThatCanHelp() {
    promoteWithWalToReplay();
    now = now.plus(PostgresFailover.TIMEOUT);
    assertThat(step().kind()).as("the step never arrived").isEqualTo(PostgresSteps.PROMOTE);

    b.epoch = memory.epoch();
    b.stalled = true;
    assertThat(step().kind()).as("a query blocks replay").isEqualTo(PostgresSteps.PROMOTE);

    b.stalled = false;
    b.replayed = b.log.size();
    assertThat(step().kind()).as("all is replayed").isEqualTo(PostgresSteps.PROMOTE);
  }

  private void promoteWithWalToReplay() {
    b.log.add(2);
    unreachable.add("a");
    detachStandbys();
    assertThat(List.of(step().kind(), step().node())).containsExactly(PostgresSteps.PROMOTE, "b");
  }

  @Test
  void namesUsedUpSlotsAndSwitchesOverInSpiteOfThem() {
    a.slots.remove("upm_c");
    a.flushed.remove("upm_c");
    a.mostSlots = 1;
    assertThat(advice()).contains("max_replication_slots");

    preferred = "b";
    assertThat(((Call) decide()).action()).isEqualTo(RestartAsStandby.NAME);
  }

  @Test
  void pausesBetweenClonesThoughEachFailureRestartsTheServer() {
    c.initialize();
    var purposes = new HashSet<String>();
    for (int seconds = 0; seconds < 200; seconds += 10) {
      now = now.plusSeconds(10);
      purposes.add(((Call) decide()).purpose());
      c.restart();
    }

    assertThat(purposes).as("at once, after one minute, and after two").hasSize(3);
  }

  @Test
  void neverReusesTheTimelineOfAStandbyThatWasPromotedByHand() {
    c.promote(3);
    decide();
    c.copy(a);
    c.standing = StandbyStart.inSyncMarker("c");
    c.replayed = 1;
    unreachable.add("a");
    detachStandbys();

    assertThat(step().arguments()).containsEntry(PostgresSteps.TIMELINE, "4");
  }

  @Test
  void distinguishesServersThatStartedAtTheSameInstant() {
    servers.forEach(one -> one.startTime = "1700000000");

    assertThat(decide()).isInstanceOf(Nothing.class);
  }

  @Test
  void holdsClientsOnlyOnceThePrimaryHasPreparedItsShutdown() {
    preferred = "b";
    assertThat(new PostgresReplication().isSwitchingOver(decide(), memory)).isFalse();
    a.armed = true;
    assertThat(new PostgresReplication().isSwitchingOver(decide(), memory)).isTrue();
    preferred = "a";
    assertThat(decide()).as("A withdrawn switchover triggers nothing.").isInstanceOf(Nothing.class);
  }

  @Test
  void maintainsStandbysAndFailsOverWhileASwitchoverWaitsForAnAction() {
    preferred = "b";
    memory = memory.with(Memory.SOURCE_BUSY, "backup");
    assertThat(advice()).contains("cancel it");
    b.slots.remove("upm_c");
    assertThat(step().kind()).isEqualTo(PostgresSteps.RECONCILE_SLOTS);
    unreachable.add("a");
    assertThat(step().kind()).isEqualTo(PostgresSteps.STOP_RECEIVING);
  }

  @Test
  void advisesARestoreOnlyIfAllServersWereSeenWithoutTheData() {
    unreachable.addAll(List.of("a", "b", "c"));
    assertThat(advice()).contains("a, b, c").doesNotContain("restore");

    unreachable.clear();
    servers.forEach(ModelPostgres::restart);
    servers.forEach(ModelPostgres::initialize);
    assertThat(advice()).contains("restore a backup");
  }

  @Test
  void waitsOnlyBrieflyForWritesThatBeganAfterTheSwitchoverRequest() {
    preferred = "b";
    longWrites.put("a", new LongWrite(7, 50, 90, 100));
    assertThat(advice()).endsWith("upm run a terminate-session session=7@50");
    longWrites.put("a", new LongWrite(8, 50, 110, 129));
    assertThat(advice()).endsWith("8@50");
    longWrites.put("a", new LongWrite(9, 50, 95, 3000));
    assertThat(advice()).as("an earlier transaction may finish").endsWith("9@50");

    longWrites.put("a", new LongWrite(8, 50, 2990, 3001));
    assertThat(decide()).isInstanceOf(Call.class);
    assertThat(memory.fact(LongWriteWait.SINCE)).isEmpty();
  }

  @Test
  void waitsAtMostAnHourForOneWrite() {
    preferred = "b";
    longWrites.put("a", new LongWrite(7, 50, 90, 100));
    assertThat(((WaitFor) decide()).deadline()).contains(Instant.ofEpochSecond(3700));
    longWrites.put("a", new LongWrite(7, 50, 90, 3700));
    assertThat(decide()).isInstanceOf(Call.class);
  }

  @Test
  void switchesOverOnlyToAStandbyWithACopyOfEachFailoverSlot() {
    a.logicalSlots = List.of(FEED);
    c.logicalSlots = List.of(FEED);
    preferred = "b";
    assertThat(advice()).contains("upm switchover --to c.");
    b.logicalSlots = List.of(new LogicalSlot("feed", /* failsOver= */ false, /* active= */ false));
    assertThat(advice()).endsWith("on b: SELECT pg_drop_replication_slot('feed')");

    preferred = "c";
    assertThat(decide()).isInstanceOf(Call.class);
    a.armed = true;
    c.logicalSlots = List.of();
    assertThat(((WaitFor) decide()).predicate()).contains("abandoned", "logical slot feed");
  }

  @Test
  void aSwitchoverOutlastsOneSlowAnswerOfItsTarget() {
    servers.forEach(server -> server.logicalSlots = List.of(FEED));
    preferred = "b";
    assertThat(decide()).isInstanceOf(Call.class);
    a.armed = true;
    unreachable.add("b");
    assertThat(((WaitFor) decide()).predicate()).startsWith("b is reachable");

    unreachable.clear();
    assertThat(step().kind()).isEqualTo(PostgresSteps.SHUT_DOWN);
  }

  @ParameterizedTest
  @CsvSource({"true, a", "false, c"})
  void aSwitchoverWhoseTargetMissesTheLastWalWaitsForTheSlotsOfTheOldPrimary(
      boolean returnsInTime, String promoted) {
    a.logicalSlots = List.of(FEED);
    b.logicalSlots = List.of(FEED);
    preferred = "b";
    assertThat(decide()).isInstanceOf(Call.class);
    a.log.add(2);
    c.log.add(2);
    unreachable.add("a");
    detachStandbys();
    assertThat(decide())
        .isInstanceOfSatisfying(
            WaitFor.class, wait -> assertThat(wait.predicate()).endsWith("logical slots: feed"));

    if (returnsInTime) {
      unreachable.clear();
      a.restart();
      a.replayed = a.log.size();
    } else {
      now = now.plus(PostgresFailover.TIMEOUT);
    }
    detachStandbys();
    a.epoch = memory.epoch();

    assertThat(step().node()).isEqualTo(promoted);
    assertThat(memory.intent().orElseThrow().notes().containsKey(Intent.LOSS))
        .isNotEqualTo(returnsInTime);
  }

  @Test
  void aFailoverPrefersTheStandbyWithACopyAndNamesTheLostSlots() {
    a.logicalSlots = List.of(FEED, LOCAL);
    c.logicalSlots = List.of(FEED);
    assertThat(decide()).isInstanceOf(Nothing.class);
    assertThat(new PostgresReplication().conditions(spec(), observe()).getFirst().message())
        .contains("loses these logical slots of a: local.", "no usable copy on b: feed.");

    unreachable.add("a");
    detachStandbys();

    assertThat(step().node()).isEqualTo("c");
    assertThat(memory.intent().orElseThrow().notes().get(Intent.LOSS)).endsWith(": local");
  }
}
