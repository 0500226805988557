package io.upm.plugin.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class RedisReleaseSeriesTest {
  @Test
  void reportsThatAReplicaMayBeTooOldForItsSource() {
    assertThat(RedisReleaseSeries.describeLinkDown("8.6.2", Optional.of("8.8.0")))
        .isEqualTo(
            "it is not connected to its source; Redis 8.6.2 may not be able to read what 8.8.0 sends");
    assertThat(RedisReleaseSeries.describeLinkDown("8.6.2", Optional.of("8.6.9")))
        .doesNotContain("able");
    assertThat(RedisReleaseSeries.describeLinkDown("8.6.2", Optional.of("7.4.0")))
        .doesNotContain("able");
  }
}
