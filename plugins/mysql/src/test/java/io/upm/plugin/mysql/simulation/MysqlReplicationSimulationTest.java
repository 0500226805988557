package io.upm.plugin.mysql.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.mysql.action.CutLog;
import io.upm.plugin.mysql.backup.CloneUnit;
import io.upm.plugin.mysql.client.MysqlServerState;
import io.upm.plugin.mysql.replication.MysqlObservation;
import io.upm.plugin.mysql.replication.MysqlReplication;
import io.upm.plugin.mysql.replication.MysqlReplicationSpec;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import io.upm.testkit.simulation.Decider;
import io.upm.testkit.simulation.GuardProperty.Guard;
import io.upm.testkit.simulation.GuardProperty;
import io.upm.testkit.simulation.Outcome;
import io.upm.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Simulates replication under faults. Two servers never acknowledge writes at the same time, no
 * acknowledged write is lost, and the set recovers once the faults end. {@code
 * -Dupm.simulation.histories=100000} runs more histories, and {@code -Dupm.simulation.seed} runs
 * different ones.
 */
class MysqlReplicationSimulationTest {
  static final Duration TROUBLED = Duration.ofSeconds(30);

  private static final long FIRST = Long.getLong("upm.simulation.seed", 1);
  private static final long HISTORIES = Long.getLong("upm.simulation.histories", 1500);

  private static final String[] SWITCHOVER = {
    "set-read-only", "open-for-writes", "follow", "start-replication", "stop-replication", "clone"
  };
  private static final String[] FAILOVER = {
    "stop-receiving",
    "prepare-source",
    "followed first",
    "followed the successor",
    "semi-sync-source",
    "semi-sync-replica",
    "kill",
    "cut",
    "clone"
  };

  static Simulation<MysqlReplicationSpec, MysqlServerState, MysqlObservation> simulation(
      String mode) {
    return new Simulation<>(
        world -> new Servers(world, mode, List.of("a", "b", "c"), false),
        reusingObservations(),
        TROUBLED);
  }

  /** Reuses an observation as the runtime does, but for longer. */
  private static Decider<MysqlReplicationSpec, MysqlObservation> reusingObservations() {
    record Reusable(Memory memory, MysqlObservation observation) {}
    var manager = new MysqlReplication();
    var reusable = new ThreadLocal<Reusable>();
    return (spec, seen, memory) -> {
      Reusable last = reusable.get();
      MysqlObservation used =
          last != null && last.memory().equals(memory) ? last.observation() : seen;
      Decision decision = Promptness.of(manager::decide).decide(spec, used, memory);
      reusable.set(
          decision instanceof Decision.Remember next && manager.reusesObservationAfter(next, memory)
              ? new Reusable(next.memory(), used)
              : null);
      return decision;
    };
  }

  @ParameterizedTest
  @ValueSource(strings = {"rpl_async", "rpl_semi_sync"})
  void keepsItsInvariants(String mode) {
    Outcome outcome = simulation(mode).run(FIRST, HISTORIES);

    assertThat(outcome.failure()).isEmpty();
    assertThat(outcome.tally())
        .as("what was come across")
        .containsEntry("histories", HISTORIES)
        .containsKeys(mode.equals("rpl_semi_sync") ? FAILOVER : SWITCHOVER);
  }

  @Test
  void knowingLessNeverAllowsMore() {
    var guards =
        new GuardProperty<>(new MysqlReplication())
            .withNodeSource("servers", "commitWaits", "evidence.caughtUp")
            .withNodeSource("heldAtStart", "evidence.agentConnected", "evidence.events")
            .withDestructiveDecisions((decision, _) ->
                decision instanceof Decision.Call call
                    && (call.action().equals(CloneUnit.NAME)
                        || call.parameters().containsKey(CutLog.KNOWN)))
            // Users isolate a dead server so that nothing waits for it.
            .except(opening -> opening.guard() == Guard.TOPOLOGY_READY
                && opening.spec().replica().stream().anyMatch(replica -> replica.isolated() && opening.hidden().contains(replica.name())));

    for (String mode : List.of("rpl_async", "rpl_semi_sync")) {
      var simulation =
          new Simulation<>(
              world -> new Servers(world, mode, List.of("a", "b", "c"), false),
              guards::decide,
              TROUBLED);
      assertThat(simulation.run(FIRST, Math.max(30, HISTORIES / 50)).failure()).as(mode).isEmpty();
    }
    assertThat(guards.exercised())
        .contains(Guard.NODE_READY, Guard.TOPOLOGY_READY, Guard.DESTRUCTIVE_DECISION);
  }

  /** The source's commits wait for one or two of the replicas. */
  @Test
  void keepsThemWithFiveServers() {
    var simulation =
        new Simulation<>(
            world -> new Servers(world, "rpl_semi_sync", List.of("a", "b", "c", "d", "e"), false),
            reusingObservations(),
            TROUBLED);

    assertThat(simulation.run(FIRST, HISTORIES / 3).failure()).isEmpty();
  }

  /** A replica skips events that carry its own server_id. */
  @ParameterizedTest
  @ValueSource(strings = {"rpl_async", "rpl_semi_sync"})
  void noticesThatANewVolumeHasTheServerIdOfThePreviousOne(String mode) {
    var simulation =
        new Simulation<>(
            world -> new Servers(world, mode, List.of("a", "b", "c"), false, true),
            new MysqlReplication()::decide,
            TROUBLED);

    assertThat(simulation.run(FIRST, 20_000).failure())
        .hasValueSatisfying(failure -> assertThat(failure.rule()).contains("does not hold what"));
  }

  @Test
  void replaysASeedExactly() {
    var simulation = simulation("rpl_semi_sync");

    for (long seed = 1; seed <= 20; seed++) {
      assertThat(simulation.trace(seed)).isNotEmpty().isEqualTo(simulation.trace(seed));
    }
  }
}
