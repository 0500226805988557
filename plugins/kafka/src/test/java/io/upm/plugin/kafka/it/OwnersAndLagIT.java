package io.upm.plugin.kafka.it;

import static io.upm.plugin.kafka.it.SingleBroker.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.kafka.KafkaPlugin;
import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.clients.KafkaClients;
import io.upm.plugin.kafka.provision.DropKafkaUser;
import io.upm.plugin.kafka.provision.DropTopic;
import io.upm.spi.activity.ActivityTable;
import io.upm.spi.activity.EngineActivity;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.Health;
import io.upm.testkit.engine.LocalImages;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests what owners of topics may do, and what UPM reports about consumer groups. */
@ParameterizedClass
@MethodSource("images")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OwnersAndLagIT {
  private static final String LAG = "kafka_consumer_group_lag_records";
  private static final String UNKNOWN = "kafka_consumer_group_unknown_lag_partitions";

  @Parameter String image;

  private SingleBroker broker;

  static List<String> images() {
    return new LocalImages("kafka").newestUnlessLong();
  }

  @BeforeParameterizedClassInvocation(injectArguments = false)
  void start() throws Exception {
    broker = new SingleBroker(image);
  }

  @AfterParameterizedClassInvocation(injectArguments = false)
  void stop() {
    broker.close();
  }

  @Test
  void anOwnerDeletesItsOwnGroup() throws Exception {
    KafkaClients owner = declareWithOwner("letters", "post");
    commit(owner, "postman", "letters", 0);

    try (Admin admin = owner.admin()) {
      admin.deleteConsumerGroups(List.of("postman")).all().get();
      assertThat(admin.listGroups().all().get()).isEmpty();
    }
  }

  @Test
  void anOwnerReachesNothingOfAnOwnerWithALongerName() throws Exception {
    KafkaClients shopping = declareWithOwner("carts", "shopping");
    KafkaClients shop = declareWithOwner("orders", "shop");
    KafkaClients later = declareWithOwner("returns", "shop-eu");
    commit(shopping, "shopping-web", "carts", 0);
    commit(later, "shop-eu", "returns", 0);
    commit(shop, "shopWeb", "orders", 0);

    try (Admin admin = shop.admin()) {
      assertThat(admin.listGroups().all().get())
          .map(GroupListing::groupId)
          .containsExactly("shopWeb");
      assertThatThrownBy(() -> admin.deleteConsumerGroups(List.of("shopping-web")).all().get())
          .hasCauseInstanceOf(GroupAuthorizationException.class);
    }
    try (var producer = shop.with("transactional.id", "shopping-1").producer()) {
      assertThatThrownBy(producer::initTransactions)
          .isInstanceOf(TransactionalIdAuthorizationException.class);
    }

    broker.unit.run(new DropKafkaUser(), new DropKafkaUser.Parameters("shop-eu"));
    eventually(() -> commit(shop, "shop-eu", "orders", 0));
    broker.declareUser("shop", Map.of("orders", List.of("READ"), "group:shop*", List.of("READ")));
    eventually(() -> commit(shop, "shopping-web", "orders", 0));
  }

  @Test
  void aDeletedTopicIsNotRecreatedByItsOwnersProducer() throws Exception {
    KafkaClients owner = declareWithOwner("wishes", "fairy").with("max.block.ms", 5000);

    broker.unit.run(new DropTopic(), new DropTopic.Parameters("wishes"));
    // The owner outlives its topic, and may be applied again meanwhile.
    declareOwner("wishes", "fairy");

    try (var producer = owner.producer()) {
      assertThatThrownBy(() -> producer.send(new ProducerRecord<>("wishes", "one")).get())
          .hasCauseInstanceOf(KafkaException.class);
    }
    assertThat(broker.admin.listTopics().names().get()).doesNotContain("wishes");

    broker.declareTopic("wishes", 1);
    try (Admin admin = owner.admin()) {
      eventually(() -> admin.deleteTopics(List.of("wishes")).all().get());
      eventually(
          () -> admin.createTopics(List.of(new NewTopic("wishes", 1, (short) 1))).all().get());
    }
  }

  @Test
  void aTopicWithOneReplicaIsDeclaredWithAWarning() {
    assertThat(broker.declareTopic("scratch", 1)).contains("created", "blocks rolling restarts");
    assertThat(broker.declareTopic("scratch", 1)).contains("up to date", "unguardedTopics");
  }

  @Test
  void aLagWithoutAValidOffsetIsUnknown() throws Exception {
    broker.declareTopic("clicks", 3);
    broker.write("clicks", 0, 10);
    broker.write("clicks", 1, 20);
    commit(broker.superuser(), "partly", "clicks", 4);
    commit(broker.superuser(), "ahead", "clicks", 900);
    String protocol = LocalImages.version(image).atLeast("4.0") ? "consumer" : "classic";

    try (var _ = join("silent", "classic", "clicks");
        var _ = join("silent-too", protocol, "clicks")) {
      String uncommitted = "lag unknown: no committed offset on 2 partitions (30 records)";
      eventually(() ->
          assertThat(top())
              .contains(
                  List.of("silent", "clicks", "0", uncommitted),
                  List.of("silent-too", "clicks", "0", uncommitted)));
      assertThat(top())
          .contains(
              List.of(
                  "partly",
                  "clicks",
                  "6",
                  "no consumers; lag unknown: no committed offset on 1 partition (20 records)"))
          .anySatisfy(row ->
              assertThat(String.join(" ", row))
                  .startsWith("ahead")
                  .contains("offset out of range on 1 partition (10 records)"));
      assertThat(metric(broker.unit.lifecycle, UNKNOWN))
          .containsEntry(List.of("silent", "clicks", "no_commit"), 2.0)
          .containsEntry(List.of("ahead", "clicks", "out_of_range"), 1.0);
      assertThat(metric(broker.unit.lifecycle, LAG))
          .containsEntry(List.of("partly", "clicks"), 6.0)
          .doesNotContainKey(List.of("silent", "clicks"));
    }
  }

  @Test
  void aMalformedAssignmentHidesNoOtherGroupsPartitions() throws Exception {
    broker.declareTopic("mails", 1);
    broker.write("mails", 0, 3);
    commit(broker.superuser(), "garbled", "mails", 3);
    joinWithAssignment("garbled", new byte[] {0, 0, 127, -1, -1, -1});

    try (var _ = join("reader", "classic", "mails")) {
      assertThat(top())
          .contains(
              List.of(
                  "reader",
                  "mails",
                  "0",
                  "lag unknown: no committed offset on 1 partition (3 records)"))
          .anySatisfy(row -> assertThat(row).startsWith("garbled", "mails", "0"));
    }
  }

  @Test
  void healthNamesAStuckGroupButNoStoppedOrIdleOne() throws Exception {
    broker.declareTopic("jobs", 1);
    broker.write("jobs", 0, 200);
    commit(broker.superuser(), "stopped", "jobs", 1);
    commit(broker.superuser(), "hung", "jobs", 1);
    var now = new AtomicReference<>(Instant.now());
    Clock clock = ((InstantSource) now::get).withZone(ZoneOffset.UTC);

    try (EngineLifecycle lifecycle = broker.unit.lifecycleWith(clock);
        var hung = join("hung", "classic", "jobs");
        var _ = join("idle", "classic", "jobs")) {
      eventually(() -> {
        now.updateAndGet(time -> time.plusSeconds(60));
        Health health = lifecycle.probe(broker.unit.instance());
        assertThat(health.ready()).isTrue();
        assertThat(health.facts().get("advice.consumers"))
            .contains("group hung on topic jobs", "upm top kf -n shop")
            .doesNotContain("stopped", "idle");
      });
      assertThat(metric(lifecycle, "kafka_consumer_group_stuck_partitions"))
          .isEqualTo(Map.of(List.of("hung", "jobs"), 1.0));

      hung.commitSync(Map.of(new TopicPartition("jobs", 0), new OffsetAndMetadata(2)));
      eventually(() -> {
        now.updateAndGet(time -> time.plusSeconds(10));
        assertThat(lifecycle.probe(broker.unit.instance()).facts())
            .doesNotContainKey("advice.consumers");
      });
    }
  }

  /** This test is the last, because it takes a volume offline. */
  @Test
  @Order(Integer.MAX_VALUE)
  void aPartitionWithoutALeaderHidesNoOtherLag() throws Exception {
    for (String topic : List.of("kept", "offline")) {
      broker.declareTopic(topic, 1);
      broker.write(topic, 0, 5);
      commit(broker.superuser(), "audit", topic, 2);
    }
    moveTo("data", "kept", 0);
    moveTo("data", "__consumer_offsets", 0);
    moveTo("data", "__consumer_offsets", 1);
    Path failing = moveTo("disk2", "offline", 0);

    Files.move(failing, failing.resolveSibling("gone"));
    Files.createFile(failing);

    eventually(() ->
        assertThat(
                broker
                    .admin
                    .describeTopics(List.of("offline"))
                    .allTopicNames()
                    .get()
                    .get("offline")
                    .partitions())
            .allMatch(partition -> partition.leader() == null || partition.leader().isEmpty()));
    assertThat(top())
        .contains(
            List.of("audit", "kept", "3", "no consumers"),
            List.of(
                "audit",
                "offline",
                "0",
                "no consumers; lag unknown: no answer from a leader on 1 partition"));
    assertThat(metric(broker.unit.lifecycle, LAG)).containsEntry(List.of("audit", "kept"), 3.0);
    assertThat(metric(broker.unit.lifecycle, UNKNOWN))
        .containsEntry(List.of("audit", "offline", "unavailable"), 1.0);
  }

  private Path moveTo(String volume, String topic, int partition) throws Exception {
    Path logs = broker.unit.volumes.get(volume).resolve("kafka/logs");
    var replica = new TopicPartitionReplica(topic, partition, 0);
    broker.admin.alterReplicaLogDirs(Map.of(replica, logs.toString())).all().get();
    eventually(() -> assertThat(logs.resolve(topic + "-" + partition)).isDirectory());
    return logs;
  }

  private KafkaClients declareWithOwner(String topic, String owner) {
    broker.declareTopic(topic, 1);
    declareOwner(topic, owner);
    return broker.clientsOf(owner);
  }

  private void declareOwner(String topic, String owner) {
    broker.declareUser(owner, new KafkaPlugin().ownership(topic, owner).orElseThrow().grants());
  }

  /** Commits an offset of the topic's first partition. */
  private static void commit(KafkaClients clients, String group, String topic, long offset) {
    try (var consumer = clients.with("group.id", group).consumer()) {
      consumer.commitSync(Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset)));
    }
  }

  /** Returns a member that has its partitions, and neither reads on nor commits. */
  private KafkaConsumer<String, String> join(String group, String protocol, String topic) {
    KafkaConsumer<String, String> consumer =
        broker
            .superuser()
            .with("group.id", group)
            .with("group.protocol", protocol)
            .with("enable.auto.commit", false)
            .consumer();
    consumer.subscribe(List.of(topic));
    eventually(() -> {
      consumer.poll(Duration.ofSeconds(1));
      assertThat(consumer.assignment()).isNotEmpty();
    });
    return consumer;
  }

  /** Joins as the group's only member, which assigns the partitions. */
  private void joinWithAssignment(String group, byte[] assignment) {
    short version = 3;
    var join =
        new JoinGroupRequestData()
            .setGroupId(group)
            .setProtocolType("consumer")
            .setSessionTimeoutMs(600_000)
            .setRebalanceTimeoutMs(10_000);
    join.protocols().add(new JoinGroupRequestData.JoinGroupRequestProtocol().setName("range"));
    try (KafkaConnection wire = broker.unit.connect()) {
      JoinGroupResponseData joined = wire.sendInVersion(version, join);
      var own =
          new SyncGroupRequestData.SyncGroupRequestAssignment()
              .setMemberId(joined.memberId())
              .setAssignment(assignment);
      wire.sendInVersion(
          version,
          new SyncGroupRequestData()
              .setGroupId(group)
              .setGenerationId(joined.generationId())
              .setMemberId(joined.memberId())
              .setAssignments(List.of(own)));
    }
  }

  private List<List<String>> top() {
    return broker
        .unit
        .lifecycle
        .activity()
        .orElseThrow()
        .tables(broker.unit.instance(), EngineActivity.Literals.SHOWN, Duration.ofMinutes(1))
        .getFirst()
        .rows()
        .stream()
        .map(ActivityTable.Row::cells)
        .toList();
  }

  private Map<List<String>, Double> metric(EngineLifecycle lifecycle, String family) {
    var values = new HashMap<List<String>, Double>();
    lifecycle
        .metrics()
        .orElseThrow()
        .collect(broker.unit.instance(), Duration.ofMinutes(1))
        .stream()
        .filter(sample -> sample.family().name().equals(family))
        .forEach(sample -> values.put(sample.labels(), sample.value()));
    return values;
  }
}
