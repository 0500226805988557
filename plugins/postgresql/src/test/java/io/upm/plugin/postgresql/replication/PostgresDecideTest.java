package io.upm.plugin.postgresql.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kit.topology.ListedServer;
import io.upm.plugin.kit.topology.ReplicationTrust;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.archive.ArchivedTimeline;
import io.upm.plugin.postgresql.engine.StandbyStart;
import io.upm.plugin.postgresql.replication.PostgresReplicationSpec.Promotion;
import io.upm.plugin.postgresql.replication.PostgresReplicationSpec.Standby;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Call;
import io.upm.spi.topology.Decision.Perform;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Decision.WaitFor;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Intent;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.Reading;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests user actions that the simulation doesn't cover. */
class PostgresDecideTest {
  private final ModelPostgres primary = new ModelPostgres("a");
  private final ModelPostgres other = new ModelPostgres("b");
  private Optional<Promotion> promotion = Optional.empty();
  private boolean isolated;

  @BeforeEach
  void replicate() {
    primary.log.add(1);
    primary.promote(2);
    primary.standing = StandbyStart.inSyncMarker("a");
    primary.slots.add("upm_b");
    other.copy(primary);
    other.replayed = 1;
    other.slots.add("upm_a");
  }

  private PostgresReplicationSpec spec() {
    return new PostgresReplicationSpec(
        PostgresEngine.ASYNC,
        new PostgresReplicationSpec.Users("s", "postgres", "replication"),
        Optional.empty(),
        new ListedServer("a", "a", 1),
        List.of(new Standby("b", "b", 1, isolated)),
        new PostgresReplicationSpec.Service("ClusterIP", 30),
        PostgresReplicationSpec.Failover.DEFAULT,
        promotion);
  }

  private WaitFor settled() {
    return (WaitFor) decidedAtLast();
  }

  /** Returns the first decision that is not a memory update. */
  private Decision decidedAtLast() {
    Decision next = decide();
    while (next instanceof Remember remember) {
      next = decide(remember.memory());
    }
    return next;
  }

  private Decision decide() {
    var facts =
        Map.of(
            "system",
            primary.system,
            "timeline",
            "" + primary.timeline,
            "wish",
            "a",
            "acknowledgers",
            "a",
            PostgresSituation.HIGHEST_TIMELINE,
            "9",
            StandbyCalls.sinceFact("b"),
            Instant.EPOCH.toString());
    return decide(new Memory(3, Optional.of("a"), Optional.empty(), facts));
  }

  private Decision decide(Memory memory) {
    Instant now = Instant.EPOCH.plusSeconds(60);
    var seen =
        new PostgresObservation(
            now,
            Map.of(
                "a", Reading.of(primary.state(now), now), "b", Reading.of(other.state(now), now)),
            Set.of("a", "b"),
            Set.of(),
            Map.of());
    return new PostgresReplication().decide(spec(), seen, memory);
  }

  @Test
  void leavesAnotherSetsServerAloneThatIsNamedByMistake() {
    other.system = "another";
    other.standing = StandbyStart.inSyncMarker("b");
    other.primary = true;

    assertThat(settled().predicate()).contains("another database");
  }

  @Test
  void copiesAPrimaryThatWasRestoredThoughTheStandbyCouldFollowIt() {
    assertThat(decidedAtLast()).isInstanceOf(Decision.Perform.class);

    primary.restore = "5e1f0a77";

    assertThat(decidedAtLast())
        .isInstanceOfSatisfying(
            Call.class,
            call ->
                assertThat(call.reason())
                    .isEqualTo("its data predates the restore of the primary"));
  }

  @Test
  void keepsANewUnitThatWasPromotedByHand() {
    other.initialize();
    assertThat(decide())
        .isInstanceOfSatisfying(
            Call.class, call -> assertThat(call.parameters()).containsEntry("former", "delete"));

    other.promote(2);
    other.log.add(7);
    assertThat(settled().unblock()).startsWith("upm rebuild b");

    other.restart();
    assertThat(settled().unblock()).startsWith("upm rebuild b");

    promotion = Optional.of(new Promotion("b", 3, true));
    assertThat(((Remember) decide()).memory().intent().orElseThrow().target()).isEqualTo("b");
  }

