package io.upm.agent.supervise;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.instance.Health;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrimaryDrainTest {
  @ParameterizedTest
  @CsvSource({
    "primary, true, 3, 280, 1",
    "source, true, 2, 25, 1",
    "standby, true, 3, 280, 0",
    "primary, false, 3, 280, 0",
    "primary, true, 1, 280, 0",
    "primary, true, 3, 5, 0"
  })
  void onlyAServingPrimaryWithASuccessorAndEnoughTimeWaits(
      String role, boolean ready, int units, int budget, int seconds) {
    var health = new Health(true, ready, role, "", Map.of(), Map.of());

    assertThat(PrimaryDrain.of(Optional.of(health), units, Duration.ofSeconds(budget)))
        .hasSeconds(seconds);
  }
}
