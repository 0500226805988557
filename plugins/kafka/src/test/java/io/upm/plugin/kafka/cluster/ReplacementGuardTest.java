package io.upm.plugin.kafka.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kafka.KafkaPlugin;
import io.upm.plugin.kafka.client.PartitionState;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReplacementGuardTest {
  private static final List<Integer> ALL = List.of(0, 1, 2);

  private final ObservedCluster cluster = new ObservedCluster();

  @BeforeEach
  void createTopic() {
    cluster.partition("orders", ALL, ALL);
  }

  @Test
  void brokersWithReplicatedPartitionsCanBeReplaced() {
    assertThat(ALL).map(cluster::replacementObstacle).containsOnly("");
    assertThat(List.of("standalone", "combined", "controller", "broker"))
        .filteredOn(new KafkaPlugin()::refillsEmptyUnits)
        .containsExactly("combined", "broker");
  }

  @Test
  void anOnlyReplicaIsKeptEvenIfItsTopicIsUnguarded() {
    cluster.partition("single", List.of(1), List.of(1));
    cluster.unguard("single");

    assertThat(cluster.replacementObstacle(1))
        .contains("single-0", "kubectl patch kafkacluster kf -n shop", "leastReplicas");
    assertThat(cluster.replacementObstacle(2)).isEmpty();
  }

  @Test
  void thePreviousBrokerMustBeRefilledAndVoteAgain() {
    cluster.partition("other", List.of(0, 2), List.of(0));
    cluster.voters.remove(2);
    assertThat(cluster.replacementObstacle(1)).startsWith("kf-2 must be online and in sync");
    cluster.reconcile();

    cluster.partition("other", List.of(0, 2), List.of(0, 2));
    assertThat(cluster.replacementObstacle(1)).contains("of the voters must finish");

    cluster.voters.add(2);
    assertThat(cluster.replacementObstacle(1)).contains("has just recovered");
    cluster.reconcileAfter(5);
    assertThat(cluster.replacementObstacle(1)).isEmpty();
  }

  @Test
  void writesAndTheQuorumMustSurvive() {
    cluster.minInSync.put("orders", 3);
    assertThat(cluster.replacementObstacle(1)).contains("min.insync.replicas");

    cluster.caughtUp.remove(2);
    assertThat(cluster.replacementObstacle(1)).contains("no majority");
  }

  @Test
  void nothingIsDeletedDuringAReassignmentOrWithoutAFullObservation() {
    cluster.partitions.put(
        "orders", new PartitionState("orders", 0, 0, ALL, List.of(0, 1), List.of(2), List.of(0)));
    assertThat(cluster.replacementObstacle(1)).contains("must finish first");

    cluster.agents.remove("kf-2");
    assertThat(cluster.replacementObstacle(1)).startsWith("kf-2 must be online");

    cluster.hasActiveController = false;
    assertThat(cluster.replacementObstacle(1)).contains("unknown");
  }
}
