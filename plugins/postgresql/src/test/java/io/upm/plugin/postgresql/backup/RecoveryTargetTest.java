package io.upm.plugin.postgresql.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.postgresql.archive.BasePoint;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecoveryTargetTest {
  private static final BasePoint BASE =
      new BasePoint(
          "life", 1, BasePoint.lsn("1/3000120"), Instant.parse("2026-11-22T02:00:00Z"), 16 << 20);

  @ParameterizedTest
  @CsvSource({
    "2026-11-22T14:03:59.5Z, time, 2026-11-22 14:03:59.500000+00",
    "2026-11-22 15:03:59+01, time, 2026-11-22 14:03:59.000000+00",
    "2026-11-22 14:03:59.123 UTC, time, 2026-11-22 14:03:59.123000+00",
    "2026-11-22T15:03:59+0100, time, 2026-11-22 14:03:59.000000+00",
    "2026-11-22 15:03:59 +0100, time, 2026-11-22 14:03:59.000000+00",
    "2026-11-22 15:03:59 +0100 CET, time, 2026-11-22 14:03:59.000000+00",
    "2026-11-22 19:33:59+05:30, time, 2026-11-22 14:03:59.000000+00",
    "2026-11-22 14:03:59 GMT, time, 2026-11-22 14:03:59.000000+00",
    "2026-11-22 15:03:59.5 CET, time, 2026-11-22 14:03:59.500000+00",
    "2026-11-22 22:03:59 Asia/Shanghai, time, 2026-11-22 14:03:59.000000+00",
    "2026-11-22T14:03Z, time, 2026-11-22 14:03:00.000000+00",
    "1/3000120, lsn, 1/3000120",
    "xid: 0750, xid, 750",
    "name:before the change, name, before the change"
  })
  void isReadAsPeopleWriteIt(String text, String kind, String value) {
    assertThat(RecoveryTarget.of(text, BASE).settings())
        .containsEntry("recovery_target_" + kind, value);
  }

  @ParameterizedTest
  @CsvSource({
    "2026-11-22T14:03:59, a time with its zone",
    "2026-11-22 22:03:59 CST, the zone CST is ambiguous",
    "2027-10-31 02:30:00 Europe/Berlin, daylight saving time repeats",
    "2026-11-22 15:03:59 UTC+1, a time with its zone",
    "2026-13-22 15:03:59Z, a time with its zone",
    "750, xid:NUMBER",
    "name:, name:RESTORE-POINT",
    "2026-11-22T02:59:59+01:00, 2026-11-22T02:00:00Z or later",
    "0/FF000000, 1/3000120 or later"
  })
  void isRefusedWithWhatIsAllowed(String text, String allowed) {
    assertThatThrownBy(() -> RecoveryTarget.of(text, BASE))
        .hasMessageContainingAll("spec.parameters.until", text, allowed);
  }
}
