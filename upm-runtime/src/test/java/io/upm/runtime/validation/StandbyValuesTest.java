package io.upm.runtime.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.api.StandbyOfSpec;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StandbyValuesTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "2027-01-02T15:04:00Z",
        " 2027-01-02 15:04 utc ",
        "'2027–01–02 16:04:00+01'",
        "2027-01-02 10:04:00.000 -0500"
      })
  void aTimeIsReadAsPeopleTypeIt(String typed) {
    assertThat(until(typed)).contains(Instant.parse("2027-01-02T15:04:00Z"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"2027-01-02 15:04:00", "2027-01-02", "yesterday", "1970-01-01T00:00:00Z"})
  void anUncertainTimeIsRefused(String typed) {
    assertThat(until(typed)).isEmpty();
  }

  private static Optional<Instant> until(String typed) {
    return new StandbyValues(
            new StandbyOfSpec("s3://b-1/shop/orders", null, null, null, typed, null))
        .until();
  }
}
