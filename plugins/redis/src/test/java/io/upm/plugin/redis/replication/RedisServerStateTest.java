package io.upm.plugin.redis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.redis.client.RedisInfo;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedisServerStateTest {
  /** redis.conf: "Setting one or the other to 0 disables the feature." */
  @ParameterizedTest
  @CsvSource({"0, 0", "3, 1", "4, 0"})
  void aSourceThatDoesNotCheckItsReplicasInTimeRequiresNoAcks(String lag, int needed) {
    var settings = Map.of("min-replicas-to-write", "1", "min-replicas-max-lag", lag);

    assertThat(
            RedisServerState.of(
                    RedisInfo.parse("role:master"), settings, RedisServerState.Hold.NONE)
                .requiredReplicas())
        .isEqualTo(needed);
  }

  @Test
  void oneThatIsGivenAllDataDoesNotReadItsOwn() {
    String replica = "role:slave\r\nmaster_host:a\r\nmaster_port:1\r\nloading:1\r\n";

    assertThat(
            RedisServerState.of(RedisInfo.parse(replica), Map.of(), RedisServerState.Hold.NONE)
                .isLoading())
        .isTrue();
    assertThat(
            RedisServerState.of(
                    RedisInfo.parse(replica + "master_sync_in_progress:1"),
                    Map.of(),
                    RedisServerState.Hold.NONE)
                .isLoading())
        .isFalse();
  }
}
