package io.upm.plugin.kafka.it;

import static io.upm.plugin.kafka.it.SingleBroker.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.kafka.backup.CheckPartitions;
import io.upm.plugin.kafka.provision.ApplyTopic;
import io.upm.plugin.kafka.restore.ResumeRetention;
import io.upm.plugin.kafka.restore.TopicRecovery;
import io.upm.records.catalog.ArchiveReportCodec;
import io.upm.spi.capability.Accident;
import io.upm.spi.capability.RecoveredData;
import io.upm.spi.instance.Health;
import io.upm.testkit.engine.LocalImages;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a broker with two volumes does at the edges of its backups: old records, gaps and names. */
class KafkaBackupIT {
  private static final Map<String, String> QUICK_CLEANUP =
      Map.of(
          "log_retention_check_interval_ms",
          "1000",
          "log.initial.task.delay.ms",
          "0",
          "log.cleaner.backoff.ms",
          "500");

  @TempDir static Path folder;

  private static String image;
  private static ArchiveBench bench;
  private static SingleBroker broker;

  @BeforeAll
  static void start() throws Exception {
    image = new LocalImages("kafka").all().getLast();
    bench = new ArchiveBench(folder);
    broker = new SingleBroker(image, "kf", QUICK_CLEANUP, bench::archive);
    bench.backUp(broker.unit);
  }

  @AfterAll
  static void stop() {
    if (broker != null) {
      broker.close();
    }
  }

  private static void create(String topic, int partitions, Map<String, String> configs)
      throws Exception {
    broker
        .admin
        .createTopics(List.of(new NewTopic(topic, partitions, (short) 1).configs(configs)))
        .all()
        .get();
  }

  private static List<StoredRecord> read(String topic) {
    return StoredRecord.readAll(broker.superuser(), topic, StoredRecord.COMMITTED);
  }

  private static String delete(String topic) throws Exception {
    broker.admin.deleteTopics(List.of(topic)).all().get();
    return bench.accidents(broker.unit).getFirst().target();
  }

  private static RecoveredData recover(String topic, String until) {
    return bench.recover(List.of(broker.unit), topic, until);
  }

  private static long startOf(TopicPartition partition) throws Exception {
    return broker
        .admin
        .listOffsets(Map.of(partition, OffsetSpec.earliest()))
        .partitionResult(partition)
        .get()
        .offset();
  }

  @Test
  void anEmptyNamesakeIsReplacedAndEachHistoryStaysApart() throws Exception {
    create("orders", 4, Map.of());
    for (int partition = 0; partition < 4; partition++) {
      broker.write("orders", partition, 10 + partition);
    }
    broker
        .admin
        .deleteRecords(Map.of(new TopicPartition("orders", 1), RecordsToDelete.beforeOffset(4)))
        .all()
        .get();
    bench.flush(broker.unit);
    List<StoredRecord> first = read("orders");
    String firstDeletion = delete("orders");
    create("orders", 1, Map.of());
    broker.write("orders", 0, 3);
    List<StoredRecord> second = read("orders");
    String secondDeletion = delete("orders");
    create("orders", 1, Map.of());

    assertThat(recover("orders", firstDeletion).database()).isEqualTo("orders");
    assertThat(recover("orders", secondDeletion).database()).isEqualTo("orders_recovered");

    assertThat(read("orders")).isEqualTo(first);
    assertThat(read("orders_recovered")).isEqualTo(second);
  }

  @Test
  void aGroupWithMembersIsNamedWithItsCommand() throws Exception {
    create("visits", 1, Map.of());
    broker.write("visits", 0, 5);
    broker
        .admin
        .alterConsumerGroupOffsets(
            "web", Map.of(new TopicPartition("visits", 0), new OffsetAndMetadata(3)))
        .all()
        .get();
    String deletion = delete("visits");
    create("clicks", 1, Map.of());
    try (var member = broker.superuser().with("group.id", "web").consumer()) {
      member.subscribe(List.of("clicks"));
      eventually(() -> {
        member.poll(Duration.ofMillis(200));
        assertThat(member.assignment()).isNotEmpty();
      });

      assertThat(recover("visits", deletion).notes())
          .anySatisfy(note -> assertThat(note).contains("Group web has members", "visits,0,3"));
    }
  }

