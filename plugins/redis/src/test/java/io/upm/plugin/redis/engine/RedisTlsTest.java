package io.upm.plugin.redis.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.RedisInstances;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RedisTlsTest {
  private static final String BY_NAME = "cluster-preferred-endpoint-type hostname";

  @TempDir Path root;

  private List<String> lines(String mode, String configuration) throws IOException {
    Instance instance = RedisInstances.anInstance().root(root).mode(mode).build();
    Path certificates = root.resolve("CERT_MOUNT");
    Files.createDirectories(certificates);
    Files.createDirectories(instance.layout().config());
    Files.writeString(certificates.resolve("tls.crt"), "");
    Files.writeString(certificates.resolve("tls.key"), "");
    Files.writeString(RedisDataLayout.of(instance).configuration(), configuration);
    return new RedisTls(user -> Optional.empty()).lines(instance);
  }

  /**
   * The certificate has no IP addresses, so clients that verify it must be redirected to hostnames.
   */
  @Test
  void clientsOfAClusterAreSentOnToNamesThatTheCertificateHas() throws IOException {
    assertThat(lines(RedisEngine.CLUSTER_MODE, "")).contains("tls-port 6380", BY_NAME);
    assertThat(lines(RedisEngine.CLUSTER_MODE, "cluster-preferred-endpoint-type ip\n"))
        .as("somebody wants it otherwise")
        .doesNotContain(BY_NAME);
    assertThat(lines(RedisEngine.REPLICATION_MODE, ""))
        .contains("tls-port 6380")
        .doesNotContain(BY_NAME);
  }
}
