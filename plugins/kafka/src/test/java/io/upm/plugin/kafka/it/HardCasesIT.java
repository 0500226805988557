package io.upm.plugin.kafka.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.LogPosition;
import io.upm.plugin.kafka.client.Transport;
import io.upm.plugin.kafka.clients.KafkaClients;
import io.upm.plugin.kafka.cluster.KafkaClusterSpec.Rebalancing;
import io.upm.plugin.kafka.engine.KafkaLifecycle;
import io.upm.spi.Password;
import io.upm.spi.topology.Decision;
import io.upm.testkit.DataSafety;
import io.upm.testkit.engine.LocalImages;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests edge cases found in Kafka's source code, on real servers. Each takes a minute. */
@EnabledIfSystemProperty(named = "upm.long", matches = "true", disabledReason = "only with --long")
class HardCasesIT {
  private static final Rebalancing USUAL = new Rebalancing(false, Optional.empty(), 50, 1);
  private static final TopicPartition ONE = new TopicPartition("orders", 0);

  static List<String> images() {
    return new LocalImages("kafka").all();
  }

  @ParameterizedTest
  @MethodSource("images")
  void anEmptiedLastCopyWaitsAndTheAdviceLosesNothing(String image) throws Exception {
    try (var quorum = new KafkaFixture(image, "quorum", KafkaEngine.CONTROLLERS, _ -> {});
        var brokers = new KafkaFixture(image, "kf", KafkaEngine.BROKERS, _ -> {})) {
      quorum.scale(1);
      brokers.useControllers(quorum);
      brokers.scale(3);
      assertSecondSetWaits(image, quorum);
      create(brokers, new NewTopic("orders", Map.of(0, List.of(0, 1, 2))));
      write(brokers, 20);
      // Kafka's own unclean election would choose this stale replica, as it is the first.
      stop(brokers, 0);
      write(brokers, 3);
      loseLastInSyncReplica(brokers);

      assertThat(brokers.acceptProposedRecovery()).contains("highest leader epoch");
      assertThat(brokers.unit(2).box.isRunning()).isFalse();
      assertThat(position(brokers.unit(0))).isEqualTo(new LogPosition(0, 0, 20));
      assertThat(position(brokers.unit(1)))
          .matches(good -> good.lastEpoch() > 0 && good.endOffset() == 23);
      brokers.settle();

      DataSafety.verify(
          "the topic has every acknowledged record",
          () -> assertThat(clients(brokers).read("orders")).hasSize(23));
      assertEmptiedBrokersWait(brokers);
    }
  }

