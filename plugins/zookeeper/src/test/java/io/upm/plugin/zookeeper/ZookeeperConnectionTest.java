package io.upm.plugin.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.engine.ConnectionProfile;
import io.upm.spi.engine.ConnectionRequest;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ZookeeperConnectionTest {
  private static ConnectionProfile profile(boolean hasCertificate, Map<String, String> parameters) {
    return ZookeeperConnection.profile(
        new ConnectionRequest(
            "locks", Map.of(), "ensemble", parameters, hasCertificate, "admin", ""));
  }

  @Test
  void anybodyMayConnectByDefault() {
    ConnectionProfile profile = profile(/* hasCertificate= */ false, Map.of());

    assertThat(profile.entries()).containsEntry("uri", "locks:2181").containsEntry("ssl", "false");
    assertThat(profile.requiresLogin()).isFalse();
    assertThat(profile.requiresTls()).isFalse();
  }

  @Test
  void followsTheCertificateAndTheParameters() {
    ConnectionProfile profile =
        profile(/* hasCertificate= */ true, Map.of("require_sasl", "true", "require_tls", "ON"));

    assertThat(profile.entries()).containsEntry("uri", "locks:2281").containsEntry("ssl", "true");
    assertThat(profile.requiresLogin()).isTrue();
    assertThat(profile.requiresTls()).isTrue();
  }
}
