package io.upm.plugin.redis.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.redis.client.RedisInfo;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class MissedPingDetectorTest {
  private final AtomicLong nanos = new AtomicLong();
  private final MissedPingDetector silence = new MissedPingDetector(nanos::get);

  private boolean after(long millis, String link, long offset, int pingSeconds) {
    nanos.addAndGet(Duration.ofMillis(millis).toNanos());
    var info =
        new RedisInfo(Map.of("master_link_status", link, "slave_read_repl_offset", "" + offset));
    return silence.update(info, () -> Duration.ofSeconds(pingSeconds));
  }

  @Test
  void aPingIsMissedOnceItIsLateAndUntilAnythingComes() {
    assertThat(after(0, "up", 14, 1)).isFalse();
    assertThat(after(1100, "up", 14, 1)).isFalse();
    assertThat(after(100, "up", 14, 1)).isTrue();
    assertThat(after(200, "up", 15, 1)).isFalse();
  }

  @Test
  void aLongerPingIntervalExtendsTheTimeout() {
    after(0, "up", 14, 10);
    assertThat(after(10_000, "up", 14, 10)).isFalse();
    assertThat(after(200, "up", 14, 10)).isTrue();
  }

  @Test
  void timeWithoutAConnectionDoesNotCount() {
    after(0, "up", 14, 1);
    assertThat(after(5000, "down", 14, 1)).isFalse();
    assertThat(silence.isLinked()).isFalse();
    assertThat(after(5000, "up", 14, 1)).isFalse();
  }
}
