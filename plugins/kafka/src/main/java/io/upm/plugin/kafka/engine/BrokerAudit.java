package io.upm.plugin.kafka.engine;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.client.DynamicConfigs;
import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.LocalNode;
import io.upm.plugin.kafka.client.NodeLogin;
import io.upm.plugin.kafka.client.PartitionState;
import io.upm.plugin.kafka.client.Transport;
import io.upm.plugin.kafka.config.PausedRetention;
import io.upm.spi.PluginException;
import io.upm.spi.engine.Port;
import io.upm.spi.instance.Instance;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks a running broker for problems that it wouldn't report itself: unsafe durability settings,
 * paused retention, and a changed administrator password.
 */
record BrokerAudit(LocalNode node) {
  private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(5);

  /** Returns warnings, keyed by their subject. */
  Map<String, String> run() {
    Optional<String> cutOff = new NodeEncryption(node.instance()).differsFromControllers();
    if (cutOff.isPresent()) {
      return Map.of("controllers", cutOff.get());
    }
    int id = KafkaEngine.id(node.instance());
    var findings = new HashMap<String, String>();
    try (KafkaConnection wire = node.connect()) {
      // Each topic is reported by one broker: the leader of its first partition.
      List<PartitionState> led =
          PartitionState.read(wire, one -> one.index() == 0 && one.leader() == id);
      List<String> topics = led.stream().map(PartitionState::topic).toList();
      findings.putAll(
          TopicDurability.warnings(
              led, DynamicConfigs.read(wire, topics, TopicDurability.SETTINGS)));
      List<String> paused = List.copyOf(DynamicConfigs.readPausedRetention(wire, topics).keySet());
      if (!paused.isEmpty()) {
        findings.put("retention", PausedRetention.advice(paused, node.instance().identity()));
      }
    }
    refusedAdministrator().ifPresent(message -> findings.put("administrator", message));
    return findings;
  }

  /**
   * Doesn't reset the password itself. During a rotation, a broker whose Pod still has the previous
   * Secret would undo the change for the whole cluster.
   */
  private Optional<String> refusedAdministrator() {
    Instance instance = node.instance();
    String user = instance.user(KafkaEngine.ADMIN);
    boolean tls = Transport.ownFingerprint(instance).isPresent();
    Port listener = tls ? KafkaEngine.TLS : KafkaEngine.CLIENT;
    int port = instance.ports().getOrDefault(listener.name(), listener.number());
    Transport transport = tls ? Transport.tlsOf(instance) : Transport.PLAINTEXT;
    var login = new NodeLogin(user, node.password(KafkaEngine.ADMIN));
    try (KafkaConnection _ =
        KafkaConnection.open(instance.identity().host(), port, transport, login, LOGIN_TIMEOUT)) {
      return Optional.empty();
    } catch (PluginException e) {
      // Without require_sasl, the listener refuses the handshake instead.
      return KafkaConnection.isWrongPassword(e)
          ? Optional.of(
              ("Kafka refuses the Secret's password for user \"%s\". After a change of the Secret, this ends within two minutes."
                      + " Otherwise the password was changed in Kafka: set the Secret's key \"%1$s\" to a new value, which UPM then applies")
                  .formatted(user))
          : Optional.empty();
    }
  }
}
