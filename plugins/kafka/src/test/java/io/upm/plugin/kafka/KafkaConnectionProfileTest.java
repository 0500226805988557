package io.upm.plugin.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.engine.ConnectionProfile;
import io.upm.spi.engine.ConnectionRequest;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class KafkaConnectionProfileTest {
  @Test
  void aSetWithACertificateIsReachedWithTlsAndScram() {
    ConnectionProfile profile =
        KafkaConnectionProfile.profile(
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
  void exposedServicesHaveOnlyThePortsThatOutsideClientsMayUse() {
    assertThat(internalPorts(Map.of())).isEmpty();
    assertThat(internalPorts(Map.of("require_tls", "ON")))
        .containsExactlyInAnyOrder("kafka", "outside");
    assertThat(internalPorts(Map.of("superuser_from_outside", "OFF")))
        .containsExactlyInAnyOrder("kafka", "kafka-tls");
  }

  private static Set<String> internalPorts(Map<String, String> parameters) {
    return KafkaConnectionProfile.profile(
            new ConnectionRequest("events", Map.of(), "combined", parameters, true, "admin", ""))
        .internalPorts();
  }

  @Test
  void aSetWithoutSaslNamesNoMechanism() {
    ConnectionProfile profile =
        KafkaConnectionProfile.profile(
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
