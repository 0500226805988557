package io.upm.acceptance.node;

import io.upm.plugin.kafka.clients.KafkaClients;
import org.junit.jupiter.api.Tag;

@Tag("kafka")
class KafkaGrowthIT extends GrowthScenario {
  KafkaGrowthIT() {
    super("kafka", "combined");
  }

  @Override
  Ledger client(Cluster cluster, String host) {
    return new KafkaLedger(
        new KafkaClients(
            host + ":9092", connection(cluster, "username"), connection(cluster, "password")));
  }

  @Override
  boolean writesToOneUnit() {
    return false;
  }
}
