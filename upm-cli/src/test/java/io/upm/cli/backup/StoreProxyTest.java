package io.upm.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.api.BackupStoreSpec;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StoreProxyTest {
  private static final String ENDPOINT = "https://s3.example.com";

  @Test
  void theEnvironmentOverridesTheProxyOfTheStore() {
    assertThat(proxy(ENDPOINT, Map.of())).contains("cluster");
    assertThat(proxy(ENDPOINT, Map.of("https_proxy", "office:8080"))).contains("office");
    assertThat(proxy(ENDPOINT, Map.of("NO_PROXY", "a, .example.com"))).isEmpty();
    assertThat(proxy("https://localhost:9000", Map.of("HTTPS_PROXY", "office:8080"))).isEmpty();
  }

  private static Optional<String> proxy(String endpoint, Map<String, String> environment) {
    var store =
        new JsonMapper()
            .convertValue(
                Map.of("bucket", "b", "endpoint", ENDPOINT, "proxy", "http://cluster:3128"),
                BackupStoreSpec.class);
    return StoreProxy.find(store, endpoint, URI.create(endpoint), environment)
        .map(InetSocketAddress::getHostString);
  }
}
