package io.upm.plugin.kafka.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.clients.KafkaClients;
import io.upm.plugin.kafka.provision.ApplyTopic;
import io.upm.plugin.kit.Directories;
import io.upm.testkit.DataSafety;
import io.upm.testkit.engine.LocalImages;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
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

/** A declared topic outlives the loss of volumes on two of three combined nodes. */
@ParameterizedClass
@MethodSource("images")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KafkaRecoveryIT {
  private static final int PARTITIONS = 4;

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
