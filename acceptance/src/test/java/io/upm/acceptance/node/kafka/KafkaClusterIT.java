package io.upm.acceptance.node.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.Lengthy;
import io.upm.acceptance.node.support.Tool;
import io.upm.plugin.kafka.clients.KafkaClients;
import io.upm.plugin.kafka.clients.TransactionalClients;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests Kafka on the nodes, while a declared user writes from outside the cluster. */
@Tag("side-by-side")
@Tag("kafka")
class KafkaClusterIT {
  private static final String SET = KafkaSet.SET;

  @Test
  void theExampleServesDeclaredUsersByNodePortsAndKeepsTransactionsThroughARestartAndACrash()
      throws Exception {
    try (Cluster cluster = Cluster.inNamespace("acceptance-kafka");
        var set = new KafkaSet(cluster, KafkaSet.example(KafkaSet.PATIENT));
        var transactions =
            new TransactionalClients(new KafkaClients(set.addresses(), "admin", "change-me-1"))) {
      transactions.awaitExactlyOnce();

      set.restart();
      transactions.awaitExactlyOnce();

      set.kill("ActiveController");
      transactions.awaitExactlyOnce();
      set.assertNothingLost();
    }
  }

  @Test
  @Lengthy
  void aRestartWaitsForATopicWithOneCopyAndABadSpecIsReverted() throws Exception {
    try (Cluster cluster = Cluster.inNamespace("acceptance-kafka-roll");
        var set = new KafkaSet(cluster, KafkaSet.example(KafkaSet.PATIENT));
        Admin admin = new KafkaClients(set.addresses(), "admin", "change-me-1").admin()) {

      admin
          .createTopics(
              List.of(new NewTopic("single", Map.of(0, List.of(0), 1, List.of(1), 2, List.of(2)))))
          .all()
          .get();
      cluster.await(
          "all needed",
          () -> set.nodes().values().stream().noneMatch(node -> "".equals(node.get("needed"))));
      Set<String> pods = set.pods();

      cluster.annotate("UnitSet", SET, "upm.io/restartedAt", "now");
      cluster.await(
          "the topic named",
          () ->
              Cluster.conditions(cluster.find("UnitSet", SET).orElseThrow()).contains("single-2"));
      assertThat(set.pods()).isEqualTo(pods);
      set.roll(() ->
          cluster.edit(
              KafkaSet.KIND, SET, spec -> spec.put("rebalance", Map.of("leastReplicas", 3))));

      Object good = Cluster.at(cluster.find("UnitSet", SET).orElseThrow(), "spec", "env");
      cluster.edit(
          "UnitSet",
          SET,
          spec -> spec.put("env", List.of(Map.of("name", "KAFKA_HOME", "value", "/nowhere"))));
      cluster.await(
          "a crash",
          () ->
              "crashed"
                  .equals(
                      Cluster.at(
                          cluster.find("Unit", SET + "-2").orElseThrow(),
                          "status",
                          "processState")));
      cluster.edit("UnitSet", SET, spec -> spec.put("env", good));
      set.awaitWell(3);

      set.assertNothingLost();
    }
  }

  @Test
  @Lengthy
  void brokersWithControllersOfTheirOwnAreUpgradedAndTheMetadataLast() throws Exception {
    String example = KafkaSet.example(KafkaSet.PATIENT).replace("4.4.0", "3.9.2");
    try (Cluster cluster = Cluster.inNamespace("acceptance-kafka-apart");
        var set = new KafkaSet(cluster, KafkaSet.apart(example));
        Admin admin = new KafkaClients(set.addresses(), "admin", "change-me-1").admin()) {

      short before = metadataVersion(admin);

      for (String name : List.of(KafkaSet.QUORUM, SET)) {
        cluster.annotate("UnitSet", name, "upm.io/allow-irreversible-upgrade", "4.4.0");
      }
      cluster.edit("UnitSet", KafkaSet.QUORUM, spec -> spec.put("version", "4.4.0"));
      cluster.awaitReady(KafkaSet.QUORUM, 3);
      set.roll(() -> cluster.edit("UnitSet", SET, spec -> spec.put("version", "4.4.0")));
      cluster.await(
          "the hold",
          () -> new Tool(cluster.namespace).status(SET).out().contains("upgradeHoldSeconds"));
      assertThat(metadataVersion(admin)).isEqualTo(before);
      cluster.edit(KafkaSet.KIND, SET, spec -> spec.put("upgradeHoldSeconds", 0));
      cluster.await("a later metadata.version", () -> metadataVersion(admin) > before);

      set.assertNothingLost();
    }
  }

  private static short metadataVersion(Admin admin) {
    return admin
        .describeFeatures()
        .featureMetadata()
        .toCompletionStage()
        .toCompletableFuture()
        .join()
        .finalizedFeatures()
        .get("metadata.version")
        .maxVersionLevel();
  }
}