  @Test
  void restartsAStandbyThatWaitsForALostTimeline() {
    other.upstream = new PostgresSteps(spec(), 0).primaryConninfo("b", spec().members().getFirst());
    primary.promote(4);
    assertThat(settled().predicate()).contains("it is not streaming from a");

    other.newest = 4;
    assertThat(decidedAtLast())
        .isInstanceOfSatisfying(
            Call.class, call -> assertThat(call.action()).isEqualTo(RestartAsStandby.NAME));
  }

  @Test
  void rewindsOnlyDataThatItHasGiven() {
    other.promote(3);
    other.restart();
    assertThat(decide())
        .isInstanceOfSatisfying(
            Call.class, call -> assertThat(call.parameters()).containsEntry("former", "rewind"));

    other.standing = "";
    assertThat(settled().unblock()).startsWith("upm rebuild b");

    promotion = Optional.of(new Promotion("b", 3, true));
    assertThat(decide())
        .isInstanceOfSatisfying(
            Remember.class,
            next ->
                assertThat(next.memory().intent().orElseThrow().notes()).containsKey(Intent.LOSS));
  }

  @Test
  void voidsAPromotionWhileThePrimaryServes() {
    promotion = Optional.of(new Promotion("b", 3, true));

    assertThat(decide())
        .isInstanceOfSatisfying(
            Remember.class, next -> assertThat(next.reason()).contains("has expired"));
  }

  @Test
  void keepsNoWalForAFencedStandbyAndHasItReceiveNone() {
    isolated = true;
    other.upstream = "host=a";
    assertThat(((Perform) decide()).step().kind()).isEqualTo(PostgresSteps.STOP_RECEIVING);

    other.upstream = "";
    assertThat(((Perform) decide()).step().arguments()).containsEntry(PostgresSteps.DROP, "upm_b");
  }

  @Test
  void givesEachNameASlotOfItsOwn() {
    assertThat(
            Stream.of("a-b", "a.b", "A-b", "a_b", "x".repeat(60) + 1, "x".repeat(60) + 2)
                .map(PostgresSteps::slotName))
        .startsWith("upm_a_b")
        .doesNotHaveDuplicates()
        .allMatch(slot -> slot.matches("[a-z0-9_]{1,63}"));
  }

  @Test
  void aPromotedStandbySetDoesNotWaitForItsBucket() {
    assertThat(electWithoutBucket(Memory.EMPTY))
        .isInstanceOf(WaitFor.class)
        .asString()
        .contains("timelines of the WAL archive");

    Memory released = Memory.EMPTY.with(FirstElection.facts(primary.system, 2, Set.of()));
    assertThat(electWithoutBucket(released)).isInstanceOf(Remember.class);
  }

  private Decision electWithoutBucket(Memory memory) {
    primary.primary = false;
    primary.replayed = 1;
    isolated = true;
    Instant now = Instant.EPOCH.plusSeconds(60);
    var seen =
        new PostgresObservation(
            now,
            Map.of(
                "a", Reading.of(primary.state(now), now), "b", Reading.of(other.state(now), now)),
            Set.of("a", "b"),
            Set.of(),
            Map.of(),
            ReplicationTrust.NONE,
            OptionalInt.empty(),
            Set.of(),
            Map.of(),
            Map.of(),
            UnreplicatedDataGuard.Observed.NOTHING);
    Decision next = new PostgresReplication().decide(spec(), seen, memory);
    return next instanceof Remember remember && remember.memory().source().isEmpty()
        ? electWithoutBucket(remember.memory())
        : next;
  }

  @Test
  void oneUnitWithTheDataAndAnotherStoreEndsTheWaitForTheBucket() {
    Node waiting = node("a", StandbyStart.inSyncMarker("a"), "reading");

    assertThat(ArchivedTimeline.reportedBy(List.of(waiting, node("b", StandbyStart.EMPTY, "0"))))
        .isEmpty();
    assertThat(
            ArchivedTimeline.reportedBy(
                List.of(waiting, node("b", StandbyStart.inSyncMarker("b"), "3"))))
        .hasValue(3);
  }

  private static Node node(String name, String marker, String timeline) {
    Health health =
        Health.notReady("").withFact("standing", marker).withFact("archivedTimeline", timeline);
    return new Node(new Endpoint(name, name, 1), /* managed= */ true, Optional.of(health));
  }
}
