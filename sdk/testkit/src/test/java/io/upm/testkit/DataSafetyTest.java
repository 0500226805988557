package io.upm.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class DataSafetyTest {
  @Test
  void namesTheMissingWrites() {
    assertThatThrownBy(
            () -> DataSafety.assertNoWriteLost("orders-1", List.of(1, 2, 3), List.of(1, 3, 4)))
        .isInstanceOf(DataSafetyError.class)
        .hasMessage("orders-1 lacks 1 of 3 acknowledged writes, among them [2].");
  }

  @Test
  void acceptsWritesThatWereNeverAcknowledged() {
    assertThatCode(() -> DataSafety.assertNoWriteLost("orders-1", List.of(1), List.of(1, 2)))
        .doesNotThrowAnyException();
  }

  @Test
  void reportsAFailedAssertionAsADataSafetyError() {
    assertThatThrownBy(() ->
            DataSafety.verify(
                "one server is writable", () -> assertThat(List.of("a", "b")).hasSize(1)))
        .isInstanceOf(DataSafetyError.class)
        .hasMessageStartingWith("Expected that one server is writable:");
  }

  @Test
  void reportsATimeoutAsADataSafetyError() {
    assertThatThrownBy(() ->
            DataSafety.verify(
                "the rows arrive",
                () -> {
                  throw new TimeoutException("30 s have passed");
                }))
        .isInstanceOf(DataSafetyError.class)
        .hasCauseInstanceOf(TimeoutException.class);
  }
}
