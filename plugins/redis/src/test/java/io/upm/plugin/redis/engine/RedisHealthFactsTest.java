package io.upm.plugin.redis.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.redis.client.RedisInfo;
import io.upm.spi.instance.Health;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The replies come from Redis 7.0.15. */
class RedisHealthFactsTest {
  @ParameterizedTest
  @CsvSource({
    "slave, 1, down, -1, false",
    "slave, 1, up, -1, true",
    "slave, 1, down, 3, true",
    "slave, 0, down, -1, true",
    "master, 1, '', 0, true"
  })
  void aReplicaInAClusterIsReadyOnceItHasConnectedToItsMaster(
      String role, String cluster, String link, String downSince, boolean ready) {
    RedisInfo info =
        RedisInfo.parse(
            """
            role:%s
            loading:0
            cluster_enabled:%s
            master_link_status:%s
            master_link_down_since_seconds:%s
            """
                .formatted(role, cluster, link, downSince));

    Health health = RedisHealthFacts.of(info, true);

    assertThat(health.ready()).isEqualTo(ready);
    assertThat(health.reason().isEmpty()).isEqualTo(ready);
  }
}
