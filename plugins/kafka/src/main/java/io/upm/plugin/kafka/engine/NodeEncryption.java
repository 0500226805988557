package io.upm.plugin.kafka.engine;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.client.NodeProtocol;
import io.upm.plugin.kafka.client.Transport;
import io.upm.plugin.kafka.config.KafkaSettings;
import io.upm.plugin.kit.CertificateFiles;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.util.Optional;

/**
 * Decides whether a node uses TLS on the ports between nodes.
 *
 * <p>A Kafka listener has one protocol, so nodes that switched one by one would split the quorum. A
 * node therefore starts with the protocol of the nodes that are running, and follows {@code
 * node_tls} and {@code require_tls} only if none is. A rolling restart or a crash never splits the
 * cluster, and stopping all nodes switches it.
 */
record NodeEncryption(Instance instance) {
  private static final String ADVICE = "nodeTls";

  /** Chooses and records the protocol for the next start. Throws while it has to wait. */
  NodeProtocol settle() {
    Optional<NodeProtocol> recorded = NodeProtocol.recorded(instance);
    NodeProtocol desired = desired();
    boolean hasCertificate = CertificateFiles.of(instance).isPresent();
    boolean settled =
        hasCertificate
            ? recorded.equals(Optional.of(desired)) && !followsControllers()
            : recorded.orElse(desired) == desired;
    NodeProtocol chosen =
        choose(
            recorded.orElse(NodeProtocol.PLAINTEXT),
            desired,
            settled ? PeerProtocols.NONE : PeerProtocols.ask(instance));
    if (chosen == NodeProtocol.TLS && !hasCertificate) {
      throw PluginException.retryable(
          "the nodes use TLS, but this unit has no certificate. Restore it, or turn require_tls and node_tls off and "
              + switchAdvice(),
          null);
    }
    chosen.record(instance);
    return chosen;
  }

  NodeProtocol choose(NodeProtocol previous, NodeProtocol desired, PeerProtocols peers) {
    Optional<NodeProtocol> running = peers.majority(previous);
    if (running.isPresent()) {
      return running.get();
    }
    if (previous != desired && (followsControllers() || !peers.silent().isEmpty())) {
      throw PluginException.retryable(
          "waiting for an answer from %s, to learn whether the nodes use TLS"
              .formatted(peers.silent().isEmpty() ? "a controller" : peers.silent().getFirst()),
          null);
    }
    return desired;
  }

  /** Adds the key for the runtime's connections, and advice while a switch is pending. */
  Health addTo(Health health) {
    NodeProtocol current = NodeProtocol.current(instance);
    Health keyed =
        current == NodeProtocol.TLS
            ? health.withFact(NodeProtocol.KEY_FACT, Transport.ownFingerprint(instance).orElse(""))
            : health;
    if (!health.alive() || current == desired()) {
      return keyed;
    }
    return keyed.withFact(
        Health.ADVICE + ADVICE,
        "The nodes connect to each other %s TLS, although %s. They can't switch one by one, so %s"
            .formatted(
                current == NodeProtocol.TLS ? "with" : "without",
                current == NodeProtocol.TLS
                    ? "node_tls and require_tls are off"
                    : "node_tls or require_tls is on",
                switchAdvice()));
  }

  /** Finds dedicated controllers that have switched while this broker kept running. */
  Optional<String> differsFromControllers() {
    if (!followsControllers()) {
      return Optional.empty();
    }
    NodeProtocol current = NodeProtocol.current(instance);
    return PeerProtocols.ask(instance)
        .majority(current)
        .filter(controllers -> controllers != current)
        .map(_ ->
            "This broker can't reach its controllers, because only one side uses TLS. "
                + "To fix that, "
                + switchAdvice());
  }

  private String switchAdvice() {
    Instance.Identity self = instance.identity();
    String target = self.set() + " -n " + self.namespace();
    return switch (instance.mode()) {
      case KafkaEngine.BROKERS, KafkaEngine.CONTROLLERS ->
          ("give the brokers and their controllers the same node_tls and require_tls. Stop both sets, and then"
                  + " start both. For this set: upm stop %s, and later upm start %1$s")
              .formatted(target);
      default ->
          "stop and start all of them, which interrupts clients: upm stop %s && upm start %1$s"
              .formatted(target);
    };
  }

  private boolean followsControllers() {
    return instance.mode().equals(KafkaEngine.BROKERS);
  }

  private NodeProtocol desired() {
    return KafkaSettings.encryptsNodes(instance.layout().config())
        ? NodeProtocol.TLS
        : NodeProtocol.PLAINTEXT;
  }
}
