package io.upm.plugin.mysql.backup.pitr;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.mysql.client.GtidSet;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BinlogRecoveryTargetTest {
  private static final String GTID = "3e11fa47-71ca-11e1-9e33-c80aa9429562:23";

  @ParameterizedTest
  @CsvSource({
    "2026-11-22T10:15:00Z, 2026-11-22T10:15:00Z",
    "2026-11-22T10:15:00.123456+02:00, 2026-11-22T08:15:00.123456Z",
    "2026-11-22 11:15:00 CET, 2026-11-22T10:15:00Z",
    " 2026-11-22t10:15:00z , 2026-11-22T10:15:00Z"
  })
  void aTimeHasItsZoneWithIt(String text, Instant time) {
    assertThat(BinlogRecoveryTarget.parse(text)).contains(new BinlogRecoveryTarget.Time(time));
  }

  @Test
  void aTargetCanBeOneTransaction() {
    assertThat(BinlogRecoveryTarget.parse(GTID))
        .contains(new BinlogRecoveryTarget.Transaction(GtidSet.parse(GTID)));
  }

  @Test
  void aTargetCanBeAbsent() {
    assertThat(BinlogRecoveryTarget.parse(null)).isEmpty();
    assertThat(BinlogRecoveryTarget.parse(" ")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-11-22T10:15:00",
        "2026-11-22 10:15:00 CST",
        "yesterday",
        GTID + "-24",
        GTID + ",4a6f3b1c-0000-11ee-8000-0242ac120002:1",
        "3e11fa47-71ca-11e1-9e33-c80aa9429562"
      })
  void allElseIsRefused(String text) {
    assertThatThrownBy(() -> BinlogRecoveryTarget.parse(text))
        .hasMessageStartingWith("spec.parameters.until: \"%s\" is not allowed: ".formatted(text))
        .hasMessageEndingWith(
            "use a time such as 2026-11-22T10:15:00Z, or one transaction such as " + GTID);
  }

  @Test
  void aRefusalSaysWhatTheTimeLacks() {
    assertThatThrownBy(() -> BinlogRecoveryTarget.parse("2026-11-22T10:15:00"))
        .hasMessageContaining("it has no time zone");
  }
}
