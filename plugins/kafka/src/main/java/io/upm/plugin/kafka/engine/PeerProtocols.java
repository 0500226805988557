package io.upm.plugin.kafka.engine;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.client.NodeProtocol;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What the running nodes answer on their node ports. Asking needs no password or certificate.
 *
 * @param answers the protocol of each node that answered
 * @param silent the nodes that accepted the connection, but didn't answer in time
 */
record PeerProtocols(List<NodeProtocol> answers, List<String> silent) {
  static final PeerProtocols NONE = new PeerProtocols(List.of(), List.of());

  private static final int TIMEOUT_MS = 2000;
  private static final int TLS_ALERT = 21;

  /** ApiVersions in version 0, which a node answers before the login. */
  private static final String REQUEST = "0000000a00120000000000010000";

  /** Asks the other controllers at once. A node that can't be reached counts as stopped. */
  static PeerProtocols ask(Instance instance) {
    var hosts = new TreeSet<>(KafkaEngine.controllers(instance));
    if (!instance.mode().equals(KafkaEngine.BROKERS)) {
      instance.peers().forEach(peer -> hosts.add(peer.host()));
    }
    hosts.remove(instance.identity().host());
    var answers = new ConcurrentHashMap<String, Optional<NodeProtocol>>();
    List<Thread> threads =
        hosts.stream()
            .map(host -> Thread.ofVirtual().name("ask-protocol").start(() -> ask(host, answers)))
            .toList();
    // A DNS lookup has no timeout of its own.
    long deadline = System.nanoTime() + Duration.ofMillis(3L * TIMEOUT_MS).toNanos();
    try {
      for (Thread thread : threads) {
        thread.join(Duration.ofNanos(deadline - System.nanoTime()));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw PluginException.retryable("it was interrupted while it contacted the other nodes", e);
    }
    var seen = new TreeMap<>(answers);
    return new PeerProtocols(
        seen.values().stream().flatMap(Optional::stream).toList(),
        seen.entrySet().stream()
            .filter(one -> one.getValue().isEmpty())
            .map(Map.Entry::getKey)
            .toList());
  }

  /** A TLS listener answers a plaintext request with an alert. */
  private static void ask(String host, Map<String, Optional<NodeProtocol>> answers) {
    try (var socket = new Socket()) {
      socket.connect(new InetSocketAddress(host, KafkaEngine.CONTROLLER.number()), TIMEOUT_MS);
      answers.put(host, Optional.empty());
      socket.setSoTimeout(TIMEOUT_MS);
      socket.getOutputStream().write(HexFormat.of().parseHex(REQUEST));
      int first = socket.getInputStream().read();
      if (first >= 0) {
        answers.put(
            host, Optional.of(first == TLS_ALERT ? NodeProtocol.TLS : NodeProtocol.PLAINTEXT));
      }
    } catch (IOException ignored) {
      // The map shows how far the attempt got.
    }
  }

  /** The protocol that most nodes use; empty if none answered. */
  Optional<NodeProtocol> majority(NodeProtocol onTie) {
    return answers.stream()
        .max(
            Comparator.comparing((NodeProtocol one) -> Collections.frequency(answers, one))
                .thenComparing(one -> one == onTie));
  }
}
