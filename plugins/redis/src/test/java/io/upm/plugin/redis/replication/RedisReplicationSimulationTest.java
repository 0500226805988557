package io.upm.plugin.redis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.testkit.simulation.GuardProperty.Guard;
import io.upm.testkit.simulation.Outcome;
import io.upm.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Simulates replication under faults. Two servers never confirm writes at the same time, and never
 * both accept writes for long. No confirmed write is lost, and the set recovers once the faults
 * end. {@code -Dupm.simulation.histories=100000} runs more histories, and {@code
 * -Dupm.simulation.seed} runs different ones.
 */
class RedisReplicationSimulationTest {
  private static final Duration TROUBLED = Duration.ofSeconds(30);
  private static final long FIRST = Long.getLong("upm.simulation.seed", 1);
  private static final long HISTORIES = Long.getLong("upm.simulation.histories", 500);

  private static final long MOST_FOR_A_MUTANT = 20_000;

  private static Simulation<RedisReplicationSpec, RedisServerState, RedisObservation> of(
      String... names) {
    return new Simulation<>(
        world -> new SimulatedServers(world, List.of(names), Set.of()),
        new RedisReplication()::decide,
        TROUBLED);
  }

  @Test
  void keepsItsInvariants() {
    Outcome outcome = of("a", "b", "c").run(FIRST, HISTORIES);

    assertThat(outcome.failure()).isEmpty();
    assertThat(outcome.tally())
        .as("what was come across")
        .containsEntry("histories", HISTORIES)
        .containsKeys(
            RedisSteps.MAKE_READ_ONLY,
            RedisSteps.DETACH_REPLICAS,
            RedisSteps.MAKE_WRITABLE,
            RedisSteps.REPLICATE,
            RedisSteps.REQUIRE_REPLICAS,
            RedisSteps.HAND_OVER,
            "data lost",
            "given all data");
  }

  @Test
  void keepsThemWithFiveServers() {
    assertThat(of("a", "b", "c", "d", "e").run(FIRST, HISTORIES / 3).failure()).isEmpty();
  }

  @Test
  void knowingLessNeverAllowsMore() {
    var guards = RedisGuards.create();
    var simulation =
        new Simulation<>(
            world -> new SimulatedServers(world, List.of("a", "b", "c"), Set.of()),
            guards::decide,
            TROUBLED);

    assertThat(simulation.run(FIRST, Math.max(30, HISTORIES / 20)).failure()).isEmpty();
    assertThat(guards.exercised())
        .contains(Guard.NODE_READY, Guard.TOPOLOGY_READY, Guard.DESTRUCTIVE_DECISION);
  }

  /** Checks that the simulation detects deliberate bugs, so that a passing run means something. */
  @Tag("mutants")
  @ParameterizedTest
  @EnumSource
  void noticesAMistake(RedisMutant mutant) {
    var simulation =
        new Simulation<>(
            world -> new SimulatedServers(world, List.of("a", "b", "c"), Set.of()),
            mutant.of(new RedisReplication()::decide),
            TROUBLED);

    assertThat(simulation.run(1, MOST_FOR_A_MUTANT).failure()).isPresent();
  }

  /** These bugs are in the agent, where no decision can compensate for them. */
  @Tag("mutants")
  @ParameterizedTest
  @EnumSource
  void noticesWhatOnceLostData(AgentMutant way) {
    var simulation =
        new Simulation<>(
            world -> new SimulatedServers(world, List.of("a", "b", "c"), Set.of(way)),
            new RedisReplication()::decide,
            TROUBLED);

    assertThat(simulation.run(1, MOST_FOR_A_MUTANT).failure()).isPresent();
  }

  @Test
  void replaysASeedExactly() {
    for (long seed = 1; seed <= 20; seed++) {
      List<String> trace = of("a", "b", "c").trace(seed);
      assertThat(trace).isNotEmpty().isEqualTo(of("a", "b", "c").trace(seed));
    }
  }
}
