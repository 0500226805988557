package io.upm.plugin.kafka.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kafka.simulation.KafkaHistory.Omission;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class KafkaSimulationTest {
  /** One history takes a hundred times as long as one of another engine. */
  private static final int HISTORIES = Integer.getInteger("upm.simulation.histories", 4000) / 100;

  @Test
  void nothingIsLostAndEveryHistoryComesToRest() {
    assertThat(firstFailure(Omission.NONE, HISTORIES)).isEmpty();
  }

  @Tag("mutants")
  @ParameterizedTest
  @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
  void eachRuleIsNeeded(Omission omission) {
    assertThat(firstFailure(omission, 100)).isPresent();
  }

  private static Optional<String> firstFailure(Omission omission, int histories) {
    for (int seed = 0; seed < histories; seed++) {
      try {
        new KafkaHistory(seed, omission).live();
      } catch (AssertionError e) {
        return Optional.of("seed %s: %s".formatted(seed, e.getMessage()));
      }
    }
    return Optional.empty();
  }
}
