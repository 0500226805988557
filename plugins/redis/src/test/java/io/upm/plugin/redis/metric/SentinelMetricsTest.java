package io.upm.plugin.redis.metric;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.redis.client.RedisInfo;
import org.junit.jupiter.api.Test;

class SentinelMetricsTest {
  @Test
  void reportsEachSourceThatItWatches() {
    RedisInfo info =
        RedisInfo.parse(
            """
            # Sentinel
            sentinel_masters:2
            sentinel_tilt:0
            master0:name=sessions,status=ok,address=sessions-0.svc:6379,slaves=2,sentinels=3
            master1:name=carts,status=odown,address=10.0.0.7:6379,slaves=0,sentinels=1
            """);

    assertThat(SentinelMetrics.samples(info))
        .extracting(sample ->
            "%s%s %.0f".formatted(sample.family().name(), sample.labels(), sample.value()))
        .containsExactlyInAnyOrder(
            "redis_sentinel_up[] 1",
            "redis_sentinel_source_up[sessions] 1",
            "redis_sentinel_replicas[sessions] 2",
            "redis_sentinel_sentinels[sessions] 3",
            "redis_sentinel_source_up[carts] 0",
            "redis_sentinel_replicas[carts] 0",
            "redis_sentinel_sentinels[carts] 1");
  }
}
