package io.upm.plugin.kafka;

import io.upm.spi.engine.ConnectionProfile;
import io.upm.spi.engine.ConnectionRequest;
import io.upm.spi.engine.Port;
import java.util.Map;

/** Describes how clients connect to Kafka. */
final class KafkaConnection {
  private KafkaConnection() {}

  static ConnectionProfile profile(ConnectionRequest request) {
    boolean tls = request.hasCertificate();
    Port port = tls ? KafkaEngine.TLS : KafkaEngine.CLIENT;
    return new ConnectionProfile(
        "kafka",
        request.port(port),
        Map.of(
            "bootstrap-servers",
            request.address(port),
            "security.protocol",
            tls ? "SASL_SSL" : "SASL_PLAINTEXT",
            "sasl.mechanism",
            "SCRAM-SHA-512"),
        /* requiresLogin= */ true,
        request.isEnabled("require_tls"));
  }
}
