package io.upm.acceptance.node.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Cluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Brokers verify their dedicated controllers, although each set has its own CA. */
@Tag("side-by-side")
@Tag("kafka")
class KafkaControllersIT {
  private static final String SET =
      """
      apiVersion: upm.syntropycloud.io/v1alpha2
      kind: UnitSet
      metadata: {name: %s}
      spec:
        type: kafka
        units: 1
        storageSize: 1Gi
        resources: {requests: {cpu: 50m, memory: 256Mi}, limits: {memory: 1Gi}}
        topology: {mode: %s}
        parameters: {require_tls: true}
      """;

  @Test
  void brokersGetTheCaOfTheirControllers() {
    try (Cluster cluster = Cluster.inNamespace("acceptance-kafka-controllers")) {
      cluster.apply(
          SET.formatted("events", "broker")
              + """
                env: [{name: KAFKA_CONTROLLERS, value: quorum}]
                secret: {name: quorum-secret, mountPath: /SECRET_MOUNT}
              ---
              """
              + SET.formatted("quorum", "controller"));

      cluster.awaitReady("quorum", 1);
      cluster.awaitReady("events", 1);

      assertThat(cas(cluster, "events-0")).contains(cas(cluster, "quorum-0"));
      assertThat(cas(cluster, "quorum-0")).doesNotContain(cas(cluster, "events-0"));
    }
  }

  private static String cas(Cluster cluster, String unit) {
    return cluster.exec(unit, "kafka", "cat", "/CERT_MOUNT/ca.crt");
  }
}
