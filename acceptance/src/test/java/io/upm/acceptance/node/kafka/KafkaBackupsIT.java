package io.upm.acceptance.node.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.HostStore;
import io.upm.acceptance.node.support.Tool;
import io.upm.plugin.kafka.clients.KafkaClients;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's commands bring back a declared topic, and then the whole cluster. */
@Tag("side-by-side")
@Tag("kafka")
class KafkaBackupsIT {
  private static final TopicPartition PARTITION = new TopicPartition("orders", 0);

  @Test
  void aDeletedTopicAndADeletedSetReturn(@TempDir Path bucket) throws Exception {
    var cluster = Cluster.inNamespace("acceptance-kafka-backups");
    try (var store = HostStore.start(cluster.client.getMasterUrl().getHost(), bucket);
        cluster) {
      store.declareIn(cluster);
      var tool = new Tool(cluster.namespace);
      try (var kafka =
          new KafkaSet(cluster, KafkaSet.example(KafkaSet.PATIENT + "  backup: {store: s3}\n"))) {
        cluster.await(
            "a recovery window",
            () -> tool.runInProcess("status", KafkaSet.SET).out().contains("to now"));
        kafka.assertNothingLost();
      }
      var clients = new KafkaClients(KafkaSet.addresses(cluster), "admin", "change-me-1");
      List<String> records = clients.read("orders");

      try (Admin admin = clients.admin()) {
        admin
            .alterConsumerGroupOffsets("billing", Map.of(PARTITION, new OffsetAndMetadata(3)))
            .all()
            .get();
        admin.deleteTopics(List.of("orders")).all().get();
        assertThat(tool.runInProcess("recover", KafkaSet.SET).expect(0).out())
            .containsPattern("DELETE TOPIC +orders");
        assertThat(
                tool.runInProcess("recover", KafkaSet.SET, "--topic", "orders", "--yes")
                    .expect(0)
                    .out())
            .contains("orders is back, with", "resume-retention");
        assertThat(
                admin
                    .listConsumerGroupOffsets("billing")
                    .partitionsToOffsetAndMetadata()
                    .get()
                    .get(PARTITION)
                    .offset())
            .isEqualTo(3);
      }
      assertThat(clients.read("orders")).containsExactlyInAnyOrderElementsOf(records);

      tool.runInProcess("delete", KafkaSet.SET, "--delete-volumes", "--yes").expect(0);
      assertThat(tool.runInProcess("restore", KafkaSet.SET).expect(0).out()).contains("is ready");
      cluster.awaitReady(KafkaSet.SET, 3);
      String script =
          "kafka-get-offsets --topic orders\nkafka-consumer-groups --describe --group billing";
      String output = tool.connect(script, KafkaSet.SET).expect(0).out();
      assertThat(output).containsPattern("billing +orders +0 +3 ");
      assertThat(
              output
                  .lines()
                  .filter(line -> line.startsWith("orders:"))
                  .mapToInt(line -> Integer.parseInt(line.replaceAll(".*:", "").strip()))
                  .sum())
          .isEqualTo(records.size());
    }
  }
}
