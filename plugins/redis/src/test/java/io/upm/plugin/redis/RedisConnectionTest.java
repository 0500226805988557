package io.upm.plugin.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.engine.ConnectionProfile;
import io.upm.spi.engine.ConnectionRequest;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedisConnectionTest {
  @ParameterizedTest
  @CsvSource({
    "replication, false, OFF, redis://db:6379",
    "replication, true, OFF, rediss://db:6380",
    "cluster, true, OFF, redis://db:6379",
    "cluster, true, ON, rediss://db:6380"
  })
  void offersTlsWhereEveryRedirectionKeepsIt(
      String mode, boolean certificate, String required, String uri) {
    ConnectionProfile profile =
        RedisConnection.profile(
            new ConnectionRequest(
                "db", Map.of(), mode, Map.of("require_tls", required), certificate, "admin", ""));

    assertThat(profile.entries()).containsEntry(ConnectionProfile.URI, uri);
    assertThat(uri).endsWith(":" + profile.port());
    assertThat(profile.requiresTls()).isEqualTo(required.equals("ON"));
  }

  @Test
  void aClusterWithTlsOnItsBusPointsClientsToTls() {
    ConnectionProfile profile =
        RedisConnection.profile(
            new ConnectionRequest(
                "db", Map.of(), "cluster", Map.of("peer_tls", "ON"), true, "admin", ""));

    assertThat(profile.entries())
        .containsEntry(ConnectionProfile.URI, "rediss://db:6380")
        .containsEntry("cluster.nodes", "db:6380");
    assertThat(profile.requiresTls()).isFalse();
  }

  @Test
  void sentinelsAreReachedWithTlsOnlyIfTheyHavePeerTls() {
    ConnectionProfile profile =
        RedisConnection.sentinelProfile(
            new ConnectionRequest(
                "watch", Map.of(), "", Map.of(), /* hasCertificate= */ true, "admin", ""));

    assertThat(profile.entries())
        .containsEntry(ConnectionProfile.URI, "redis://watch:26379")
        .containsEntry("sentinel.nodes", "watch:26379");
    var withTls =
        new ConnectionRequest("watch", Map.of(), "", Map.of("peer_tls", "ON"), true, "admin", "");
    assertThat(RedisConnection.sentinelProfile(withTls).entries())
        .containsEntry(ConnectionProfile.URI, "rediss://watch:26379");
  }
}
