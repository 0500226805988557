package io.upm.plugin.kafka.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kafka.cluster.KafkaCluster;
import io.upm.plugin.kafka.cluster.KafkaClusterSpec;
import io.upm.plugin.kafka.cluster.KafkaObservation;
import io.upm.plugin.kafka.cluster.KafkaSteps;
import io.upm.plugin.kafka.engine.KafkaLifecycle;
import io.upm.plugin.kafka.simulation.KafkaHistory.Omission;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.Step;
import io.upm.testkit.simulation.GuardProperty;
import io.upm.testkit.simulation.GuardProperty.Guard;
import io.upm.testkit.simulation.GuardProperty.Opening;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class KafkaSimulationTest {
  /** One history takes a hundred times as long as one of another engine. */
  private static final int HISTORIES = Integer.getInteger("upm.simulation.histories", 4000) / 100;

  @Test
  void nothingIsLostAndEveryHistoryComesToRest() {
    assertThat(firstFailure(Omission.NONE, HISTORIES)).isEmpty();
  }

  @Test
  void knowingLessAboutTheOtherUnitsNeverAllowsMore() {
    var guards =
        new GuardProperty<>(new KafkaCluster())
            .withNodeSource("agents")
            .withNodeSource("answers")
            .withClusterSource("brokers")
            .withClusterSource("quorum", "brokers")
            .withDestructiveDecisions(KafkaSimulationTest::isDestructive)
            .except(KafkaSimulationTest::restartsABrokenUnit)
            .except(KafkaSimulationTest::hidesOnlyARecovery);
    var sample = new Random(1);
    for (int seed = 0; seed < Math.max(3, HISTORIES / 10); seed++) {
      new KafkaHistory(seed, Omission.NONE)
          .inspectedBy((spec, observation, memory) -> {
            if (sample.nextInt(8) == 0) {
              guards.check(spec, observation, memory);
            }
          })
          .live();
    }
    assertThat(guards.exercised()).contains(Guard.RESTART, Guard.NODE_READY, Guard.TOPOLOGY_READY);
  }

  private static boolean isDestructive(Decision decision, Memory before) {
    return switch (decision) {
      case Decision.Call _ -> true;
      case Decision.Perform(Step step) ->
          Set.of(KafkaSteps.ELECT, KafkaSteps.UNREGISTER, KafkaSteps.REMOVE_VOTER)
              .contains(step.kind());
      case Decision.Remember remember ->
          !remember.memory().fact("released").equals(before.fact("released"));
      default -> false;
    };
  }

  /**
   * Without a view of the cluster, a unit can be restarted if it is down or has no controller, or
   * if all are known to be unready. Otherwise a reverted spec could never fix a lost quorum.
   */
  private static boolean restartsABrokenUnit(Opening<KafkaClusterSpec, KafkaObservation> opening) {
    KafkaObservation partial = opening.partial();
    Health own = partial.agents().get(opening.node());
    return opening.guard() == Guard.RESTART
        && partial.brokers().isEmpty()
        && (own == null
            || (!own.ready() && "-1".equals(own.facts().get(KafkaLifecycle.CONTROLLER)))
            || partial.agents().values().stream().noneMatch(Health::ready));
  }

  /**
   * A unit whose recovery isn't seen is like one that stays down, which must not block the others
   * for ever. The rules about replicas and voters still apply.
   */
  private static boolean hidesOnlyARecovery(Opening<KafkaClusterSpec, KafkaObservation> opening) {
    Memory withoutHistory = opening.memory().without("impaired");
    return opening.guard() == Guard.RESTART
        && new KafkaCluster()
            .report(opening.spec(), opening.full(), withoutHistory).nodes().stream()
                .anyMatch(node ->
                    node.name().equals(opening.node())
                        && "".equals(node.details().get(NodeReport.NEEDED)));
  }

  @Tag("mutants")
  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void eachRuleIsNeeded(Omission omission) {
    assertThat(firstFailure(omission, 100)).isPresent();
  }

  private static Optional<String> firstFailure(Omission omission, int histories) {
    for (int seed = 0; seed < histories; seed++) {
      try {
        new KafkaHistory(seed, omission).live();
      } catch (AssertionError e) {
        return Optional.of("seed %s: %s".formatted(seed, e.getMessage()));
      }
    }
    return Optional.empty();
  }
}
