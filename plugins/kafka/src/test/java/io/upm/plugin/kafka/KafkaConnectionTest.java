package io.upm.plugin.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.engine.ConnectionProfile;
import io.upm.spi.engine.ConnectionRequest;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KafkaConnectionTest {
  @Test
  void aSetWithACertificateIsReachedWithTlsAndScram() {
    ConnectionProfile profile =
        KafkaConnection.profile(
            new ConnectionRequest(
                "events",
                Map.of(),
                "combined",
                Map.of("require_tls", "ON"),
                true,
                "shop",
                "orders"));

    assertThat(profile.entries())
        .containsEntry("bootstrap-servers", "events:9093")
        .containsEntry("securityProtocol", "SASL_SSL")
        .containsEntry("saslMechanism", "SCRAM-SHA-512")
        .containsEntry("user", "shop")
        .containsEntry("database", "orders");
    assertThat(profile.requiresTls() && profile.requiresLogin()).isTrue();
  }

  @Test
  void aSetWithoutSaslNamesNoMechanism() {
    ConnectionProfile profile =
        KafkaConnection.profile(
            new ConnectionRequest(
                "events",
                Map.of(),
                "combined",
                Map.of("require_sasl", "false"),
                false,
                "admin",
                ""));

    assertThat(profile.entries())
        .containsEntry("bootstrap.servers", "events:9092")
        .containsEntry("security.protocol", "PLAINTEXT")
        .doesNotContainKeys("sasl.mechanism", "saslMechanism");
    assertThat(profile.requiresLogin()).isFalse();
  }
}
