package io.upm.acceptance.node.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.kafka.clients.KafkaClients;
import io.upm.testkit.scenario.EngineAdapter;
import io.upm.testkit.scenario.ScenarioSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/**
 * Has extreme records, an aborted transaction, a trimmed partition, topic settings, a group's
 * offsets, a quota and a user.
 */
final class KafkaAwkwardData implements EngineAdapter.AwkwardData {
  private static final String TOPIC = "awkward_.-0";
  private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);
  private static final String GROUP = "größe 👍";
  private static final String USER = "awkward";

  @Override
  public void create(ScenarioSet set) throws Exception {
    KafkaClients clients = KafkaScenariosIT.clients(set);
    try (Admin admin = clients.admin()) {
      admin
          .createTopics(
              List.of(
                  new NewTopic(TOPIC, 1, (short) 3)
                      .configs(Map.of("retention.ms", "-1", "compression.type", "gzip"))))
          .all()
          .get();
      produce(clients);
      admin.deleteRecords(Map.of(PARTITION, RecordsToDelete.beforeOffset(1))).all().get();
      admin
          .alterConsumerGroupOffsets(GROUP, Map.of(PARTITION, new OffsetAndMetadata(2, "a\0b")))
          .all()
          .get();
      admin
          .alterUserScramCredentials(
              List.of(
                  new UserScramCredentialUpsertion(
                      USER,
                      new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 8192),
                      "its password")))
          .all()
          .get();
      admin
          .alterClientQuotas(
              List.of(
                  new ClientQuotaAlteration(
                      new ClientQuotaEntity(Map.of("user", USER)),
                      List.of(new ClientQuotaAlteration.Op("request_percentage", 0.1)))))
          .all()
          .get();
    }
  }

  private static void produce(KafkaClients clients) throws Exception {
    try (var producer = clients.with("transactional.id", USER).producer()) {
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>(TOPIC, "trimmed")).get();
      producer.send(new ProducerRecord<>(TOPIC, "tombstone", null)).get();
      producer.send(new ProducerRecord<>(TOPIC, "", "👍\0".repeat(190_000))).get();
      var oldest = new ProducerRecord<String, String>(TOPIC, 0, 0L, null, "");
      oldest.headers().add("twice", null).add("twice", new byte[] {0, -1});
      producer.send(oldest).get();
      producer.commitTransaction();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>(TOPIC, "aborted")).get();
      producer.abortTransaction();
    }
  }

  @Override
  public List<String> fingerprint(ScenarioSet set) throws Exception {
    KafkaClients clients = KafkaScenariosIT.clients(set);
    var lines = new ArrayList<>(readCommitted(clients));
    assertThat(lines).hasSize(3);
    try (Admin admin = clients.admin()) {
      var topic = new ConfigResource(ConfigResource.Type.TOPIC, TOPIC);
      admin.describeConfigs(List.of(topic)).all().get().get(topic).entries().stream()
          // A restored copy has one broker, and so other defaults.
          .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
          .map(entry -> entry.name() + "=" + entry.value())
          .sorted()
          .forEach(lines::add);
      lines.add(
          admin.listConsumerGroupOffsets(GROUP).partitionsToOffsetAndMetadata().get().toString());
      lines.add(admin.describeUserScramCredentials(List.of(USER)).all().get().toString());
      lines.add(admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get().toString());
    }
    return lines;
  }

  private static List<String> readCommitted(KafkaClients clients) {
    var lines = new ArrayList<String>();
    try (var consumer = clients.with("isolation.level", "read_committed").consumer()) {
      consumer.assign(List.of(PARTITION));
      consumer.seekToBeginning(List.of(PARTITION));
      long end = consumer.endOffsets(List.of(PARTITION)).get(PARTITION);
      await()
          .atMost(Duration.ofMinutes(1))
          .pollInSameThread()
          .until(() -> {
            for (var one : consumer.poll(Duration.ofMillis(200))) {
              lines.add(
                  "%d %d %s %d %d %s"
                      .formatted(
                          one.offset(),
                          one.timestamp(),
                          one.key(),
                          one.serializedValueSize(),
                          Objects.hashCode(one.value()),
                          Arrays.toString(one.headers().toArray())));
            }
            return consumer.position(PARTITION) >= end;
          });
    }
    return lines;
  }
}
