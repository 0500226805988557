package io.upm.plugin.kafka.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kit.LastGoodCertificate;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import io.upm.testkit.IdleAgent;
import io.upm.testkit.engine.TestCertificate;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that restarts with its last good certificate, and doesn't serve yet. */
class CertificateAdviceTest {
  @TempDir Path root;

  @Test
  void reportsABrokenSecretBeforeTheBrokerIsReady() throws Exception {
    Path secret = Files.createDirectories(root.resolve("certificate"));
    TestCertificate.make(root).write(secret);
    var instance =
        new Instance(
            new Instance.Identity("shop", "kf", "kf-0", 0, "host"),
            EngineVersion.parse("4.4.0"),
            "combined",
            Limits.NONE,
            new Layout(
                root.resolve("data"), root.resolve("conf"), root, Map.of("certificate", secret)),
            Map.of(),
            Map.of(),
            List.of());
    assertThat(LastGoodCertificate.of(instance)).isPresent();
    assertThat(probe(instance).facts()).doesNotContainKey("advice.certificate");

    Files.writeString(secret.resolve("tls.key"), "no key");

    assertThat(probe(instance).facts().get("advice.certificate"))
        .contains("keeps its previous certificate");
  }

  /** Probes a server that has no MBeans yet. */
  private Health probe(Instance instance) throws IOException {
    Path socket = root.resolve("beans.sock");
    Files.deleteIfExists(socket);
    try (var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        var lifecycle = new KafkaLifecycle(new IdleAgent(_ -> Optional.empty()), List.of())) {
      server.bind(UnixDomainSocketAddress.of(socket));
      Thread.startVirtualThread(
          new FutureTask<>(() -> {
            try (var request = new BufferedReader(Channels.newReader(server.accept(), UTF_8))) {
              return request.readLine();
            }
          }));
      Health health = lifecycle.probe(instance);
      assertThat(health.alive()).isTrue();
      return health;
    }
  }
}
