package io.upm.records.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TypedTimeTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "2027-01-02T15:04:00Z",
        "'2027-01-02 15:04 utc'",
        "2027-01-02 16:04:00.000+01",
        "2027-01-02 10:04 -0500",
        "2027–01–02 16:04 Europe/Berlin",
        "2027-01-02 16:04 cet",
        "2027-01-02 16:04:00 +0100 CET",
        "Sat Jan  2 15:04:00 UTC 2027"
      })
  void readsATime(String text) {
    assertThat(TypedTime.parse(text)).contains(Instant.parse("2027-01-02T15:04:00Z"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2027-01-02 15:04",
        "2027-01-02 15:04 CST",
        "2027-01-02 03:04 PM",
        "2027-01-02 15:04 UTC+1",
        "2027-02-30T15:04Z",
        "2027-10-31 02:30 Europe/Berlin",
        "01/02/2027 15:04Z"
      })
  void guessesNoTime(String text) {
    assertThat(TypedTime.parse(text)).isEmpty();
  }
}
