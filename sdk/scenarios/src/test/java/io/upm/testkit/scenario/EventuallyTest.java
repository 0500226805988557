package io.upm.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.testkit.DataSafety;
import io.upm.testkit.DataSafetyError;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class EventuallyTest {
  private final AtomicInteger attempts = new AtomicInteger();

  @Test
  void retriesAFailedAssertion() {
    Eventually.holds("the second attempt", () -> attempts.incrementAndGet() == 2);

    assertThat(attempts).hasValue(2);
  }

  @Test
  void neverRetriesALostWrite() {
    assertThatThrownBy(() ->
            Eventually.passes(
                "id 2 is there",
                () ->
                    DataSafety.assertNoWriteLost(
                        "a-0", List.of(2), List.of(attempts.incrementAndGet()))))
        .isInstanceOf(DataSafetyError.class);
  }
}
