package io.upm.plugin.postgresql.archive;

import io.upm.plugin.postgresql.wal.WalRecords;
import io.upm.records.catalog.CatalogKeys;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;

/**
 * The end of a base backup, which is the earliest point that it can be restored to. Has no side
 * effects.
 *
 * @param generation its {@link ArchiveGeneration}
 * @param lsn the position in the WAL
 * @param time a time that is not before its last commit
 * @param segmentBytes the size of the server's WAL segments
 */
public record BasePoint(
    String generation, long timeline, long lsn, Instant time, long segmentBytes) {
  /** Parses the position in a manifest. */
  public static BasePoint of(Map<String, String> position) {
    return new BasePoint(
        Objects.requireNonNull(position.get(CatalogKeys.GENERATION)),
        Long.parseLong(position.get("timeline")),
        lsn(Objects.requireNonNull(position.get("lsn"))),
        Instant.parse(position.get(CatalogKeys.FROM)),
        Long.parseLong(position.get("segmentBytes")));
  }

  public Map<String, String> position() {
    return Map.of(
        CatalogKeys.GENERATION,
        generation,
        "timeline",
        String.valueOf(timeline),
        "lsn",
        formatLsn(lsn),
        CatalogKeys.FROM,
        time.toString(),
        "segmentBytes",
        String.valueOf(segmentBytes));
  }

  /** Parses an LSN in PostgreSQL's notation, such as {@code 0/3000060}. */
  public static long lsn(String text) {
    int slash = text.indexOf('/');
    return (Long.parseLong(text, 0, slash, 16) << 32)
        | Long.parseLong(text, slash + 1, text.length(), 16);
  }

  public static String formatLsn(long lsn) {
    return WalRecords.formatPosition(lsn);
  }
}
