package io.upm.plugin.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.engine.ConnectionProfile;
import io.upm.spi.engine.ConnectionRequest;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ElasticsearchConnectionTest {
  private static ConnectionProfile profile(Map<String, String> parameters) {
    return ElasticsearchConnection.profile(
        new ConnectionRequest(
            "search", Map.of(), "cluster", parameters, /* hasCertificate= */ false, "elastic", ""));
  }

  @Test
  void clientsNeedTlsAndALoginByDefault() {
    ConnectionProfile profile = profile(Map.of());

    assertThat(profile.entries()).containsEntry("uri", "https://search:9200");
    assertThat(profile.requiresTls()).isTrue();
    assertThat(profile.requiresLogin()).isTrue();
  }

  @Test
  void followsParametersThatOpenTheServer() {
    ConnectionProfile profile =
        profile(
            Map.of(
                "xpack.security.http.ssl.enabled", "OFF",
                "xpack.security.authc.anonymous.roles", "viewer"));

    assertThat(profile.entries()).containsEntry("uri", "http://search:9200");
    assertThat(profile.requiresTls()).isFalse();
    assertThat(profile.requiresLogin()).isFalse();
  }
}
