package io.upm.plugin.kafka.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.topology.Decision;
import java.util.List;
import org.junit.jupiter.api.Test;

class KafkaRestartGuardTest {
  private static final List<Integer> ALL = List.of(0, 1, 2);

  private final ObservedCluster cluster = new ObservedCluster();

  @Test
  void aFencedBrokerStaysProtectedWhenItsPartitionLosesItsLeader() {
    cluster.partition("single", List.of(1), List.of(1));
    assertThat(cluster.restartBlocker(1))
        .contains("only replica of single-0", "leastReplicas", "unguardedTopics");

    cluster.live.remove(1);
    cluster.partition("single", List.of(1), List.of());
    cluster.reconcileAfter(3600);
    assertThat(cluster.restartBlocker(1)).contains("single-0 has no leader");

    cluster.unguard("single");
    assertThat(cluster.restartBlocker(1)).isEmpty();
  }

  @Test
  void aBrokenReplicaOfAnOfflinePartitionCanBeRestarted() {
    cluster.partition("single", List.of(1), List.of());
    cluster.stop(1);
    assertThat(cluster.restartBlocker(1)).as("it is down").isEmpty();

    cluster.runUnready(1);
    cluster.reconcileAfter(59);
    assertThat(cluster.restartBlocker(1)).as("it may only be slow").contains("has no leader");
    cluster.reconcileAfter(1);
    assertThat(cluster.restartBlocker(1)).as("it never gets ready").isEmpty();
  }

  @Test
  void aRecoveryMustLastBeforeTheNextRestart() {
    cluster.hasActiveController = false;
    cluster.reconcile();

    cluster.hasActiveController = true;
    assertThat(cluster.restartBlocker(1)).as("the first good observation").contains("5 s");
    assertThat(cluster.reconcileAfter(4))
        .isInstanceOfSatisfying(
            Decision.WaitFor.class,
            wait -> assertThat(wait.deadline()).contains(cluster.now.plusSeconds(1)));

    cluster.live.remove(2);
    cluster.reconcile();
    cluster.live.add(2);
    cluster.reconcileAfter(4);
    assertThat(cluster.restartBlocker(1)).as("a relapse starts it over").contains("5 s");

    assertThat(cluster.reconcileAfter(1)).isInstanceOf(Decision.Nothing.class);
    assertThat(cluster.restartBlocker(1)).isEmpty();
  }

  @Test
  void aUnitThatIsDownDoesNotWaitForStability() {
    cluster.hasActiveController = false;
    cluster.stop(2);
    cluster.reconcile();
    cluster.hasActiveController = true;

    assertThat(cluster.restartBlocker(2)).isEmpty();
  }

  @Test
  void aDeadBrokerThatKafkaStillListsCountsNeitherAsReplicaNorAsVoter() {
    cluster.kill(2);
    assertThat(cluster.restartBlocker(1)).contains("no majority");

    cluster.partition("orders", ALL, ALL);
    assertThat(cluster.restartBlocker(1)).contains("orders-0", "min.insync.replicas");
  }

  @Test
  void aReadyVoterThatLagsIsStillNeededForTheMajority() {
    cluster.caughtUp.removeAll(List.of(1, 2));

    assertThat(cluster.restartBlocker(1)).contains("no majority");
  }

  @Test
  void aReadyUnitWaitsWhileTheAgentOfAServingOneIsSilent() {
    cluster.agents.remove("kf-2");

    assertThat(cluster.restartBlocker(1)).contains("the agent of kf-2");
    assertThat(cluster.restartBlocker(2)).isEmpty();
  }

  @Test
  void anUnknownMinimumNeedsEveryReplica() {
    cluster.partition("orders", ALL, ALL);
    assertThat(cluster.restartBlocker(1)).isEmpty();

    cluster.minInSync.clear();
    assertThat(cluster.restartBlocker(1)).contains("orders-0");
  }

  @Test
  void silenceIsNotTakenForAClusterThatIsDown() {
    cluster.hasActiveController = false;
    cluster.agents.clear();
    assertThat(cluster.restartBlocker(1)).as("its server answers").contains("unknown");

    cluster.runUnready(1);
    assertThat(cluster.restartBlocker(1)).as("the others may be ready").contains("unknown");

    cluster.agents.clear();
    cluster.answering.clear();
    assertThat(cluster.restartBlocker(1)).as("no Pod starts, as with a wrong image").isEmpty();
  }
}
