package io.upm.plugin.kafka.it;

import static io.upm.plugin.kafka.it.SingleBroker.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.clients.KafkaClients;
import io.upm.plugin.kafka.provision.ApplyKafkaUser;
import io.upm.plugin.kafka.provision.ApplyKafkaUser.ClientQuotas;
import io.upm.plugin.kafka.provision.ApplyKafkaUser.DeclaredClient;
import io.upm.plugin.kafka.provision.ApplyKafkaUser.Operation;
import io.upm.plugin.kafka.provision.ApplyKafkaUser.TopicGrant;
import io.upm.spi.capability.Accident;
import io.upm.spi.capability.RecoveredData;
import io.upm.testkit.engine.LocalImages;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Three brokers archive through failures and moves. Then a topic is lost, and then the cluster. */
class KafkaArchiveIT {
  private static final List<String> TOPICS = List.of("plain", "single", "debits", "credits");
  private static final String PASSWORD = "from-before-the-loss";

  @TempDir Path folder;

  private final Map<List<String>, List<StoredRecord>> original = new HashMap<>();
  private ArchiveBench bench;

  static List<String> images() {
    return new LocalImages("kafka").all();
  }

  @ParameterizedTest
  @MethodSource("images")
  void aDeletedTopicAndALostClusterReturn(String image) throws Exception {
    bench = new ArchiveBench(folder);
    String backup;
    Instant target;
    MixedLoad load;
    try (var cluster = new KafkaFixture(image, "kf", KafkaEngine.COMBINED, this::prepareOriginal)) {
      cluster.scale(3);
      KafkaClients clients = clientsOf(cluster);
      try (Admin admin = clients.admin()) {
        createTopicsAndUser(cluster, admin);
        load = new MixedLoad(clients);
        try (load) {
          load.awaitMore(30);
          backup = bench.backUp(cluster.unit(2));
          bench.flush(cluster.unit(0));
          disturb(cluster, admin, load);
          target = Instant.now().truncatedTo(ChronoUnit.MILLIS);
          load.awaitMore(50);
        }
        TOPICS.forEach(topic ->
            StoredRecord.ISOLATION_LEVELS.forEach(level ->
                original.put(List.of(topic, level), StoredRecord.readAll(clients, topic, level))));
        recoverDeletedTopic(cluster, admin);
      }
    }
    try (var copy =
        new KafkaFixture(image, "copy", KafkaEngine.COMBINED, KafkaArchiveIT::useFewPartitions)) {
      for (KafkaUnit unit : copy.units) {
        assertThat(bench.restore(unit, backup, target.toString()))
            .contains("not restored: scratch-1.");
      }
      copy.scale(3);
      assertStateAt(target, load, clientsOf(copy));
      assertSettings(copy);
      writeAndFailOver(copy);
    }
  }

  private static void useFewPartitions(KafkaUnit unit) {
    unit.parameters.put("transaction.state.log.num.partitions", "2");
  }

  private void prepareOriginal(KafkaUnit unit) {
    useFewPartitions(unit);
    unit.parameters.putAll(
        Map.of("backup_excluded_topics", "scratch-*", "log.cleaner.backoff.ms", "1000"));
    bench.archive(unit);
  }

  private static KafkaClients clientsOf(KafkaFixture cluster) {
    return new KafkaClients(cluster.addresses(), "admin", KafkaUnit.ADMIN_PASSWORD);
  }

  private static void createTopicsAndUser(KafkaFixture cluster, Admin admin) throws Exception {
    Map<String, String> smallSegments = Map.of("segment.bytes", "1048576");
    admin
        .createTopics(
            List.of(
                new NewTopic("plain", 3, (short) 3).configs(smallSegments),
                new NewTopic("debits", 3, (short) 3).configs(Map.of("retention.ms", "-1")),
                new NewTopic("credits", 3, (short) 3).configs(Map.of("max.message.bytes", "54321")),
                // The unit of the backup has no replica of two partitions.
                new NewTopic("single", Map.of(0, List.of(0), 1, List.of(2), 2, List.of(0))),
                new NewTopic("compacted", 3, (short) 3)
                    .configs(
                        Map.of(
                            "cleanup.policy",
                            "compact",
                            "segment.ms",
                            "5000",
                            "min.cleanable.dirty.ratio",
                            "0.01")),
                new NewTopic("empty", 2, (short) 2),
                new NewTopic("scratch-1", 1, (short) 3)))
        .all()
        .get();
    cluster
        .unit(0)
        .run(
            new ApplyKafkaUser(),
            new DeclaredClient(
                "reader",
                PASSWORD,
                List.of(new TopicGrant("plain", List.of(Operation.READ))),
                new ClientQuotas(null, "10Mi", null, null),
                null));
  }

  /** Kills a leader, moves a partition, and stops the bucket. */
  private void disturb(KafkaFixture cluster, Admin admin, MixedLoad load) throws Exception {
    cluster.away.add("kf-1");
    cluster.turnOrRetry();
    load.awaitMore(30);
    cluster.away.clear();
    cluster.settle();
    admin
        .alterPartitionReassignments(
            Map.of(
                new TopicPartition("single", 2),
                Optional.of(new NewPartitionReassignment(List.of(1)))))
        .all()
        .get();
    eventually(
        () -> assertThat(admin.listPartitionReassignments().reassignments().get()).isEmpty());

    bench.bucket.isDown = true;
    int requests = bench.bucket.reads.get() + bench.bucket.writesAndListings.get();
    eventually(() ->
        assertThat(bench.bucket.reads.get() + bench.bucket.writesAndListings.get())
            .isGreaterThan(requests + 5));
    load.awaitMore(30);
    bench.bucket.isDown = false;
    bench.backUp(cluster.unit(0));
    bench.flush(cluster.unit(0));
    load.awaitMore(30);
  }

