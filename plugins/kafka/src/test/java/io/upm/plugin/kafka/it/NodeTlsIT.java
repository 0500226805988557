package io.upm.plugin.kafka.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.clients.KafkaClients;
import io.upm.plugin.kafka.config.KafkaSettings;
import io.upm.spi.topology.Decision;
import io.upm.testkit.engine.LocalImages;
import io.upm.testkit.engine.TestCertificate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests {@code node_tls} with dedicated controllers, whose set has another CA than the brokers'.
 */
class NodeTlsIT {
  private static final String PENDING = "advice.nodeTls";

  static List<String> images() {
    return new LocalImages("kafka").newestUnlessLong();
  }

  @ParameterizedTest
  @MethodSource("images")
  void aRunningClusterAdoptsItAndKeepsItsPlaintextPortForClients(String image, @TempDir Path folder)
      throws Exception {
    try (var quorum = new KafkaFixture(image, "quorum", KafkaEngine.CONTROLLERS, _ -> {});
        var brokers =
            new KafkaFixture(image, "kf", KafkaEngine.BROKERS, unit -> unit.desiredUnits = 1)) {
      KafkaUnit controller = quorum.unit(0);
      KafkaUnit broker = brokers.unit(0);
      TestCertificate ofController = certify(controller, folder);
      TestCertificate ofBroker = certify(broker, folder);
      quorum.scale(1);
      brokers.useControllers(quorum);
      brokers.scale(1);
      createTopic(broker, "before");
      assertThat(ofBroker.isShownAt(broker.box.address(), KafkaEngine.REPLICATION.number()))
          .isFalse();

      for (KafkaUnit unit : List.of(controller, broker)) {
        unit.parameters.put(KafkaSettings.NODE_TLS, "true");
        unit.configure(unit.instance().layout().config());
        assertThat(unit.tend().facts().get(PENDING)).contains("upm stop", "upm start");
      }
      broker.end("TERM");
      controller.end("TERM");
      quorum.until(last -> last instanceof Decision.Nothing && quorum.lastReport().ready());
      await()
          .atMost(Duration.ofMinutes(2))
          .untilAsserted(() -> {
            assertThat(broker.tend().ready()).as("a broker with an unknown controller").isFalse();
            assertThat(broker.box.log()).contains("SSL handshake failed");
          });

      trustControllers(broker, controller);
      brokers.until(last -> last instanceof Decision.Nothing && brokers.lastReport().ready());

      assertThat(ofController.isShownAt(controller.box.address(), KafkaEngine.CONTROLLER.number()))
          .isTrue();
      assertThat(ofBroker.isShownAt(broker.box.address(), KafkaEngine.REPLICATION.number()))
          .isTrue();
      assertThat(broker.tend().facts()).doesNotContainKey(PENDING);
      createTopic(broker, "after");
    }
  }

  private static TestCertificate certify(KafkaUnit unit, Path folder) throws Exception {
    var certificate = TestCertificate.makeFor(folder, List.of("ip:" + unit.box.address()));
    certificate.write(unit.volumes.get("certificate"));
    return certificate;
  }

  /** Does what the runtime and the kubelet do with the default certificate. */
  private static void trustControllers(KafkaUnit broker, KafkaUnit controller) throws Exception {
    Path mounted = broker.volumes.get("certificate");
    Files.writeString(
        mounted.resolve("ca.crt"),
        Files.readString(controller.volumes.get("certificate").resolve("ca.crt")),
        StandardOpenOption.APPEND);
    Files.setLastModifiedTime(mounted.resolve("tls.crt"), FileTime.from(Instant.now()));
  }

  /** The broker forwards this to its controller. */
  private static void createTopic(KafkaUnit broker, String name) throws Exception {
    try (Admin admin =
        new KafkaClients(broker.address(KafkaEngine.CLIENT), "admin", KafkaUnit.ADMIN_PASSWORD)
            .admin()) {
      admin.createTopics(List.of(new NewTopic(name, 1, (short) 1))).all().get();
    }
  }
}
