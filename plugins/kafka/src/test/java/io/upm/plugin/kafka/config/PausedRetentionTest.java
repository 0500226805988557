package io.upm.plugin.kafka.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PausedRetentionTest {
  @ParameterizedTest
  @ValueSource(strings = {"", "0", "604800000", "99999999999999999"})
  void aValueIsResumedAsItWas(String value) {
    String paused = PausedRetention.pause(value);

    assertThat(PausedRetention.isPaused(paused)).isTrue();
    assertThat(PausedRetention.pause(paused)).as("in a restore of a restore").isEqualTo(paused);
    assertThat(PausedRetention.resume(paused)).isEqualTo(value);
  }

  @ParameterizedTest
  @ValueSource(strings = {"-1", "9223372036854775807"})
  void anEndlessRetentionIsLeftAlone(String value) {
    assertThat(PausedRetention.pause(value)).isEqualTo(value);
    assertThat(PausedRetention.isPaused(value)).isFalse();
  }
}
