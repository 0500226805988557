package io.upm.acceptance.node;

import io.upm.plugin.kafka.clients.KafkaClients;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;

/** The topic is created on one broker, and gets three replicas because the set grows. */
@Tag("kafka")
class KafkaGrowthIT extends GrowthScenario {
  KafkaGrowthIT() {
    super("kafka", "combined");
  }

  @Override
  Ledger client(Cluster cluster, String host) {
    return new KafkaLedger(clients(cluster, host), /* replicas= */ Optional.empty());
  }

  @Override
  void awaitGrown(Cluster cluster, String host) {
    try (Admin admin = clients(cluster, host).admin()) {
      cluster.await("three replicas, also as the first broker's default", () -> isGrown(admin));
    }
    cluster.awaitReady(SET, 3);
  }

  private static boolean isGrown(Admin admin) {
    var first = new ConfigResource(ConfigResource.Type.BROKER, "0");
    try {
      String defaultReplicas =
          admin
              .describeConfigs(List.of(first))
              .all()
              .get()
              .get(first)
              .get("default.replication.factor")
              .value();
      int inSync =
          admin
              .describeTopics(List.of(KafkaLedger.TOPIC))
              .allTopicNames()
              .get()
              .get(KafkaLedger.TOPIC)
              .partitions()
              .getFirst()
              .isr()
              .size();
      return defaultReplicas.equals("3") && inSync == 3;
    } catch (ExecutionException restarting) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  private static KafkaClients clients(Cluster cluster, String host) {
    return new KafkaClients(
        host + ":9092", connection(cluster, "username"), connection(cluster, "password"));
  }
}
