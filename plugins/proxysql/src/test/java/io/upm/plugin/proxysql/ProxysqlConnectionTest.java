package io.upm.plugin.proxysql;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.engine.ConnectionProfile;
import io.upm.spi.engine.ConnectionRequest;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProxysqlConnectionTest {
  @Test
  void leadsToTheClientPortAndReportsRequiredTls() {
    ConnectionProfile profile = profile(Map.of("require_tls", "ON"));

    assertThat(profile.entries())
        .containsEntry(ConnectionProfile.URI, "mysql://gate:6033/my%20shop")
        .containsEntry(
            ConnectionProfile.JDBC_URL, "jdbc:mysql://gate:6033/my%20shop?sslMode=REQUIRED");
    assertThat(profile.requiresTls()).isTrue();
    assertThat(profile(Map.of()).requiresTls()).isFalse();
  }

  private static ConnectionProfile profile(Map<String, String> parameters) {
    return new ProxysqlPlugin()
        .connectionProfile(
            new ConnectionRequest(
                "gate", Map.of(), "", parameters, /* hasCertificate= */ true, "app", "my shop"))
        .orElseThrow();
  }
}
