package io.upm.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.records.size.TypedSize;
import io.upm.records.time.TypedDuration;
import io.upm.records.time.TypedPeriod;
import java.time.Duration;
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
  @CsvSource({
    "14 days, 14d",
    "1d12h, 36h",
    "336h0m0s, 14d",
    "8 W, 8w",
    "48h, 48h",
    "120m, 120m",
    "2 months, 2 months"
  })
  void normalizesAPeriodOfWholeHours(String text, String period) {
    assertThat(TypedPeriod.normalize(text)).isEqualTo(period);
  }

  @ParameterizedTest
  @CsvSource({
    "14 days, true",
    "99999w, true",
    "60m, false",
    "90min, false",
    "0d, false",
    "2y, false"
  })
  void aPeriodIsAtLeastAnHourAndNeverMonths(String text, boolean isValid) {
    assertThat(TypedPeriod.isValid(text)).isEqualTo(isValid);
  }

  @ParameterizedTest
  @CsvSource({
    "10Gi, 10Gi, 10737418240",
    "10 GB, 10Gi, 10737418240",
    "10g, 10Gi, 10737418240",
    "1.5\u00a0gib, 1.5Gi, 1610612736",
    "10G, 10G, 10000000000",
    "512 mb, 512Mi, 536870912",
    "64k, 64k, 64000",
    "64K, 64Ki, 65536",
    "2 gigabytes, 2Gi, 2147483648"
  })
  void readsASize(String text, String quantity, long bytes) {
    TypedSize size = TypedSize.parse(text).orElseThrow();

    assertThat(size.quantity()).isEqualTo(quantity);
    assertThat(size.bytes().longValueExact()).isEqualTo(bytes);
  }

  @ParameterizedTest
  @CsvSource({
    "10, write 10Gi",
    "512, write 512Mi or 512Gi",
    "500m, write 500Mi",
    "'1,5Gi', a comma may separate decimals or thousands",
    "0Gi, must be more than 0",
    "-1Gi, must be more than 0",
    "'', such as 512Mi"
  })
  void guessesNoSize(String text, String advice) {
    assertThat(TypedSize.parse(text)).isEmpty();
    assertThat(TypedSize.advice(text)).contains(advice);
  }
}
