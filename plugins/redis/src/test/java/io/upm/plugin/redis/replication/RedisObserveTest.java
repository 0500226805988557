package io.upm.plugin.redis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.Password;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.Node.ProcessPhase;
import io.upm.spi.topology.SetView;
import io.upm.testkit.engine.LiveNodes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** An agent doesn't probe a crashed server, so these nodes have a process phase but no health. */
class RedisObserveTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  @Test
  void aServerHasEndedIfItsPortIsClosedAndItsAgentHasNoProcess() throws IOException {
    try (var closed = new Socket()) {
      closed.bind(new InetSocketAddress(LOOPBACK, 0));

      assertThat(ended(closed.getLocalPort(), ProcessPhase.ENDED)).containsExactly("cache-0");
      assertThat(ended(closed.getLocalPort(), ProcessPhase.RUNNING)).isEmpty();
      assertThat(ended(closed.getLocalPort(), ProcessPhase.UNKNOWN)).isEmpty();
    }
  }

  @Test
  void anAgentsReportIsNotEnoughWhileThePortAcceptsConnections() throws IOException {
    try (var silent = new ServerSocket(0, 10, LOOPBACK)) {
      assertThat(ended(silent.getLocalPort(), ProcessPhase.ENDED)).isEmpty();
    }
  }

  private static Set<String> ended(int port, ProcessPhase phase) {
    var endpoint = new Endpoint("cache-0", LOOPBACK.getHostAddress(), port);
    var set =
        new SetView("cache", "replication", List.of(endpoint), "secret", Map.of(), "ClusterIP");
    var nodes =
        new LiveNodes(
            List.of(new Node(endpoint, /* managed= */ true, Optional.empty()).withProcess(phase)),
            Map.of(RedisLogins.MANAGEMENT, new Credential("admin", Password.of("secret"))),
            _ -> {});
    RedisReplicationSpec spec = new RedisReplication().specFor(set, Optional.empty()).orElseThrow();
    return RedisObserve.observe(nodes, spec).ended();
  }
}
