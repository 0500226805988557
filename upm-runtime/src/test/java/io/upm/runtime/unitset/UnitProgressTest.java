package io.upm.runtime.unitset;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnitProgressTest {
  private static final UnitProgress NEW = UnitProgress.of(List.of());
  private static final UnitProgress STARTING = new UnitProgress(3, /* allReady= */ false);
  private static final UnitProgress READY = new UnitProgress(3, /* allReady= */ true);

  @Test
  void aNormalStartCausesNoCheck() {
    assertThat(STARTING.mayLackSecret(NEW, Duration.ofMinutes(1))).isFalse();
    assertThat(READY.mayLackSecret(STARTING, Duration.ofMinutes(5))).isFalse();
  }

  @Test
  void aSetThatFallsBackOrStallsIsChecked() {
    assertThat(STARTING.mayLackSecret(READY, Duration.ZERO)).isTrue();
    assertThat(NEW.mayLackSecret(STARTING, Duration.ZERO)).isTrue();
    assertThat(STARTING.mayLackSecret(STARTING, Duration.ofMinutes(3))).isTrue();
  }
}