  private void recoverDeletedTopic(KafkaFixture cluster, Admin admin) throws Exception {
    var partition = new TopicPartition("credits", 1);
    admin
        .alterConsumerGroupOffsets("audit", Map.of(partition, new OffsetAndMetadata(7)))
        .all()
        .get();
    admin.deleteTopics(List.of("credits")).all().get();
    Accident deletion = bench.accidents(cluster.unit(0)).getFirst();
    assertThat(deletion.database()).isEqualTo("credits");

    RecoveredData recovered = bench.recover(cluster.units, "credits", deletion.target());

    assertThat(recovered.database()).isEqualTo("credits");
    assertThat(recovered.rows())
        .isEqualTo(original.get(List.of("credits", StoredRecord.COMMITTED)).size());
    for (String level : StoredRecord.ISOLATION_LEVELS) {
      assertThat(StoredRecord.readAll(clientsOf(cluster), "credits", level))
          .isEqualTo(original.get(List.of("credits", level)));
    }
    assertThat(
            admin
                .listConsumerGroupOffsets("audit")
                .partitionsToOffsetAndMetadata()
                .get()
                .get(partition)
                .offset())
        .isEqualTo(7);
    assertThat(admin.describeAcls(AclBindingFilter.ANY).values().get())
        .extracting(acl -> acl.entry().principal())
        .containsOnly("User:reader");
  }

  private void assertStateAt(Instant target, MixedLoad load, KafkaClients clients)
      throws Exception {
    for (String topic : TOPICS) {
      for (String level : StoredRecord.ISOLATION_LEVELS) {
        List<StoredRecord> restored = StoredRecord.readAll(clients, topic, level);
        Map<Integer, Long> last =
            restored.stream()
                .collect(
                    Collectors.toMap(StoredRecord::partition, StoredRecord::offset, Math::max));
        assertThat(restored)
            .as("%s with %s", topic, level)
            .isNotEmpty()
            .isEqualTo(
                original.get(List.of(topic, level)).stream()
                    .filter(one -> one.offset() <= last.get(one.partition()))
                    .toList())
            .allMatch(one -> one.timestamp() <= target.toEpochMilli());
      }
    }
    assertThat(numbers(clients, "plain")).containsAll(load.acknowledgedBefore("plain", target));
    List<Integer> written = load.acknowledgedBefore("compacted", target).stream().sorted().toList();
    assertThat(numbers(clients, "compacted"))
        .as("the last value of each key")
        .containsAll(written.subList(written.size() - 10, written.size()));

    List<Integer> committed = numbers(clients, "debits");
    assertThat(numbers(clients, "credits"))
        .as("the other half of each transaction")
        .isEqualTo(committed);
    assertThat(committed)
        .noneMatch(MixedLoad::isAborted)
        .containsAll(
            load.acknowledgedBefore("debits", target).stream()
                .filter(number -> !MixedLoad.isAborted(number))
                .toList());
    try (Admin admin = clients.admin()) {
      assertThat(
              admin
                  .listConsumerGroupOffsets(MixedLoad.GROUP)
                  .partitionsToOffsetAndMetadata()
                  .get()
                  .get(MixedLoad.POSITION)
                  .metadata())
          .as("the position of the last transaction")
          .isEqualTo(String.valueOf(committed.getLast()));
    }
  }

  private static List<Integer> numbers(KafkaClients clients, String topic) {
    return StoredRecord.readAll(clients, topic, StoredRecord.COMMITTED).stream()
        .map(StoredRecord::number)
        .sorted()
        .toList();
  }

  private static void assertSettings(KafkaFixture copy) throws Exception {
    assertThat(new KafkaClients(copy.addresses(), "reader", PASSWORD).read("plain")).isNotEmpty();
    try (Admin admin = clientsOf(copy).admin()) {
      assertThat(admin.listTopics().names().get())
          .containsExactlyInAnyOrder("plain", "single", "debits", "credits", "compacted", "empty");
      assertThat(
              admin
                  .describeTopics(List.of("plain"))
                  .allTopicNames()
                  .get()
                  .get("plain")
                  .partitions())
          .allMatch(one -> one.isr().size() == 3);
      var credits = new ConfigResource(ConfigResource.Type.TOPIC, "credits");
      assertThat(
              admin
                  .describeConfigs(List.of(credits))
                  .all()
                  .get()
                  .get(credits)
                  .get("max.message.bytes")
                  .value())
          .isEqualTo("54321");
      assertThat(admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get().values())
          .containsExactly(Map.of("consumer_byte_rate", (double) (10 << 20)));
    }
  }

  /** New producers must not be taken for the old ones, on any replica. */
  private static void writeAndFailOver(KafkaFixture copy) throws Exception {
    KafkaClients clients = clientsOf(copy);
    var expected = new ArrayList<>(numbers(clients, "debits"));
    try (var producer = clients.with("transactional.id", MixedLoad.GROUP).producer()) {
      producer.initTransactions();
      producer.beginTransaction();
      for (int partition = 0; partition < 3; partition++) {
        producer
            .send(
                new ProducerRecord<>(
                    "debits", partition, "new", String.valueOf(1_000_000 + partition)))
            .get();
        expected.add(1_000_000 + partition);
      }
      producer.commitTransaction();
    }
    copy.unit(0).end("KILL");
    eventually(() -> assertThat(numbers(clients, "debits")).isEqualTo(expected));
    copy.settle();
    copy.unit(1).end("TERM");
    assertThat(numbers(clients, "debits")).isEqualTo(expected);
  }
}
