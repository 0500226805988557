package io.upm.plugin.router;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.engine.ConnectionProfile;
import io.upm.spi.engine.ConnectionRequest;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RouterConnectionTest {
  @Test
  void leadsToTheRouteForWrites() {
    ConnectionProfile profile =
        new MysqlRouterPlugin()
            .connectionProfile(
                new ConnectionRequest(
                    "router", Map.of(), "", Map.of(), /* hasCertificate= */ false, "app", "shop"))
            .orElseThrow();

    assertThat(profile.port()).isEqualTo(6446);
    assertThat(profile.entries()).containsEntry(ConnectionProfile.URI, "mysql://router:6446/shop");
  }
}
