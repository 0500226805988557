package io.upm.plugin.postgresql.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BaseBackupTest {
  private static final Instant NOW = Instant.parse("2027-01-15T00:00:00Z");

  @ParameterizedTest
  @ValueSource(strings = {"7d", "1w", "7 days", "168h0m0s"})
  void fullEveryIsAPeriodAsInAUnitSet(String period) {
    assertThat(every(period).oldestBase(NOW).orElseThrow())
        .isBetween(Instant.parse("2027-01-08T00:00:00Z"), Instant.parse("2027-01-08T01:00:00Z"));
  }

  @Test
  void aPeriodThatMayMeanMonthsIsRefused() {
    assertThatThrownBy(() -> every("60m")).hasMessageContainingAll("fullEvery", "months", "14d");
  }

  private static BaseBackup.Parameters every(String period) {
    return new BaseBackup.Parameters("s3://bucket/a", null, null, null, null, null, period);
  }
}
