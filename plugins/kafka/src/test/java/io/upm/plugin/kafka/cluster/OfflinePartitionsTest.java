package io.upm.plugin.kafka.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Step;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OfflinePartitionsTest {
  private final ObservedCluster cluster = new ObservedCluster();

  @Test
  void anOnlyReplicaIsGivenUpWithConsentAndThenElected() {
    loseOnlyReplica("first");
    cluster.unguard("single");
    assertThat(advice())
        .startsWith("restore the volumes of kf-1")
        .contains("single-0 has no running replica, and starts empty", "orders-0 lacks a replica");
    assertThat(cluster.status().message()).startsWith("single-0 is offline");
    assertThat(cluster.events).anyMatch(event -> event.startsWith("single-0 is offline"));

    assertThat(cluster.accept()).isInstanceOf(Decision.Call.class);
    assertThat(cluster.events).anyMatch(event -> event.contains("the records of single-0"));

    rejoin();
    assertThat(election(cluster.reconcile())).isEqualTo(Map.of("single 0", "kf-1"));

    cluster.partition("single", List.of(1), List.of(1));
    assertThat(cluster.reconcileAfter(5)).isInstanceOf(Decision.Nothing.class);
    assertThat(cluster.status().message())
        .contains("gave up records of single-0")
        .doesNotContain("all replicas are in sync");

    loseOnlyReplica("second");
    assertThat(advice()).as("a second loss needs its own consent").contains("acceptDataLoss");
  }

  @Test
  void aValueThatNamesAnotherLossIsReported() {
    loseOnlyReplica("first");
    assertThat(advice()).doesNotContain("doesn't cover");

    cluster.setConsent("records-5f3a9c1e");
    assertThat(advice())
        .contains("spec.acceptDataLoss is \"records-5f3a9c1e\", which doesn't cover this loss.");
    assertThat(cluster.accept()).isInstanceOf(Decision.Call.class);
  }

  @Test
  void aRestoredVolumeOrADeletedTopicNeedsNoConsent() {
    loseOnlyReplica("first");
    assertThat(advice()).contains("acceptDataLoss");
    rejoin();
    cluster.partition("single", List.of(1), List.of(1));
    assertThat(cluster.reconcileAfter(5)).isInstanceOf(Decision.Nothing.class);

    loseOnlyReplica("second");
    cluster.partitions.remove("single");
    assertThat(cluster.reconcile()).isInstanceOf(Decision.Call.class);
  }

  @Test
  void aPartitionThatStaysOfflineOnLiveBrokersIsElectedWithConsentForThatOutage() {
    cluster.partition("single", List.of(1), List.of());
    cluster.partition("pair", List.of(2, 0), List.of());
    assertThat(advice()).as("Kafka may still elect one").doesNotContain("acceptDataLoss");

    cluster.reconcileAfter(10);
    assertThat(advice()).contains("pair-0, single-0");
    assertThat(election(cluster.accept()))
        .isEqualTo(Map.of("single 0", "kf-1", "pair 0", "kf-0,kf-2"));

    cluster.partition("single", List.of(1), List.of(1));
    cluster.partition("pair", List.of(2, 0), List.of(2, 0));
    cluster.reconcileAfter(60);
    cluster.partition("single", List.of(1), List.of());
    cluster.partition("pair", List.of(2, 0), List.of());
    assertThat(ProposedRecovery.of(cluster.reconcileAfter(10))).isPresent();
  }

  @Test
  void noElectionIsOfferedWhileABrokerWithAReplicaIsDownOrUnknown() {
    cluster.partition("pair", List.of(0, 1), List.of());
    cluster.stop(1);
    cluster.reconcileAfter(3600);
    assertThat(advice()).startsWith("bring kf-1 online").doesNotContain("acceptDataLoss");
    assertThat(cluster.status().message()).startsWith("pair-0 is offline");

    cluster.start(1);
    cluster.agents.remove("kf-1");
    assertThat(advice()).startsWith("bring kf-1 online");
  }

  private void loseOnlyReplica(String token) {
    cluster.loseVolume(1, token);
    cluster.partition("single", List.of(1), List.of());
    cluster.partition("orders", List.of(0, 1, 2), List.of(0, 2));
  }

  private void rejoin() {
    cluster.start(1);
    cluster.voters.add(1);
    cluster.partition("orders", List.of(0, 1, 2), List.of(0, 1, 2));
  }

  private String advice() {
    Decision decision = cluster.reconcile();
    assertThat(decision).isInstanceOf(Decision.WaitFor.class);
    return ((Decision.WaitFor) decision).unblock();
  }

  private static Map<String, String> election(Decision decision) {
    assertThat(decision).isInstanceOf(Decision.Perform.class);
    Step step = ((Decision.Perform) decision).step();
    assertThat(step.kind()).isEqualTo(KafkaSteps.ELECT);
    return step.arguments();
  }
}
