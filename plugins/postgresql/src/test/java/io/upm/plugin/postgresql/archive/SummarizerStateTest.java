package io.upm.plugin.postgresql.archive;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class SummarizerStateTest {
  private static SummarizerState reading(long timeline, String position) {
    return new SummarizerState(3, timeline, position, false);
  }

  @Test
  void failsWithoutProgressOnAnOldTimeline() {
    assertThat(reading(1, "0/3004ED8").isFailing(Optional.of(reading(1, "0/3004ED8")))).isTrue();
  }

  @Test
  void mayCatchUpOnAnOldTimeline() {
    assertThat(reading(1, "0/3004ED8").isFailing(Optional.empty())).isFalse();
    assertThat(reading(1, "0/4000000").isFailing(Optional.of(reading(1, "0/3004ED8")))).isFalse();
  }

  @Test
  void mayIdleOnTheCurrentTimeline() {
    assertThat(reading(3, "0/3004ED8").isFailing(Optional.of(reading(3, "0/3004ED8")))).isFalse();
  }

  @Test
  void failsAfterAnErrorOnAnyTimeline() {
    assertThat(new SummarizerState(3, 3, "0/3004ED8", true).isFailing(Optional.empty())).isTrue();
  }
}
