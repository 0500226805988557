package io.upm.acceptance.node.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ServicePort;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.GrowthScenario;
import io.upm.acceptance.node.support.Ledger;
import io.upm.plugin.kafka.clients.KafkaClients;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;

/**
 * The topic is created on one broker, and gets three replicas because the set grows. The client
 * uses node ports, because it can't resolve the names of Pods. All connections use TLS.
 */
@Tag("side-by-side")
@Tag("kafka")
class KafkaGrowthIT extends GrowthScenario {
  KafkaGrowthIT() {
    super("kafka", "combined");
  }

  @Override
  public String furtherFields() {
    return ", unitService: {type: NodePort}, parameters: {require_tls: true}";
  }

  @Override
  public Ledger client(Cluster cluster, String host) {
    assertThat(cluster.service(SET + "-0-svc").getSpec().getPorts())
        .extracting(ServicePort::getPort)
        .containsExactlyInAnyOrder(9093, 9095);
    return new KafkaLedger(clients(cluster, host), /* replicas= */ Optional.empty());
  }

  @Override
  public void awaitGrown(Cluster cluster, String host) {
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

  /** The certificate is verified, but it doesn't name the addresses that this client uses. */
  private static KafkaClients clients(Cluster cluster, String host) {
    return new KafkaClients(
            host + ":9095", connection(cluster, "username"), connection(cluster, "password"))
        .with("security.protocol", "SASL_SSL")
        .with("ssl.truststore.type", "PEM")
        .with("ssl.truststore.certificates", connection(cluster, "ca.crt"))
        .with("ssl.endpoint.identification.algorithm", "");
  }
}
