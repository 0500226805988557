package io.upm.records.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ExponentialBackoffTest {
  @Test
  void doublesUpToItsMaximum() {
    var backoff = new ExponentialBackoff(Duration.ofSeconds(1), Duration.ofSeconds(5));

    assertThat(IntStream.of(0, 1, 2, 3, 4, 65, Integer.MAX_VALUE).mapToObj(backoff::delayAfter))
        .map(Duration::toSeconds)
        .containsExactly(1L, 1L, 2L, 4L, 5L, 5L, 5L);
  }
}
