package io.upm.cli.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangeSignalTest {
  @ParameterizedTest
  @CsvSource({"0, 2", "6, 2", "30, 10", "3600, 15"})
  void pollsLessOftenTheLongerNothingChanges(int unchanged, int interval) {
    assertThat(ChangeSignal.pollInterval(Duration.ofSeconds(unchanged))).hasSeconds(interval);
  }
}
