package io.upm.plugin.zookeeper.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kit.activity.AffectedClients.Client;
import io.upm.plugin.zookeeper.ZookeeperEngine;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(value = OS.LINUX, disabledReason = "It reads the kernel's socket tables.")
class ConnectedClientsTest {
  @Test
  void listsTheClientsOfBothPortsWithoutTheAgent() throws IOException {
    try (var plain = listen();
        var tls = listen();
        var other = listen();
        var _ = connect(plain, "127.0.0.1");
        var _ = connect(plain, "127.0.0.2");
        var _ = connect(tls, "127.0.0.3");
        var _ = connect(other, "127.0.0.4")) {
      Path unused = Path.of("/unused");
      var instance =
          new Instance(
              new Instance.Identity("shop", "zk", "zk-0", 0, "host"),
              EngineVersion.parse("3.9.7"),
              ZookeeperEngine.ENSEMBLE,
              Limits.NONE,
              new Layout(unused, unused, unused, Map.of()),
              Map.of(),
              Map.of("zookeeper", plain.getLocalPort(), "zookeeper-tls", tls.getLocalPort()),
              List.of());

      assertThat(ConnectedClients.of(instance))
          .map(Client::address)
          .containsExactlyInAnyOrder("127.0.0.2", "127.0.0.3");
    }
  }

  private static ServerSocket listen() throws IOException {
    return new ServerSocket(0, 5, InetAddress.ofLiteral("127.0.0.1"));
  }

  private static Socket connect(ServerSocket server, String from) throws IOException {
    return new Socket(
        server.getInetAddress(), server.getLocalPort(), InetAddress.ofLiteral(from), 0);
  }
}
