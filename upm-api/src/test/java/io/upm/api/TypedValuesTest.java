package io.upm.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TypedValuesTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "90m",
        "1h30m",
        "1h30m0s",
        " 90 MIN ",
        "1.5 hours",
        "1 hour, 30 minutes",
        "5400000ms",
        "PT1H30M",
        "90\u00a0minutes"
      })
  void readsADuration(String text) {
    assertThat(TypedDuration.parse(text)).contains(Duration.ofMinutes(90));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "90",
        "1h30",
        "1,5h",
        "-5m",
        "PT-5M",
        "1 month",
        "2y",
        "m",
        "999999999999w",
        "P999999999D"
      })
  void guessesNoDuration(String text) {
    assertThat(TypedDuration.parse(text)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"14 days, 14d", "1d12h, 36h", "336h0m0s, 14d", "8 W, 8w", "48h, 48h", "90m, 90m"})
  void normalizesAPeriodOfWholeHours(String text, String period) {
    assertThat(SetBackupSpec.normalPeriod(text)).isEqualTo(period);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2027-01-02T15:04:00Z", "'2027-01-02 15:04 utc'", "2027-01-02 16:04:00.000+01",
        "2027-01-02 10:04 -0500", "2027–01–02 16:04 Europe/Berlin", "Sat Jan  2 15:04:00 UTC 2027"
      })
  void readsATime(String text) {
    assertThat(TypedTime.parse(text)).contains(Instant.parse("2027-01-02T15:04:00Z"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2027-01-02 15:04",
        "2027-01-02 15:04 CST",
        "2027-02-30T15:04Z",
        "2027-10-31 02:30 Europe/Berlin",
        "01/02/2027 15:04Z"
      })
  void guessesNoTime(String text) {
    assertThat(TypedTime.parse(text)).isEmpty();
  }

  @Test
  void noDamagedTextThrows() {
    var random = new Random(1);
    List<String> valid =
        List.of("1.5h 30m", "P1DT2H", "2027-01-02T15:04:05.5+01:00", "2027-01-02 15:04 Etc/GMT+1");
    String pieces = "0123456789999+-.,: TZPDHMSwdhms/\n\0µ";
    for (int run = 0; run < 20_000; run++) {
      var text = new StringBuilder(valid.get(random.nextInt(valid.size())));
      for (int edit = random.nextInt(4); edit >= 0; edit--) {
        int at = random.nextInt(text.length() + 1);
        String piece = String.valueOf(pieces.charAt(random.nextInt(pieces.length())));
        text.replace(at, at + random.nextInt(2), piece.repeat(random.nextInt(8) == 0 ? 18 : 1));
      }
      assertThatNoException()
          .as("%s", text)
          .isThrownBy(() -> {
            var _ = TypedDuration.parse(text.toString()).map(Duration::toNanos);
            var _ = TypedTime.parse(text.toString());
          });
    }
  }
}
