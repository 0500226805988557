package io.upm.operations.operation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GrowingPauseTest {
  @ParameterizedTest
  @CsvSource({"0, 100", "2, 100", "10, 500", "3600, 2000"})
  void pausesLongerTheLongerAnOperationTakes(int elapsedSeconds, int pauseMillis) {
    assertThat(GrowingPause.after(Duration.ofSeconds(elapsedSeconds))).hasMillis(pauseMillis);
  }
}
