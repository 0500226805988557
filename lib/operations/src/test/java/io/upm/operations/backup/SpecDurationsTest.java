package io.upm.operations.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.api.BackupScheduleSpec.RetentionSpec;
import io.upm.api.RolloutSpec;
import io.upm.records.time.TypedDuration;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SpecDurationsTest {
  @ParameterizedTest
  @CsvSource({"14 days, 336", "1d12h, 36", "336h0m0s, 336"})
  void aScheduleKeepsBackupsForATypedPeriod(String keepFor, long hours) {
    assertThat(Retention.keepDuration(new RetentionSpec(null, keepFor)))
        .contains(Duration.ofHours(hours));
  }

  @ParameterizedTest
  @ValueSource(strings = {"6m", "120m", "0h", "1 year"})
  void anInvalidRetentionDeletesNothing(String keepFor) {
    assertThat(Retention.keepDuration(new RetentionSpec(null, keepFor)))
        .contains(TypedDuration.MAXIMUM);
  }

  @ParameterizedTest
  @ValueSource(strings = {"90m", "1h30m0s", "1.5 hours", "1 hour, 30 minutes", "5400 SEC"})
  void theSchemaAcceptsAPauseThatTheParserReads(String text) {
    assertThat(text).matches(RolloutSpec.PAUSE_PATTERN);
    assertThat(TypedDuration.parse(text)).contains(Duration.ofMinutes(90));
  }
}
