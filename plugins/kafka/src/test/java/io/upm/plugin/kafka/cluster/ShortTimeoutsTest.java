package io.upm.plugin.kafka.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kafka.engine.KafkaLifecycle;
import org.junit.jupiter.api.Test;

class ShortTimeoutsTest {
  private static final String PARAMETER = "broker.session.timeout.ms";

  private final ObservedCluster cluster = new ObservedCluster();

  @Test
  void statusNamesTheTimeoutsForAnHourAfterARunningBrokerWasFenced() {
    cluster.addFact(1, KafkaLifecycle.SHORT_SESSION_TIMEOUT, "2000");
    cluster.live.remove(1);
    cluster.reconcile();
    assertThat(cluster.status().nodes().get(1).problem())
        .contains(PARAMETER + " is only 2000", "upm adopt-defaults kf StandardTimeouts -n shop");
    assertThat(cluster.events).anyMatch(event -> event.contains(PARAMETER));

    cluster.live.add(1);
    cluster.reconcileAfter(3599);
    assertThat(cluster.status().ready()).isTrue();
    assertThat(cluster.status().message()).contains(PARAMETER);

    cluster.reconcileAfter(1);
    assertThat(cluster.status().message()).doesNotContain(PARAMETER);
  }

  @Test
  void theTimeoutsAreNotBlamedIfTheyAreStandardOrTheBrokerIsDead() {
    cluster.live.remove(1);
    cluster.addFact(2, KafkaLifecycle.SHORT_SESSION_TIMEOUT, "2000");
    cluster.live.remove(2);
    cluster.answering.remove(2);
    cluster.reconcile();

    assertThat(cluster.status().toString() + cluster.events).doesNotContain(PARAMETER);
  }
}