  @Test
  void oldRecordsExpireOnlyOnceTheRetentionIsResumed() throws Exception {
    create("sensors", 1, Map.of("retention.ms", "8000"));
    broker.write("sensors", 0, 5);
    RecoveredData recovered = recover("sensors", delete("sensors"));
    assertThat(recovered.notes()).anyMatch(note -> note.contains("resume-retention"));
    broker.unit.run(
        new ApplyTopic(), new ApplyTopic.DeclaredTopic("sensors", Map.of("retention.ms", "1000")));

    // A younger record in another topic shows that Kafka has checked the retention.
    create("canary", 1, Map.of("retention.ms", "8000"));
    broker.write("canary", 0, 1);
    eventually(() -> assertThat(startOf(new TopicPartition("canary", 0))).isOne());
    assertThat(read("sensors")).hasSize(5);

    broker.unit.run(new ResumeRetention(), new ResumeRetention.Parameters("sensors"));
    eventually(() -> assertThat(startOf(new TopicPartition("sensors", 0))).isEqualTo(5));
    var topic = new ConfigResource(ConfigResource.Type.TOPIC, "sensors");
    assertThat(
            broker
                .admin
                .describeConfigs(List.of(topic))
                .all()
                .get()
                .get(topic)
                .get("retention.ms")
                .value())
        .isEqualTo("1000");
  }

  @Test
  void recordsThatExpireWhileTheBucketIsDownAreAGap() throws Exception {
    create("brief", 1, Map.of("retention.ms", "3000", "file.delete.delay.ms", "0"));
    bench.flush(broker.unit);
    bench.bucket.isDown = true;
    Instant inGap;
    try {
      broker.write("brief", 0, 5);
      inGap = Instant.now();
      eventually(() -> assertThat(startOf(new TopicPartition("brief", 0))).isEqualTo(5));
    } finally {
      bench.bucket.isDown = false;
    }
    bench.flush(broker.unit);

    String window = broker.unit.tend().facts().get(Health.RESTORABLE_UNTIL);
    assertThat(ArchiveReportCodec.parseGaps(window)).anyMatch(gap -> gap.covers(inGap));
    assertThatThrownBy(() -> recover("brief", inGap.toString()))
        .hasMessageContaining("has a gap in brief-0");
    assertThat(recover("brief", Instant.now().toString()).rows()).isZero();
  }

  @Test
  void aSegmentThatIsCompactedBeforeItsUploadIsNoGap() throws Exception {
    create(
        "prices",
        1,
        Map.of("cleanup.policy", "compact", "segment.ms", "100", "min.cleanable.dirty.ratio", "0"));
    bench.flush(broker.unit);
    bench.bucket.isDown = true;
    Instant time;
    try {
      broker.write("prices", 0, 5);
      time = Instant.now();
      try (var producer = broker.superuser().producer()) {
        producer
            .send(
                new ProducerRecord<>("prices", 0, time.plusSeconds(1).toEpochMilli(), "other", "9"))
            .get();
      }
      eventually(() -> assertThat(read("prices")).hasSize(2));
    } finally {
      bench.bucket.isDown = false;
    }

    // Kafka may compact the copy at once, too.
    RecoveredData copy = recover("prices", time.toString());
    assertThat(copy.rows()).isEqualTo(5);
    assertThat(read(copy.database())).extracting(StoredRecord::number).endsWith(4);
  }

  @Test
  void aBackupSharesTheRecordsOfAnEarlierOneAndOutlivesIt() throws Exception {
    create("images", 1, Map.of());
    try (var producer = broker.superuser().producer()) {
      for (int number = 0; number < 12; number++) {
        producer.send(new ProducerRecord<>("images", number + " " + "x".repeat(500_000))).get();
      }
    }
    String first = bench.backUp(broker.unit);
    broker.write("images", 0, 2);
    String second = bench.backUp(broker.unit);
    List<StoredRecord> expected = read("images");

    bench.discard(broker.unit, first);

    String firstName = Path.of(first).getFileName().toString();
    assertThat(bench.bucket.list(""))
        .as("the object that both have")
        .filteredOn(key -> key.contains(firstName))
        .hasSize(1);
    try (var copy =
        new SingleBroker(image, "copy", Map.of(), unit -> bench.restore(unit, second, ""))) {
      assertThat(StoredRecord.readAll(copy.superuser(), "images", StoredRecord.COMMITTED))
          .isEqualTo(expected);
      assertThat(copy.unit.run(new CheckPartitions(), new CheckPartitions.Parameters()).message())
          .contains("are intact");
    }
    bench.backUp(broker.unit);
  }

  @Test
  void aRestorePointIsListedAndRecovered() throws Exception {
    create("stock", 1, Map.of());
    broker.write("stock", 0, 2);
    new TopicRecovery(broker.unit.agent())
        .createRestorePoint("before-v2", bench.context(broker.unit));
    broker.write("stock", 0, 3);

    Accident point = bench.accidents(broker.unit).getFirst();

    assertThat(point.detail()).isEqualTo("before-v2");
    assertThat(read(recover("stock", point.target()).database())).hasSize(2);
    assertThatThrownBy(() -> recover("stok", point.target()))
        .hasMessageContaining("Did you mean stock?");
  }
}
