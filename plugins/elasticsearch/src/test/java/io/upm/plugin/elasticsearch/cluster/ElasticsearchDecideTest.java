package io.upm.plugin.elasticsearch.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.upm.plugin.elasticsearch.config.VolumeState;
import io.upm.plugin.elasticsearch.engine.StartPermit;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import io.upm.testkit.simulation.GuardProperty.Guard;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ElasticsearchDecideTest {
  private static SimulatedNodeSet formed(int units) {
    var model = new SimulatedNodeSet(units);
    assertThat(model.settle()).isInstanceOf(Decision.Nothing.class);
    return model;
  }

  @Test
  void voterThatIsDownLosesItsVoteWhenItIsRemoved() {
    SimulatedNodeSet model = formed(3);
    model.down.add("es-2");
    model.units = 2;
    model.settle();
    assertThat(model.volumes).containsOnlyKeys("es-0", "es-1");
    assertThat(model.restartBlocker(1)).isEmpty();
  }

  @Test
  void onlyTheFirstUnitBootstrapsAndEachGetsItsZone() {
    assertThat(formed(2).permits)
        .isEqualTo(
            Map.of(
                "es-0",
                new StartPermit("zone-of-es-0", true),
                "es-1",
                new StartPermit("zone-of-es-1", false)));
  }

  @Test
  void unreachableUnitThatMayHaveDataPreventsABootstrap() {
    SimulatedNodeSet model = formed(3);
    model.memory = Memory.EMPTY;
    List.of("es-0", "es-1").forEach(model::loseVolume);
    model.down.add("es-2");
    assertThat(model.settle().toString()).contains("es-2 reports whether its volume has data");
    model.down.clear();
    model.settle();
    assertThat(model.bootstraps).isOne();
  }

  @Test
  void emptyClusterStartsOnlyAfterTheAdvisedDeletion() {
    SimulatedNodeSet model = formed(3);
    List.of("es-0", "es-1", "es-2").forEach(model::loseVolume);
    assertThat(model.settle().toString()).contains("kubectl delete elasticsearchcluster es");
    assertThat(model.bootstraps).isOne();
    model.memory = Memory.EMPTY;
    assertThat(model.settle()).isInstanceOf(Decision.Nothing.class);
    assertThat(model.bootstraps).isEqualTo(2);
  }

  @Test
  void nodeThatWaitedToJoinIsRestartedToBootstrap() {
    SimulatedNodeSet model = formed(3);
    List.of("es-0", "es-1", "es-2").forEach(model::loseVolume);
    model.down.add("es-2");
    model.settle();
    assertThat(model.permits).containsKey("es-0");

    model.down.clear();
    model.memory = Memory.EMPTY;
    assertThat(model.settle()).isInstanceOf(Decision.Nothing.class);
    assertThat(model.bootstraps).isEqualTo(2);
  }

  @Test
  void lostQuorumIsRecoveredFromTheLatestStateAndOnlyWithConsent() {
    SimulatedNodeSet model = formed(5);
    model.volumes.compute(
        "es-4", (_, old) -> new VolumeState(old.id(), old.clusterUuid(), old.version(), 9));
    List.of("es-0", "es-1", "es-2").forEach(model::loseVolume);
    model.down.add("es-4");
    assertThat(model.settle().toString()).doesNotContain("acceptDataLoss");
    model.down.clear();
    model.consent =
        Pattern.compile("quorum-\\w+")
            .matcher(model.settle().toString())
            .results()
            .map(MatchResult::group)
            .findFirst();
    assertThat(model.recoveries).isEmpty();

    assertThat(model.settle()).isInstanceOf(Decision.Nothing.class);
    List.of("es-0", "es-1", "es-2").forEach(model::loseVolume);
    assertThat(model.settle().toString())
        .as("the old consent doesn't cover a second loss")
        .contains("acceptDataLoss");
    assertThat(model.recoveries).containsExactly("unsafe-bootstrap es-4", "detach-cluster es-3");
  }

  @Test
  void unitOfAnotherClusterGetsNoClients() {
    SimulatedNodeSet model = formed(3);
    model.volumes.put("es-1", new VolumeState("foreign", "other", "9.5.3", 1));
    assertThat(model.settle().toString()).contains("Its current volume belongs to cluster other");
    assertThat(model.report().nodes().get(1).route()).isEmpty();
  }

  @Test
  void yellowSingleNodeMayRestart() {
    SimulatedNodeSet model = formed(1);
    assertThat(model.report().message()).contains("yellow");
    assertThat(model.restartBlocker(0)).isEmpty();
  }

  @Test
  void restartWaitsForTheQuorumButNotForAMissingNode() {
    SimulatedNodeSet model = formed(3);
    model.down.add("es-2");
    assertThat(model.restartBlocker(0)).contains("no quorum");
    assertThat(model.restartBlocker(2)).isEmpty();
  }

  @Test
  void restartWaitsForRecoveriesAndForTheOnlyCopy() {
    SimulatedNodeSet model = formed(5);
    model.activity = Optional.of("shards are recovering");
    assertThat(model.restartBlocker(0)).isEqualTo("shards are recovering");
    model.activity = Optional.empty();
    model.down.add("es-1");
    assertThat(model.restartBlocker(0)).contains("only active copy of shard 0 of index logs");
    assertThat(model.restartBlocker(4)).isEmpty();
  }

  /** The model fails if a unit is removed with a copy or a vote. */
  @Test
  void randomScalingAndOutagesLoseNoDataAndConverge() {
    for (int seed = 0; seed < Integer.getInteger("upm.simulation.histories", 300); seed++) {
      var random = new Random(seed);
      assertThatCode(() -> runHistory(random, _ -> {})).as("seed %d", seed).doesNotThrowAnyException();
    }
  }

  @Test
  void knowingLessNeverAllowsMore() {
    var guards = SimulatedNodeSet.guards();
    for (int seed = 0; seed < 10; seed++) {
      var random = new Random(seed);
      assertThatCode(() -> runHistory(random, model -> model.check(guards)))
          .as("seed %d", seed)
          .doesNotThrowAnyException();
    }
    assertThat(guards.exercised()).containsExactly(Guard.values());
  }

  @Test
  void onlyUnitOfASetStaysGuardedWhileTheClusterStateIsUnknown() {
    SimulatedNodeSet model = formed(1);
    model.activity = Optional.of("shards are recovering");

    assertThat(model.restartBlocker(0)).isEqualTo("shards are recovering");
    model.check(SimulatedNodeSet.guards());
  }

  private static void runHistory(Random random, Consumer<SimulatedNodeSet> check) {
    var model = new SimulatedNodeSet(3);
    for (int event = 0; event < 200; event++) {
      if (event % 4 == 0) {
 check.accept(model);
}
      switch (random.nextInt(16)) {
        case 0 -> model.units = 1 + random.nextInt(5);
        case 1 -> model.down.add("es-" + random.nextInt(5));
        case 2 -> model.down.clear();
        case 3, 4 -> model.removeReleased();
        case 5, 6, 7, 8 -> model.advanceServers();
        default -> model.reconcile();
      }
    }
    model.down.clear();
    model.units = 3;
    assertThat(model.settle()).isInstanceOf(Decision.Nothing.class);
    assertThat(model.report().message()).contains("green with 3 nodes");
    assertThat(model.bootstraps).isOne();
    assertThat(model.votingExclusions).isEmpty();
  }
}
