package io.upm.plugin.redis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.Password;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Memory;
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

  @Test
  void theReportSaysHowToAskSentinelsThatDoNotAnswer() throws IOException {
    try (var closed = new Socket()) {
      closed.bind(new InetSocketAddress(LOOPBACK, 0));
      var endpoint = new Endpoint("cache-0", LOOPBACK.getHostAddress(), closed.getLocalPort());
      RedisReplicationSpec plain = spec(endpoint);
      var spec =
          new RedisReplicationSpec(
              plain.secret(),
              plain.aesSecret(),
              plain.source(),
              plain.replica(),
              plain.service(),
              List.of(),
              Optional.of(new RedisReplicationSpec.Monitor("main", endpoint.port(), 3000)));

      RedisObservation seen = RedisObserve.observe(nodes(endpoint, ProcessPhase.RUNNING), spec);

      assertThat(
              new RedisReplication().report(spec, seen, Memory.EMPTY).nodes().getFirst().details())
          .containsEntry("client.masterName", "main")
          .containsEntry("client.sentinelAddresses", endpoint.host() + ":" + endpoint.port());
    }
  }

  private static Set<String> ended(int port, ProcessPhase phase) {
    var endpoint = new Endpoint("cache-0", LOOPBACK.getHostAddress(), port);
    return RedisObserve.observe(nodes(endpoint, phase), spec(endpoint)).ended();
  }

  private static RedisReplicationSpec spec(Endpoint endpoint) {
    var set =
        new SetView("cache", "replication", List.of(endpoint), "secret", Map.of(), "ClusterIP");
    return new RedisReplication().specFor(set, Optional.empty()).orElseThrow();
  }

  private static LiveNodes nodes(Endpoint endpoint, ProcessPhase phase) {
    return new LiveNodes(
        List.of(new Node(endpoint, /* managed= */ true, Optional.empty()).withProcess(phase)),
        Map.of(RedisLogins.MANAGEMENT, new Credential("admin", Password.of("secret"))),
        _ -> {});
  }
}
