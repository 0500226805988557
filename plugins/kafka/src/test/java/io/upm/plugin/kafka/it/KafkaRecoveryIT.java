package io.upm.plugin.kafka.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.clients.KafkaClients;
import io.upm.plugin.kafka.cluster.ProposedRecovery;
import io.upm.plugin.kafka.provision.ApplyTopic;
import io.upm.plugin.kit.Directories;
import io.upm.testkit.DataSafety;
import io.upm.testkit.engine.LocalImages;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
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

/** Follows the manual's recovery from lost volumes, on three combined nodes. */
@ParameterizedClass
@MethodSource("images")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KafkaRecoveryIT {
  private static final int PARTITIONS = 4;
  private static final List<String> VOLUMES = List.of("data", "disk2");

  @Parameter String image;

  private KafkaFixture bench;
  private KafkaClients clients;

  static List<String> images() {
    return new LocalImages("kafka").newestUnlessLong();
  }

  @BeforeParameterizedClassInvocation(injectArguments = false)
  void declareTopicWhileAScaleInWaits() throws Exception {
    bench =
        new KafkaFixture(
            image,
            "kf",
            KafkaEngine.COMBINED,
            unit -> unit.volumes.put("disk2", unit.box.root().resolve("LOG_MOUNT")));
    bench.scale(3);
    clients = new KafkaClients(bench.addresses(), "admin", KafkaUnit.ADMIN_PASSWORD);
    bench.unit(0).configureForOneUnit();
    declare(Map.of("partitions", String.valueOf(PARTITIONS)));
    try (var producer = clients.producer()) {
      for (int partition = 0; partition < PARTITIONS; partition++) {
        producer.send(new ProducerRecord<>("orders", partition, null, "record")).get();
      }
    }
  }

  @AfterParameterizedClassInvocation(injectArguments = false)
  void close() {
    bench.close();
  }

  @Test
  @Order(1)
  void theTopicHasThreeReplicasAndAnotherNumberIsReportedAfterTheSettingsAreApplied() {
    assertThatThrownBy(() -> declare(Map.of("replicas", "1")))
        .hasMessageContaining("the 3 that the topic has");
    assertThatThrownBy(() -> declare(Map.of("replicas", "4", "retention.ms", "-1")))
        .hasMessageContaining("the 3 that the topic has");
    declare(Map.of("replicas", "3"));

    var topic = new ConfigResource(ConfigResource.Type.TOPIC, "orders");
    try (Admin admin = clients.admin()) {
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() ->
              assertThat(admin.describeConfigs(List.of(topic)).all().get().get(topic))
                  .matches(config -> config.get("retention.ms").value().equals("-1")));
    }
  }

  @Test
  @Order(2)
  void twoNodesThatLoseTheirSecondDiskComeBackByThemselves() throws Exception {
    bench.unit(1).end("KILL");
    bench.unit(2).end("KILL");
    loseSecondDisks(1, 2);

    bench.settle();

    assertNothingLost();
  }

  @Test
  @Order(3)
  void theQuorumIsRebuiltFromOneSurvivorAfterConsent() throws Exception {
    bench.unit(1).loseVolume();
    bench.unit(2).loseVolume();
    loseSecondDisks(1, 2);
    bench.journal().clear();

    assertThat(bench.acceptProposedRecovery()).contains("rebuilds the quorum from kf-0");
    assertThat(bench.journal())
        .as("before the consent")
        .noneMatch(step -> step.matches("(place|restore-voter) .*"));
    bench.settle();

    assertThat(bench.journal()).filteredOn(step -> step.startsWith("restore-voter")).hasSize(1);
    assertThat(bench.report().message()).contains("the quorum has 3 voters");
    assertNothingLost();
  }

  @Test
  @Order(4)
  void theQuorumIsRebuiltWhenTheSurvivorStillNamesALostLeader() throws Exception {
    // The previous recovery has elected kf-0, and the first lost voter is the one that is restored.
    assertThat(bench.report().nodes().getFirst().role()).isEqualTo("ActiveController");
    bench.unit(1).loseVolume();
    bench.unit(0).loseVolume();
    loseSecondDisks(0, 1);

    assertThat(bench.acceptProposedRecovery()).contains("rebuilds the quorum from kf-2");
    bench.settle();

    assertThat(bench.report().message()).contains("the quorum has 3 voters");
    assertNothingLost();
  }

  @Test
  @Order(5)
  void onlyReplicaWaitsForItsRestoredVolume() throws Exception {
    KafkaUnit unit = bench.unit(2);
    createTopicOn(unit, "restored");
    unit.end("KILL");
    Path kept = Files.createDirectory(unit.box.root().resolve("kept"));
    for (String volume : VOLUMES) {
      Files.move(unit.volumes.get(volume).resolve("kafka"), kept.resolve(volume));
    }

    bench.until(last -> ProposedRecovery.of(last).isPresent() || unit.box.isRunning());
    assertThat(unit.box.isRunning()).as("the empty broker runs without consent").isFalse();
    assertThat(bench.lastReport().message()).startsWith("restored-0 is offline");
    assertNothingLost();

    for (String volume : VOLUMES) {
      Directories.deleteAll(unit.volumes.get(volume), "");
      Files.move(kept.resolve(volume), unit.volumes.get(volume).resolve("kafka"));
    }
    bench.settle();

    DataSafety.verify(
        "the restored volume has the record",
        () -> assertThat(clients.read("restored")).containsExactly("before"));
    bench.until(_ -> bench.askBeforeReplacing(unit.name()).orElse("").contains("restored-0"));
    try (Admin admin = clients.admin()) {
      admin.deleteTopics(List.of("restored")).all().get();
    }
    bench.until(_ -> bench.askBeforeReplacing(unit.name()).isEmpty());
  }

  @Test
  @Order(6)
  void onlyReplicaStartsEmptyAfterConsentThoughKafkaHasForgottenItsLeader() throws Exception {
    KafkaUnit unit = bench.unit(2);
    createTopicOn(unit, "single");
    unit.loseVolume();
    loseSecondDisks(2);
    bench.until(_ -> bench.lastReport().message().startsWith("single-0 is offline"));
    forgetEligibleLeaders("single");
    bench.journal().clear();

    assertThat(bench.acceptProposedRecovery())
        .contains("single-0 has no running replica, and starts empty");
    bench.settle();

    assertThat(bench.journal().stream().anyMatch(step -> step.startsWith("elect-leaders")))
        .isEqualTo(hasEligibleLeaderReplicas());
    assertThat(bench.lastReport().message()).contains("gave up records of single-0");
    write("single", "after");
    assertThat(clients.read("single")).containsExactly("after");
    assertNothingLost();
  }

  @Test
  @Order(7)
  void onlyReplicaOnALiveBrokerIsElectedAfterConsentWithItsRecords() throws Exception {
    KafkaUnit unit = bench.unit(2);
    createTopicOn(unit, "stuck");
    bench.away.add(unit.name());
    bench.until(_ -> !unit.box.isRunning() && liveBrokers() == 2);
    forgetEligibleLeaders("stuck");
    bench.away.clear();

    if (hasEligibleLeaderReplicas()) {
      assertThat(bench.acceptProposedRecovery()).contains("most complete replica of", "stuck-0");
    }
    bench.settle();

    DataSafety.verify(
        "the election keeps the record",
        () -> assertThat(clients.read("stuck")).containsExactly("before"));
  }

  /** Older versions keep the last replica in the ISR, and elect it by themselves. */
  private boolean hasEligibleLeaderReplicas() {
    return !LocalImages.version(image).before("4.1");
  }

  private int liveBrokers() {
    try (Admin admin = clients.admin()) {
      return admin
          .describeCluster()
          .nodes()
          .toCompletionStage()
          .toCompletableFuture()
          .join()
          .size();
    }
  }

  private void createTopicOn(KafkaUnit unit, String topic) throws Exception {
    try (Admin admin = clients.admin()) {
      var placement = Map.of(0, List.of(unit.peer().ordinal()));
      admin.createTopics(List.of(new NewTopic(topic, placement))).all().get();
    }
    write(topic, "before");
    bench.settle();
  }

  private void write(String topic, String value) throws Exception {
    try (var producer = clients.producer()) {
      producer.send(new ProducerRecord<>(topic, value)).get();
    }
  }

  /** In Kafka 4, setting min.insync.replicas has that effect. */
  private void forgetEligibleLeaders(String topic) throws Exception {
    var change =
        new AlterConfigOp(new ConfigEntry("min.insync.replicas", "1"), AlterConfigOp.OpType.SET);
    try (Admin admin = clients.admin()) {
      var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
      admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all().get();
    }
  }

  private void loseSecondDisks(int... ordinals) throws Exception {
    for (int ordinal : ordinals) {
      Directories.deleteAll(bench.unit(ordinal).box.root().resolve("LOG_MOUNT"), "");
    }
  }

  private void declare(Map<String, String> options) {
    bench.unit(0).run(new ApplyTopic(), new ApplyTopic.DeclaredTopic("orders", options));
  }

  private void assertNothingLost() {
    DataSafety.verify(
        "the topic has every acknowledged record",
        () -> assertThat(clients.read("orders")).hasSize(PARTITIONS));
  }
}
