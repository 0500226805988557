package io.upm.plugin.postgresql.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kit.topology.ListedServer;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.engine.StandbyStart;
import io.upm.plugin.postgresql.replication.PostgresReplicationSpec.Standby;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Perform;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Decision.WaitFor;
import io.upm.spi.topology.Intent;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.Step;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests cases that the simulation rarely reaches: the primary a is lost, and only b has its last
 * commit.
 */
class InSyncStandbyTest {
  private static final Instant NOW = Instant.EPOCH.plusSeconds(30);
  private static final PostgresReplicationSpec SPEC =
      new PostgresReplicationSpec(
          PostgresEngine.SYNC,
          new PostgresReplicationSpec.Users("s", "postgres", "replication"),
          Optional.empty(),
          new ListedServer("a", "a", 1),
          List.of(new Standby("b", "b", 1, false), new Standby("c", "c", 1, false)),
          new PostgresReplicationSpec.Service("ClusterIP", 30),
          PostgresReplicationSpec.Failover.DEFAULT,
          Optional.empty());

  /** Timeline 2 was assigned, but no standby knows of it. */
  private static final Memory ELECTING =
      new Memory(
          4,
          Optional.of("a"),
          Optional.of(
              new Intent(
                  PostgresFailover.FAILOVER, "", 4, Instant.EPOCH, NOW.plusSeconds(30), Map.of())),
          Map.of(
              "system",
              "set",
              "timeline",
              "2",
              "wish",
              "a",
              "acknowledgers",
              "a,b,c",
              "promise",
              "1"));

  private final ModelPostgres ahead = fenced("b", List.of(1, 2));
  private final ModelPostgres behind = fenced("c", List.of(1));

  private static ModelPostgres fenced(String name, List<Integer> rows) {
    var server = new ModelPostgres(name);
    server.system = "set";
    server.standing = StandbyStart.inSyncMarker(name);
    server.epoch = ELECTING.epoch();
    server.log.addAll(rows);
    server.replayed = rows.size();
    return server;
  }

  private PostgresObservation seen(Reading<PostgresState> second) {
    return new PostgresObservation(
        NOW,
        Map.of(
            "a",
            Reading.unknown(NOW, "lost"),
            "b",
            second,
            "c",
            Reading.of(behind.state(NOW), NOW)),
        Set.of("a", "b", "c"),
        Set.of(),
        Map.of());
  }

  private PostgresObservation seen() {
    return seen(Reading.of(ahead.state(NOW), NOW));
  }

  private static Memory remembered(Decision decision) {
    return ((Remember) decision).memory();
  }

  private static void waitsUnlike(PostgresMutant mutant, PostgresObservation seen) {
    assertThat(new PostgresReplication().decide(SPEC, seen, ELECTING)).isInstanceOf(WaitFor.class);
    assertThat(remembered(mutant.decide(SPEC, seen, ELECTING)).source()).contains("c");
  }

  @Test
  void waitsForAnUnreachableStandby() {
    waitsUnlike(PostgresMutant.FORGETS_WHO_IS_AWAY, seen(Reading.unknown(NOW, "away")));
  }

  @Test
  void waitsForOneThatStillReplays() {
    ahead.restart();

    waitsUnlike(PostgresMutant.TRUSTS_ONE_THAT_STILL_REPLAYS, seen());
  }

  @Test
  void doesNotCountACopyAsInSync() {
    ahead.copy(fenced("a", List.of()));

    waitsUnlike(PostgresMutant.TRUSTS_A_COPY, seen());
  }

  @Test
  void fencesAnOldPrimaryAndCountsItAsInSync() {
    var topology = new PostgresReplication();
    Memory quiet = ELECTING.withoutIntent();
    ahead.primary = true;
    ahead.awaited = "ANY 1 (upm_a,upm_c)";
    Step step = ((Perform) topology.decide(SPEC, seen(), quiet)).step();
    assertThat(List.of(step.kind(), step.node()))
        .containsExactly(PostgresSteps.FENCE_STALE_PRIMARY, "b");

    ahead.awaited = CommitQuorum.BLOCK_ALL_COMMITS;
    assertThat(topology.decide(SPEC, seen(), quiet)).isInstanceOf(WaitFor.class);

    ahead.restart();
    assertThat(remembered(topology.decide(SPEC, seen(), quiet)).intent()).isPresent();
  }

  @Test
  void awaitsNoUnreachableServerOnceALossIsAccepted() {
    assertThat(awaitedAfterLoss("c", seen(Reading.unknown(NOW, "away")))).isEmpty();
    assertThat(awaitedAfterLoss("c", seen())).as("b has to be rewound first").isEmpty();
    assertThat(awaitedAfterLoss("b", seen())).isEqualTo("ANY 1 (upm_c)");

    behind.promote(3);
    behind.awaited = CommitQuorum.BLOCK_ALL_COMMITS;
    assertThat(awaitedAfterLoss("c", seen(Reading.unknown(NOW, "away")))).isEmpty();
  }

  private static String awaitedAfterLoss(String target, PostgresObservation seen) {
    var topology = new PostgresReplication();
    var intent =
        new Intent(
            PostgresFailover.PROMOTION,
            target,
            4,
            NOW,
            NOW.plusSeconds(30),
            Map.of(Intent.LOSS, "some"));
    Memory chosen = remembered(topology.decide(SPEC, seen, ELECTING.withIntent(intent)));
    return ((Perform) topology.decide(SPEC, seen, chosen))
        .step()
        .argument(PostgresSteps.SYNCHRONOUS_STANDBYS);
  }

  @Test
  void retriesFailedClonesWithBackoff() {
    ModelPostgres primary = fenced("a", List.of());
    primary.promote(2);
    primary.awaited = "ANY 1 (upm_b,upm_c)";
    primary.slots.addAll(List.of("upm_b", "upm_c"));
    ahead.initialize();
    behind.initialize();
    Memory memory = ELECTING.withoutIntent();
    var calls = new HashMap<String, Set<String>>();
    for (Instant at = NOW; at.isBefore(NOW.plusSeconds(3600)); at = at.plusSeconds(5)) {
      var servers = new HashMap<String, Reading<PostgresState>>();
      for (ModelPostgres one : List.of(primary, ahead, behind)) {
        servers.put(one.name, Reading.of(one.state(at), at));
      }
      var seen = new PostgresObservation(at, servers, servers.keySet(), Set.of(), Map.of());
      Decision decision = new PostgresReplication().decide(SPEC, seen, memory);
      if (decision instanceof Decision.Call call) {
        calls.computeIfAbsent(call.node(), _ -> new HashSet<>()).add(call.purpose());
      } else {
        memory = remembered(decision);
      }
    }

    assertThat(calls).containsOnlyKeys("b", "c").allSatisfy((_, all) -> assertThat(all).hasSize(7));
  }

  @Test
  void opensOnANewTimelineWithCommitsThatWait() {
    var topology = new PostgresReplication();
    Memory chosen = remembered(topology.decide(SPEC, seen(), ELECTING));

    assertThat(chosen.source()).contains("b");
    assertThat(((Perform) topology.decide(SPEC, seen(), chosen)).step().arguments())
        .containsEntry(PostgresSteps.TIMELINE, "3")
        .containsEntry(PostgresSteps.SYNCHRONOUS_STANDBYS, "ANY 1 (upm_a,upm_c)");
  }
}
