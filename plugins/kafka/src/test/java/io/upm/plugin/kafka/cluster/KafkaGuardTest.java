package io.upm.plugin.kafka.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kafka.client.DynamicConfigs;
import io.upm.plugin.kafka.client.PartitionState;
import io.upm.plugin.kafka.client.QuorumState;
import io.upm.plugin.kafka.engine.KafkaLifecycle;
import io.upm.plugin.kafka.engine.KafkaVolumeState;
import io.upm.spi.instance.Health;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.Outside;
import io.upm.spi.topology.SetView;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests which nodes may be stopped and which stay voters, in states that are transient on real
 * servers.
 */
class KafkaGuardTest {
  private static final Memory KNOWN =
      new Memory(
          0, Optional.of("kf-0"), Optional.empty(), Map.of("cluster", "ours", "balanced", "0,1,2"));

  private final KafkaCluster manager = new KafkaCluster();
  private final KafkaClusterSpec three = manager.specFor(set(3), Optional.empty()).orElseThrow();

  @Test
  void ofTwoThatRunAndAreNotReadyOnlyOneCanBeSpared() {
    KafkaObservation look = observation(Set.of(1, 2), Set.of(0, 1, 2), true);

    assertThat(manager.report(three, look, KNOWN).nodes())
        .extracting(node -> node.details().get(NodeReport.NEEDED))
        .containsExactly(
            "",
            "",
            "it can't be unavailable at the same time as kf-1; check that unit if it doesn't become ready");
  }

  @Test
  void noNodeCanBeSparedAfterAFailedObservationUnlessNoneIsReady() {
    assertThat(
            manager.report(three, observation(Set.of(1, 2), Set.of(0, 1, 2), false), KNOWN).nodes())
        .extracting(node -> node.details().get(NodeReport.NEEDED))
        .doesNotContain("");
    assertThat(manager.report(three, observation(Set.of(0, 1, 2), Set.of(), false), KNOWN).nodes())
        .extracting(node -> node.details().get(NodeReport.NEEDED))
        .containsOnly("");
  }

  @Test
  void oneThatLeavesGetsNoVoteBackWhenThePartitionsAreUnknown() {
    KafkaClusterSpec one = manager.specFor(set(1), Optional.of(three)).orElseThrow();

    assertThat(
            ObservedCluster.decideAfterRemembering(
                one, observation(Set.of(), Set.of(0), false), KNOWN))
        .isInstanceOf(Decision.WaitFor.class);
  }

  @Test
  void aRestartThatWaitsSaysThatClientsOutsideAreCutOff() {
    SetView moved =
        set(3)
            .withOutside(
                Map.of("kf-0", new Outside("node", Map.of("outside", 30001), Optional.empty())));

    Decision decision =
        ObservedCluster.decideAfterRemembering(
            manager.specFor(moved, Optional.empty()).orElseThrow(),
            observation(Set.of(1), Set.of(0, 1, 2), true),
            KNOWN);

    assertThat(((Decision.WaitFor) decision).predicate()).contains("kf-0", "clients outside");
  }

  @Test
  void minInSyncReplicasChangesOnlyWhileTheTopicHasItsLeaders() {
    assertThat(decideWhileLowering(0)).isInstanceOf(Decision.Perform.class);
    assertThat(decideWhileLowering(-1))
        .isInstanceOfSatisfying(
            Decision.WaitFor.class,
            wait -> assertThat(wait.predicate()).contains("orders-0 has a leader"));
  }

  /** UPM has lowered min.insync.replicas of a topic with one replica, and has yet to restore it. */
  private Decision decideWhileLowering(int leader) {
    List<Integer> inSync = leader < 0 ? List.of() : List.of(leader);
    var brokers =
        new BrokersState(
            "kf-0",
            Set.of(0, 1, 2),
            Set.of(),
            List.of(
                new PartitionState("orders", 0, leader, List.of(0), inSync, List.of(), List.of())),
            Map.of(
                "orders",
                Map.of(
                    BrokersState.MIN_ISR, new DynamicConfigs.Value("1", /* inherited= */ false))),
            Optional.empty());
    KafkaSituation situation =
        new KafkaSituation(
            three,
            observation(Set.of(), Set.of(0, 1, 2), true),
            KNOWN.with(PartitionReassignment.MOVING + "orders", "1,"));
    return new PartitionReassignment(situation, brokers).next().orElseThrow();
  }

  private static KafkaObservation observation(
      Set<Integer> unready, Set<Integer> voters, boolean seen) {
    List<Integer> all = List.of(0, 1, 2);
    var quorum =
        new QuorumState(
            0,
            1,
            all.stream()
                .map(id ->
                    new QuorumState.QuorumReplica(id, "directory" + id, voters.contains(id), true))
                .toList());
    Map<String, Health> agents =
        all.stream()
            .collect(
                Collectors.toMap(
                    id -> "kf-" + id,
                    id ->
                        new Health(
                            true,
                            !unready.contains(id),
                            "",
                            "",
                            Map.of(
                                KafkaLifecycle.CONTROLLER,
                                "0",
                                KafkaVolumeState.FACT,
                                new KafkaVolumeState(
                                        "token",
                                        "ours",
                                        "combined",
                                        ",,0,0",
                                        "directory" + id,
                                        false)
                                    .text()),
                            Map.of())));
    var brokers =
        new BrokersState("kf-0", Set.copyOf(all), Set.of(), List.of(), Map.of(), Optional.empty());
    return new KafkaObservation(
        agents,
        Map.of(),
        Optional.of(quorum),
        Optional.of(brokers).filter(_ -> seen),
        Instant.EPOCH);
  }

  private static SetView set(int units) {
    return SetView.of(
            "kf",
            "combined",
            IntStream.range(0, units)
                .mapToObj(at -> new Endpoint("kf-" + at, "host" + at, 9092))
                .toList())
        .build()
        .withZones(Map.of("kf-0", "", "kf-1", "", "kf-2", ""));
  }
}