  /** After a kill, Kafka 4 doesn't trust broker 1 either, though it has everything. */
  private static void loseLastInSyncReplica(KafkaFixture brokers) throws Exception {
    brokers.away.add(brokers.unit(1).name());
    brokers.unit(1).end("KILL");
    try (Admin admin =
        new KafkaClients(
                brokers.unit(2).address(KafkaEngine.CLIENT), "admin", KafkaUnit.ADMIN_PASSWORD)
            .admin()) {
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> admin.describeCluster().nodes().get().size() == 1);
    }
    brokers.unit(2).loseVolume();
    brokers.away.clear();
  }

  private static LogPosition position(KafkaUnit unit) {
    try (KafkaConnection wire =
        KafkaConnection.open(
            unit.box.address(),
            KafkaEngine.REPLICATION.number(),
            Transport.PLAINTEXT,
            Password.of(KafkaUnit.NODE_PASSWORD),
            Duration.ofSeconds(30))) {
      return LogPosition.read(wire, ONE.topic(), ONE.partition());
    }
  }

  /** This holds even for a new KafkaCluster, because the controllers remember the brokers. */
  private static void assertEmptiedBrokersWait(KafkaFixture brokers) {
    brokers.units.forEach(KafkaUnit::loseVolume);
    brokers.forget();
    brokers.journal().clear();

    assertThat(brokers.settleWaiting("each broker has an empty volume").unblock())
        .startsWith("restore the volumes");
    assertThat(brokers.journal()).isEmpty();
  }

  private static void assertSecondSetWaits(String image, KafkaFixture quorum) {
    try (var second = new KafkaFixture(image, "other", KafkaEngine.BROKERS, _ -> {})) {
      second.useControllers(quorum);
      assertThat(second.unit(0).tend().reason()).contains("they are used by UnitSet:kf");
    }
  }

  @Test
  void anUpgradeCanBeTakenBackUntilTheMetadataAreRaisedAlsoAfterAScaleIn() throws Exception {
    try (var bench = new KafkaFixture(images().getFirst());
        var older = new KafkaUnit(images().getFirst(), "x-0", "", List::of);
        var newer = new KafkaUnit(images().getLast(), "x-0", "", List::of)) {
      bench.scale(2);
      bench.scale(1);
      KafkaUnit first = bench.unit(0);
      bench.units.forEach(unit -> unit.takeProgramOf(newer));
      bench.restart(first, () -> {});
      assertThat(bench.settleWaiting("Controller 1 only supports").unblock()).contains("scale out");
      bench.restart(first, () -> first.takeProgramOf(older));
      bench.restart(first, () -> first.takeProgramOf(newer));

      for (int units : List.of(2, 1)) {
        bench.follow(bench.set(units));
        bench.until(last ->
            bench.spec().leaving().isEmpty()
                && last instanceof Decision.Nothing
                && bench.lastReport().message().contains("can be reverted until"));
      }
      assertThat(first.lifecycle.dataVersion(first.instance()).orElseThrow())
          .isLessThanOrEqualTo(older.instance().version());
      bench.edit(USUAL, List.of(), 0);
      bench.settle();

      assertThat(bench.journal()).endsWith("raise-metadata-version kf-0");
      first.awaitMetadata();
      first.tend();
      first.takeProgramOf(older);
      assertThat(first.lifecycle.awaits(first.instance()).orElseThrow().reason())
          .startsWith("metadata.version has been raised to 4.");
    }
  }

  @ParameterizedTest
  @MethodSource("images")
  void theLastNodeStopsInOrderAndAllComeBackWithoutTheTopology(String image) throws Exception {
    try (var bench = new KafkaFixture(image)) {
      bench.scale(3);
      create(bench, new NewTopic("orders", 1, (short) 3));
      write(bench, 3);
      bench.units.forEach(unit -> unit.end("TERM"));
      assertThat(
              bench.unit(2).instance().layout().data().resolve("kafka/logs/.kafka_cleanshutdown"))
          .exists();

      bench.units.forEach(KafkaUnit::tend);
      bench.units.forEach(KafkaUnit::awaitReady);

      DataSafety.verify(
          "the topic has every acknowledged record",
          () -> assertThat(clients(bench).read("orders")).hasSize(3));
    }
  }

  @ParameterizedTest
  @MethodSource("images")
  void aBrokerThatChecksItsLogsSaysSoAndAFailedVolumeIsNamed(String image) throws Exception {
    try (var bench =
        new KafkaFixture(
            image,
            "kf",
            KafkaEngine.COMBINED,
            unit -> unit.volumes.put("disk2", unit.box.root().resolve("LOG_MOUNT")))) {
      bench.scale(1);
      KafkaUnit unit = bench.unit(0);
      create(bench, new NewTopic("orders", 400, (short) 1));
      Path second = unit.volumes.get("disk2").resolve("kafka/logs");
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(
              () -> assertThat(second.toFile().list()).as(unit::log).hasSizeGreaterThan(190));

      unit.end("KILL");
      await()
          .atMost(Duration.ofMinutes(1))
          .pollInSameThread()
          .pollInterval(Duration.ofMillis(20))
          .until(() -> unit.tend().facts().containsKey(KafkaLifecycle.RECOVERING));
      unit.awaitReady();

      Path away = Files.move(second, second.resolveSibling("away"));
      await()
          .atMost(Duration.ofMinutes(2))
          .pollInSameThread()
          .until(() -> unit.tend().reason().contains("a log directory is offline"));
      unit.end("KILL");
      Files.move(away, second);
      bench.settle();
    }
  }

  private static boolean awaits(Decision decision, String words) {
    return decision instanceof Decision.WaitFor wait && wait.predicate().contains(words);
  }

  private static void create(KafkaFixture bench, NewTopic topic) throws Exception {
    try (Admin admin = clients(bench).admin()) {
      admin.createTopics(List.of(topic)).all().get();
    }
  }

  private static void stop(KafkaFixture bench, int ordinal) {
    bench.away.add(bench.unit(ordinal).name());
    bench.unit(ordinal).end("TERM");
  }

  private static void write(KafkaFixture bench, int records) throws Exception {
    try (var producer = clients(bench).producer()) {
      for (int record = 0; record < records; record++) {
        producer.send(new ProducerRecord<>("orders", 0, null, "record " + record)).get();
      }
    }
  }

  private static KafkaClients clients(KafkaFixture bench) {
    return new KafkaClients(bench.addresses(), "admin", KafkaUnit.ADMIN_PASSWORD);
  }
}
