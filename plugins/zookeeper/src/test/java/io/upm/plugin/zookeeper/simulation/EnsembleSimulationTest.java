package io.upm.plugin.zookeeper.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.zookeeper.client.ServingMember;
import io.upm.plugin.zookeeper.cluster.EnsembleObservation;
import io.upm.plugin.zookeeper.cluster.EnsembleSpec;
import io.upm.plugin.zookeeper.cluster.ZookeeperEnsemble;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Step;
import io.upm.testkit.simulation.Decider;
import io.upm.testkit.simulation.GuardProperty.Guard;
import io.upm.testkit.simulation.GuardProperty;
import io.upm.testkit.simulation.Outcome;
import io.upm.testkit.simulation.Simulation;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Simulates an ensemble under faults. {@code -Dupm.simulation.histories=100000} runs more
 * histories, and {@code -Dupm.simulation.seed} runs different ones.
 */
class EnsembleSimulationTest {
  /** This is long enough for the ensemble to form before most faults begin. */
  private static final Duration TROUBLED = Duration.ofMinutes(2);

  private static final long FIRST = Long.getLong("upm.simulation.seed", 1);
  private static final long HISTORIES = Long.getLong("upm.simulation.histories", 500);
  private static final long MOST_FOR_A_MUTANT = 1_000;

  @Test
  void losesNothingAndSettles() {
    Outcome outcome = of(new ZookeeperEnsemble()::decide).run(FIRST, HISTORIES);

    assertThat(outcome.failure()).isEmpty();
    assertThat(outcome.tally())
        .containsKeys("give-vote", "list-as-observer", "strike", "join", "data lost", "recovered");
  }

  @Test
  void knowingLessNeverAllowsMore() {
    var guards =
        new GuardProperty<>(new ZookeeperEnsemble())
            .withNodeSource("servers")
            .withNodeSource("volumes", "storedData")
            .withDestructiveDecisions((decision, _) ->
                decision instanceof Decision.Call
                    || (decision instanceof Decision.Perform(Step step)
                        && step.kind().equals("strike")));

    assertThat(of(guards::decide).run(FIRST, Math.max(10, HISTORIES / 50)).failure()).isEmpty();
    assertThat(guards.exercised())
        .contains(Guard.NODE_READY, Guard.TOPOLOGY_READY, Guard.DESTRUCTIVE_DECISION);
  }

  @ParameterizedTest
  @CsvSource({
    "KEEPS_THE_VOTE_OF_AN_EMPTY_MEMBER, leads without the acknowledged",
    "FOUNDS_WHENEVER_ALL_ARE_EMPTY, nobody said so",
    "FOUNDS_BESIDE_THE_OTHERS, that another has replaced",
    "LETS_A_VOTER_GO, the majority is lost"
  })
  void findsTheMistakeOf(EnsembleMutant mutant, String rule) {
    assertThat(of(mutant::decide).run(1, MOST_FOR_A_MUTANT).failure().orElseThrow().rule())
        .contains(rule);
  }

  private static Simulation<EnsembleSpec, Optional<ServingMember>, SimulatedEnsemble.Seen> of(
      Decider<EnsembleSpec, EnsembleObservation> decider) {
    return new Simulation<>(
        SimulatedEnsemble::new,
        (spec, seen, memory) -> {
          seen.model().remembers(memory);
          return decider.decide(spec, seen.look(), memory);
        },
        TROUBLED);
  }
}
