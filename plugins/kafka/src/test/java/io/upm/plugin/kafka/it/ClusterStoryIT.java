package io.upm.plugin.kafka.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kafka.clients.KafkaClients;
import io.upm.plugin.kafka.clients.RecordWriter;
import io.upm.plugin.kafka.cluster.KafkaClusterSpec.Rebalancing;
import io.upm.spi.topology.Decision;
import io.upm.testkit.DataSafety;
import io.upm.testkit.engine.LocalImages;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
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

/** Tests the lifecycle of a cluster in combined mode, while a producer writes to all partitions. */
@ParameterizedClass
@MethodSource("images")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ClusterStoryIT {
  private static final Rebalancing USUAL = new Rebalancing(false, Optional.empty(), 50, 1);

  @Parameter String image;

  private KafkaFixture bench;
  private KafkaClients clients;
  private Admin admin;
  private RecordWriter writer;

  /** The newest version is covered by the tests on Kubernetes nodes. */
  static List<String> images() {
    return new LocalImages("kafka").oldestUnlessLong();
  }

  @BeforeParameterizedClassInvocation(injectArguments = false)
  void found() throws Exception {
    bench = new KafkaFixture(image);
    bench.scale(3);
    clients = new KafkaClients(bench.addresses(), "admin", KafkaUnit.ADMIN_PASSWORD);
    admin = clients.admin();
    admin.createTopics(List.of(new NewTopic("orders", 6, (short) 3))).all().get();
    writer = new RecordWriter(clients, "orders", 6);
  }

  @AfterParameterizedClassInvocation(injectArguments = false)
  void close() {
    try (KafkaFixture _ = bench;
        RecordWriter _ = writer) {
      admin.close(Duration.ZERO);
    }
  }

  @AfterEach
  void nothingIsLost() {
    writer.assertNothingLost();
  }

  @Test
  @Order(1)
  void theFirstUnitFoundsItAndTheOthersGetTheirVotesOneByOne() {
    assertThat(bench.journal())
        .filteredOn(step -> step.startsWith("place"))
        .containsExactly("place kf-0", "place kf-1", "place kf-2");
    assertThat(bench.report().message())
        .isEqualTo(
            "3 brokers are online, and all replicas are in sync;"
                + " the quorum has 3 voters and tolerates the failure of 1");
    bench.forget();
    bench.journal().clear();
    bench.settle();
    assertThat(bench.journal()).containsExactly("remember kf-0");
  }

  @Test
  @Order(2)
  void aTopicWithOneCopyHoldsItsBrokerUntilItIsListed() throws Exception {
    admin.createTopics(List.of(new NewTopic("single", Map.of(0, List.of(2))))).all().get();

    assertThat(bench.observedRestartBlocker(bench.unit(2))).contains("single-0", "unguardedTopics");
    assertThat(bench.observedRestartBlocker(bench.unit(1))).isEmpty();
    bench.edit(USUAL, List.of("single"), 3600);
    assertThat(bench.observedRestartBlocker(bench.unit(2))).isEmpty();
  }

  /** Kafka counts a replica that is still catching up among those that a write needs. */
  @Test
  @Order(3)
  void aTopicThatGetsMoreCopiesTakesWritesMeanwhileAndIsThrottled() throws Exception {
    try (var producer = clients.with("retries", 0).with("enable.idempotence", false).producer()) {
      for (int record = 0; record < 40; record++) {
        producer.send(new ProducerRecord<>("single", "x".repeat(900_000))).get();
      }
      bench.edit(new Rebalancing(false, Optional.empty(), 1, 3), List.of(), 3600);
      assertThat(bench.settleWaiting("the partitions are reassigned").unblock())
          .contains("single-0");

      producer.send(new ProducerRecord<>("single", "meanwhile")).get();
      assertThat(bench.turn()).isInstanceOf(Decision.WaitFor.class);
    }
    bench.edit(new Rebalancing(false, Optional.empty(), 1000, 3), List.of(), 3600);
    bench.settle();

    assertThat(copies("single")).singleElement().matches(ids -> ids.size() == 3);
    var topic = new ConfigResource(ConfigResource.Type.TOPIC, "single");
    assertThat(admin.describeConfigs(List.of(topic)).all().get().get(topic).entries())
        .noneMatch(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG);
    DataSafety.verify(
        "the topic has every acknowledged record",
        () -> assertThat(clients.read("single")).hasSize(41));
    admin.deleteTopics(List.of("single")).all().get();
  }

  @Test
  @Order(4)
  void aControllerThatHasLostItsVolumeLosesItsVoteAndIsReseeded() {
    KafkaUnit lost = bench.activeController();
    KafkaUnit other = bench.unit((lost.peer().ordinal() + 1) % 3);
    bench.away.add(lost.name());
    lost.loseVolume();
    bench.until(_ -> bench.needed(other).contains("orders-"));
    bench.journal().clear();

    bench.away.clear();
    bench.settle();

    assertThat(bench.journal())
        .extracting(step -> step.split(" ", 2)[0])
        .containsSubsequence("remove-voter", "add-voter")
        .contains("place");
  }

  @Test
  @Order(5)
  void aNewBrokerGetsPartitionsOnceApprovedAndGivesThemBackBeforeItGoes() throws Exception {
    bench.edit(new Rebalancing(true, Optional.empty(), 50, 1), List.of(), 3600);
    bench.follow(bench.set(4));
    String proposal = bench.settleWaiting("you approve").unblock().replaceAll(".*\"(.*)\"", "$1");
    assertThat(copies("orders")).noneMatch(ids -> ids.contains(3));

    bench.edit(new Rebalancing(true, Optional.of(proposal), 50, 1), List.of(), 3600);
    bench.settle();
    // The new broker shares its zone with the first, and each partition has a replica in each zone.
    assertThat(copies("orders"))
        .allMatch(ids -> ids.containsAll(List.of(1, 2)))
        .filteredOn(ids -> ids.contains(3))
        .hasSize(3);

    bench.edit(USUAL, List.of(), 3600);
    bench.scale(3);
    assertThat(copies("orders")).allMatch(ids -> Set.copyOf(ids).equals(Set.of(0, 1, 2)));
    assertThat(bench.journal())
        .containsSubsequence("place kf-3", "reassign kf-0", "place kf-3", "unregister kf-0");
  }

  @Test
  @Order(6)
  void itDoesNotShrinkBelowTheCopiesOfATopic() {
    bench.follow(bench.set(2));
    bench.until(
        _ -> bench.turn() instanceof Decision.WaitFor wait && wait.predicate().contains("orders"));
    assertThat(bench.spec().leaving()).hasSize(1);
    assertThat(bench.report().nodes())
        .as("all keep their votes")
        .noneMatch(node -> node.role().equals("Broker"));

    bench.scale(3);
  }

  private List<List<Integer>> copies(String topic) throws Exception {
    return admin
        .describeTopics(List.of(topic))
        .allTopicNames()
        .get()
        .get(topic)
        .partitions()
        .stream()
        .map(one -> one.replicas().stream().map(org.apache.kafka.common.Node::id).toList())
        .toList();
  }
}
