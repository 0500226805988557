package io.upm.plugin.postgresql.backup;

import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.postgresql.archive.BasePoint;
import io.upm.records.time.TypedTime;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The point at which a recovery ends. Has no side effects.
 *
 * @param text the target as the user wrote it; empty for the end of the backup
 * @param settings the server's recovery settings; the server fails unless it reaches the target
 */
record RecoveryTarget(String text, Map<String, String> settings) {
  static final String LATEST = "latest";
  static final String FORMS =
      "a time with its zone such as 2026-11-22T14:03:59Z, a position such as 0/3000060, xid:NUMBER,"
          + " name:RESTORE-POINT, or latest";

  private static final int MAX_NAME_BYTES = 63;
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSSSSS'+00'", Locale.ROOT);

  /**
   * Parses the parameter {@code until}. A time or position before the backup's end is refused here,
   * because the server would stop at the first commit after that end and report the target as
   * reached.
   */
  static RecoveryTarget of(String text, BasePoint base) {
    if (text.isEmpty() || text.equalsIgnoreCase(LATEST)) {
      return new RecoveryTarget(text.toLowerCase(Locale.ROOT), Map.of());
    }
    if (text.matches("xid: *\\d{1,18}")) {
      // The server would read a leading zero as octal.
      long xid = Long.parseLong(text.substring(4).strip());
      return new RecoveryTarget(text, Map.of("recovery_target_xid", String.valueOf(xid)));
    }
    if (text.matches("name:\\P{Cntrl}+")) {
      String name = text.substring(5).strip();
      require(
          name.getBytes(StandardCharsets.UTF_8).length <= MAX_NAME_BYTES,
          text,
          "a name of at most 63 bytes");
      return new RecoveryTarget(text, Map.of("recovery_target_name", name));
    }
    if (text.matches("\\p{XDigit}{1,8}/\\p{XDigit}{1,8}")) {
      boolean after = Long.compareUnsigned(BasePoint.lsn(text), base.lsn()) >= 0;
      require(after, text, BasePoint.formatLsn(base.lsn()) + " or later, where this backup ends");
      // pg_current_wal_lsn() returns the start of the next record, which must be excluded.
      return new RecoveryTarget(text, Map.of()).beforeRecordAt(BasePoint.lsn(text));
    }
    Instant time = parseTime(text);
    require(!time.isBefore(base.time()), text, base.time() + " or later, when this backup ended");
    return new RecoveryTarget(
        text, Map.of("recovery_target_time", TIME.format(time.atOffset(ZoneOffset.UTC))));
  }

  /** Returns the time of a target that is one. */
  Instant time() {
    return parseTime(text);
  }

  private static Instant parseTime(String text) {
    return TypedTime.parse(text)
        .orElseThrow(() -> Place.wrong("until", text, TypedTime.advice(text, FORMS)));
  }

  private static void require(boolean condition, String text, String allowed) {
    if (!condition) {
      throw Place.wrong("until", text, allowed);
    }
  }

  /** Returns the same request, ending just before the WAL record at a position. */
  RecoveryTarget beforeRecordAt(long lsn) {
    return new RecoveryTarget(
        text,
        Map.of(
            "recovery_target_lsn", BasePoint.formatLsn(lsn), "recovery_target_inclusive", "off"));
  }

  /**
   * Returns the same request, ending just after the WAL record at a position. With an inclusive
   * target, the server would not log that record's time as that of the last completed transaction.
   */
  RecoveryTarget throughRecordAt(long lsn) {
    return beforeRecordAt(lsn + 1);
  }

  /** Returns the same request, ending with the last file. */
  RecoveryTarget atEndOfWal() {
    return new RecoveryTarget(text, Map.of());
  }

  /** Returns the position before which it ends, if it names one. */
  Optional<Long> lsn() {
    return Optional.ofNullable(settings.get("recovery_target_lsn")).map(BasePoint::lsn);
  }

  boolean isEndOfWal() {
    return !text.isEmpty() && settings.isEmpty();
  }

  boolean isTime() {
    return settings.containsKey("recovery_target_time");
  }

  boolean isLatest() {
    return text.equals(LATEST);
  }
}
