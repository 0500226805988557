package io.upm.plugin.kafka.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KafkaSettingsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "ssl.client.auth",
        "ssl_enabled_protocols",
        "ssl_cipher_suites",
        "sasl_enabled_mechanisms",
        "sasl.oauthbearer.jwks.endpoint.url",
        "listener.name.tls.ssl.client.auth",
        "listener.name.client.max.connections",
        "zookeeper_connect"
      })
  void aSettingThatUpmDoesNotApplyIsCalledUnsupported(String name) {
    assertThat(KafkaSettings.insteadOf(name).orElseThrow())
        .contains("not supported")
        .doesNotContain("UPM sets");
  }

  @ParameterizedTest
  @ValueSource(strings = {"advertised.listeners", "log_dirs", "node.id", "ssl.keystore.location"})
  void aSettingOfUpmsOwnIsCalledThat(String name) {
    assertThat(KafkaSettings.insteadOf(name)).contains("leave it out, as UPM sets it");
  }
}
