package io.upm.acceptance.node.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.HostStore;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
  void brokersGetTheCaOfTheirControllersAndBackThemUp(@TempDir Path bucket) throws Exception {
    var cluster = Cluster.inNamespace("acceptance-kafka-controllers");
    try (var store = HostStore.start(cluster.client.getMasterUrl().getHost(), bucket);
        cluster) {
      store.declareIn(cluster);
      cluster.apply(
          SET.formatted("events", "broker")
              + """
                env: [{name: KAFKA_CONTROLLERS, value: quorum}]
                secret: {name: quorum-secret, mountPath: /SECRET_MOUNT}
                backup: {store: s3}
              ---
              """
              + SET.formatted("quorum", "controller"));

      cluster.awaitReady("quorum", 1);
      cluster.awaitReady("events", 1);

      assertThat(cas(cluster, "events-0")).contains(cas(cluster, "quorum-0"));
      assertThat(cas(cluster, "quorum-0")).doesNotContain(cas(cluster, "events-0"));
      cluster.await(
          "the brokers' backups cover the controllers",
          () ->
              cluster
                  .find("UnitSet", "quorum")
                  .map(set -> set.<String>get("status", "coverage", "coveredBy"))
                  .equals(Optional.of("events")));
    }
  }

  private static String cas(Cluster cluster, String unit) {
    return cluster.exec(unit, "kafka", "cat", "/CERT_MOUNT/ca.crt");
  }
}
