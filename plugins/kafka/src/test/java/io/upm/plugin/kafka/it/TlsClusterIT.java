package io.upm.plugin.kafka.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.client.NodeProtocol;
import io.upm.plugin.kafka.clients.KafkaClients;
import io.upm.plugin.kafka.clients.RecordWriter;
import io.upm.plugin.kafka.engine.OutdatedReplicas;
import io.upm.plugin.kafka.provision.ApplyTopic;
import io.upm.plugin.kafka.provision.DropTopic;
import io.upm.spi.topology.Decision;
import io.upm.testkit.engine.LocalImages;
import io.upm.testkit.engine.TestCertificate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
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

/** A cluster with {@code require_tls} that starts with one unit, while a producer writes. */
@ParameterizedClass
@MethodSource("images")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TlsClusterIT {
  private static final String PENDING = "advice.nodeTls";

  @Parameter String image;

  private KafkaFixture cluster;
  private TestCertificate renewed;
  private Path authorities;
  private KafkaClients clients;
  private Admin admin;
  private RecordWriter writer;

  static List<String> images() {
    return new LocalImages("kafka").newestUnlessLong();
  }

  @BeforeParameterizedClassInvocation(injectArguments = false)
  void bootstrap() throws Exception {
    cluster =
        new KafkaFixture(
            image,
            "kf",
            KafkaEngine.COMBINED,
            unit -> {
              unit.parameters.put("require_tls", "true");
              unit.desiredUnits = 1;
            });
    Path folder = cluster.unit(0).box.root();
    List<String> names = cluster.units.stream().map(unit -> "ip:" + unit.box.address()).toList();
    TestCertificate first = TestCertificate.makeFor(folder, names);
    renewed =
        TestCertificate.makeFor(
            folder, Stream.concat(names.stream(), Stream.of("dns:kafka.example.com")).toList());
    first.write(folder.resolve("first"));
    renewed.write(folder.resolve("renewed"));
    authorities =
        Files.writeString(
            folder.resolve("both.crt"),
            Files.readString(folder.resolve("first/ca.crt"))
                + Files.readString(folder.resolve("renewed/ca.crt")));
    for (KafkaUnit unit : cluster.units) {
      install(first, unit);
    }
    cluster.scale(1);
    clients =
        new KafkaClients(
                cluster.unit(0).address(KafkaEngine.TLS), "admin", KafkaUnit.ADMIN_PASSWORD)
            .withTls(authorities);
    admin = clients.admin();
    admin
        .createTopics(List.of(new NewTopic("orders", Optional.of(2), Optional.empty())))
        .all()
        .get();
    writer = new RecordWriter(clients, "orders", 2);
  }

  @AfterParameterizedClassInvocation(injectArguments = false)
  void close() {
    try (KafkaFixture _ = cluster;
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
  void growingToThreeUnitsReplicatesTopicsAndRaisesTheDefaults() throws Exception {
    cluster
        .unit(0)
        .run(new ApplyTopic(), new ApplyTopic.DeclaredTopic("scratch", Map.of("replicas", "1")));
    try (var consumer = clients.with("group.id", "billing").consumer()) {
      consumer.commitSync(Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0)));
    }
    assertThat(replicas("__consumer_offsets")).containsOnly(1);

    for (KafkaUnit unit : cluster.units) {
      unit.desiredUnits = 3;
      unit.configure(unit.instance().layout().config());
    }
    cluster.scale(3);

    assertThat(replicas("orders")).containsOnly(3);
    assertThat(replicas("__consumer_offsets")).containsOnly(3);
    assertThat(replicas("scratch")).as("a declared replication factor").containsOnly(1);

    cluster.unit(0).run(new DropTopic(), new DropTopic.Parameters("scratch"));
    cluster.until(last ->
        last instanceof Decision.Nothing
            && cluster.lastReport().ready()
            && !cluster.unit(0).tend().facts().containsKey(OutdatedReplicas.FACT));
    var first = new ConfigResource(ConfigResource.Type.BROKER, "0");
    Config settings = admin.describeConfigs(List.of(first)).all().get().get(first);
    assertThat(Stream.of("default", "offsets.topic", "transaction.state.log"))
        .allMatch(name -> settings.get(name + ".replication.factor").value().equals("3"));
    assertThat(
            admin
                .createTopics(List.of(new NewTopic("later", Optional.empty(), Optional.empty())))
                .replicationFactor("later")
                .get())
        .isEqualTo(3);
  }

  @Test
  @Order(2)
  void aRenewedCertificateIsLoadedOnEveryPortWhileOthersHaveThePreviousOne() throws Exception {
    for (KafkaUnit unit : List.of(cluster.unit(0), cluster.unit(1))) {
      install(renewed, unit);
      await()
          .atMost(Duration.ofMinutes(1))
          .pollInSameThread()
          .untilAsserted(() -> {
            assertThat(unit.tend().facts()).doesNotContainKey("advice.certificate");
            assertThat(List.of(KafkaEngine.CONTROLLER, KafkaEngine.REPLICATION, KafkaEngine.TLS))
                .allMatch(port -> renewed.isShownAt(unit.box.address(), port.number()));
          });
    }
    cluster.until(_ -> cluster.lastReport().ready());
  }

  /** The restarted unit has the previous certificate, so it verifies the others by the CA. */
  @Test
  @Order(3)
  void aRestartedNodeKeepsTheProtocolOfTheOthers() {
    for (KafkaUnit unit : cluster.units) {
      unit.parameters.remove("require_tls");
      unit.configure(unit.instance().layout().config());
    }
    KafkaUnit restarted = cluster.unit(2);
    assertThat(restarted.isListening(KafkaEngine.CLIENT)).isFalse();

    cluster.restart(restarted, () -> {});

    assertThat(restarted.isListening(KafkaEngine.CLIENT)).isTrue();
    assertThat(NodeProtocol.current(restarted.instance())).isEqualTo(NodeProtocol.TLS);
    assertThat(restarted.tend().facts().get(PENDING))
        .contains("upm stop kf -n shop && upm start kf -n shop");
  }

  @Test
  @Order(4)
  void stoppingAndStartingAllNodesSwitchesThem() {
    cluster.units.reversed().forEach(unit -> unit.end("TERM"));

    cluster.until(last -> last instanceof Decision.Nothing && cluster.lastReport().ready());

    assertThat(cluster.units)
        .allSatisfy(unit -> {
          assertThat(unit.tend().facts()).doesNotContainKeys(PENDING, NodeProtocol.KEY_FACT);
          assertThat(renewed.isShownAt(unit.box.address(), KafkaEngine.REPLICATION.number()))
              .isFalse();
        });
  }

  private void install(TestCertificate certificate, KafkaUnit unit) throws Exception {
    Path secret = unit.volumes.get("certificate");
    certificate.write(secret);
    Files.copy(authorities, secret.resolve("ca.crt"), StandardCopyOption.REPLACE_EXISTING);
  }

  private List<Integer> replicas(String topic) throws Exception {
    return admin
        .describeTopics(List.of(topic))
        .allTopicNames()
        .get()
        .get(topic)
        .partitions()
        .stream()
        .map(partition -> partition.replicas().size())
        .toList();
  }
}
