package io.upm.operations.planner;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RefusedTimesTest {
  @ParameterizedTest
  @CsvSource({
    "2027-01-02 15:04, it has no time zone",
    "2027-01-02, it has no time of day",
    "2027-01-02 15:04 CST, CST is ambiguous or unknown",
    "2027-01-02 15:04 UTC+1, either ahead of UTC or behind it",
    "2027-01-02 15:04 Europe/Berln, there is no time zone Europe/Berln",
    "2027-02-30T15:04Z, there is no such date or time",
    "2027-10-31 02:30 Europe/Berlin, 'occurs twice, at +02:00 and at +01:00'",
    "2027-03-28 02:30 Europe/Berlin, daylight saving time skips it"
  })
  void aRefusalSaysWhyAndWhatToType(String typed, String reason) {
    assertThatThrownBy(() -> StandbyControlPlanner.parseUntil(typed, Instant.MAX))
        .hasMessageContainingAll(typed, reason, "such as");
  }
}
