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
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Moments that the simulation's chance seldom meets: the primary a is lost, and only b has its last
 * commit.
 */
class PostgresWitnessTest {
  private static final Instant NOW = Instant.EPOCH.plusSeconds(30);
  private static final PostgresReplicationSpec SPEC =
      new PostgresReplicationSpec(
          PostgresEngine.SYNC,
          new PostgresReplicationSpec.Users("s", "postgres", "replication"),
          Optional.empty(),
          new ListedServer("a", "a", 1),
          List.of(new Standby("b", "b", 1, false), new Standby("c", "c", 1, false)),
          new PostgresReplicationSpec.Service("ClusterIP", 30),
          PostgresReplicationSpec.Failover.USUAL,
          Optional.empty());

  /** Timeline 2 was given out, and no standby has heard of it. */
  private static final Memory ELECTING =
      new Memory(
          4,
          Optional.of("a"),
          Optional.of(
              new Intent(Takeover.FAILOVER, "", 4, Instant.EPOCH, NOW.plusSeconds(30), Map.of())),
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
    server.standing = StandbyStart.whole(name);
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
        Set.of());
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
  void waitsForOneThatIsAway() {
    waitsUnlike(PostgresMutant.FORGETS_WHO_IS_AWAY, seen(Reading.unknown(NOW, "away")));
  }

  @Test
  void waitsForOneThatStillReplays() {
    ahead.restart();

    waitsUnlike(PostgresMutant.TRUSTS_ONE_THAT_STILL_REPLAYS, seen());
  }

  @Test
  void takesNoCopyForAWitness() {
    ahead.copy(fenced("a", List.of()));

    waitsUnlike(PostgresMutant.TRUSTS_A_COPY, seen());
  }

  @Test
  void opensOnANewTimelineWithCommitsThatWait() {
    var topology = new PostgresReplication();
    Memory chosen = remembered(topology.decide(SPEC, seen(), ELECTING));

    assertThat(chosen.source()).contains("b");
    assertThat(((Perform) topology.decide(SPEC, seen(), chosen)).step().arguments())
        .containsEntry(PostgresSteps.TIMELINE, "3")
        .containsEntry(PostgresSteps.AWAITED, "ANY 1 (upm_a,upm_c)");
  }
}
