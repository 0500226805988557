package io.upm.plugin.kafka;

import io.upm.plugin.kafka.config.KafkaSettings;
import io.upm.plugin.kafka.config.SuperuserLimits;
import io.upm.spi.engine.ConnectionProfile;
import io.upm.spi.engine.ConnectionRequest;
import io.upm.spi.engine.Port;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Describes how clients connect to Kafka. */
final class KafkaConnectionProfile {
  private static final String MECHANISM = "SCRAM-SHA-512";

  private KafkaConnectionProfile() {}

  /**
   * Spring Cloud Bindings reads {@code bootstrap-servers}. Quarkus also reads {@code
   * securityProtocol}, {@code saslMechanism} and {@code user}. The names with dots are those of
   * Kafka's own clients.
   */
  static ConnectionProfile profile(ConnectionRequest request) {
    boolean tls = request.hasCertificate();
    boolean sasl = KafkaSettings.requiresSasl(request.parameters());
    Port port = tls ? KafkaEngine.TLS : KafkaEngine.CLIENT;
    String protocol = (sasl ? "SASL_" : "") + (tls ? "SSL" : "PLAINTEXT");
    var entries = new HashMap<String, String>();
    entries.put(ConnectionProfile.URI, request.address(port));
    entries.put("bootstrap-servers", request.address(port));
    entries.put("bootstrap.servers", request.address(port));
    entries.put("securityProtocol", protocol);
    entries.put("security.protocol", protocol);
    if (sasl) {
      entries.put("saslMechanism", MECHANISM);
      entries.put("sasl.mechanism", MECHANISM);
      entries.put("user", request.user());
    }
    if (!request.database().isEmpty()) {
      entries.put(ConnectionProfile.DATABASE, request.database());
    }
    return new ConnectionProfile(
        "kafka",
        request.port(port),
        entries,
        sasl,
        request.isEnabled(KafkaSettings.REQUIRE_TLS),
        internalPorts(request));
  }

  /**
   * A closed port would fail a load balancer's health check. A broker can tell an outside client
   * only by its port, so a limited superuser needs the other ports to stay inside.
   */
  private static Set<String> internalPorts(ConnectionRequest request) {
    var names = new HashSet<String>();
    if (request.isEnabled(KafkaSettings.REQUIRE_TLS)) {
      names.addAll(List.of(KafkaEngine.CLIENT.name(), KafkaEngine.OUTSIDE.name()));
    }
    if (!SuperuserLimits.of(request.parameters()).outside()) {
      names.addAll(List.of(KafkaEngine.CLIENT.name(), KafkaEngine.TLS.name()));
    }
    return names;
  }
}
