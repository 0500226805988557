package io.upm.plugin.postgresql.metric;

import io.upm.plugin.kit.metric.LockWaitAdvice;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds what will harm a running server, and says what to do. The messages contain no changing
 * numbers, because each change of a message is reported at once. Has no side effects.
 */
final class HealthWarnings {
  private static final double GIB = 1 << 30;
  private static final double HOUR = 3600;

  private HealthWarnings() {}

  /**
   * Returns messages by topic.
   *
   * @param bloat the rows of {@link MetricQuery#BLOAT} by database
   */
  static Map<String, String> of(
      Map<MetricQuery, List<Map<String, String>>> results, Map<String, Map<String, String>> bloat) {
    var warnings = new TreeMap<String, String>();
    for (Map<String, String> row : results.getOrDefault(MetricQuery.DATABASES, List.of())) {
      // Autovacuum starts freezing at that age. Writes stop at two billion.
      if (Math.max(number(row, "xids"), number(row, "multixacts"))
          > Math.clamp(2 * number(row, "freeze"), 1e9, 1.5e9)) {
        warnings.putIfAbsent(
            "wraparound",
            ("database %s has used half of its transaction ids, and stops accepting"
                    + " writes before they wrap around. End old transactions, drop unused slots,"
                    + " then run VACUUM in it")
                .formatted(row.get("label")));
      }
      if (number(row, "checksum_failures") > 0) {
        warnings.putIfAbsent(
            "checksums",
            ("database %s has corrupt pages, which the log lists. Re-clone this unit, or"
                    + " restore a backup")
                .formatted(row.get("label")));
      }
    }
    for (Map<String, String> row : results.getOrDefault(MetricQuery.SESSIONS, List.of())) {
      if (number(row, "longest") > HOUR) {
        warnings.put(
            "transaction",
            ("a transaction has been open for more than an hour, and keeps dead rows"
                    + " from being removed. End it, or run SELECT pg_terminate_backend(%s)")
                .formatted(row.get("pid")));
      }
      if (number(row, "stuck") > 0) {
        warnings.putAll(LockWaitAdvice.FINDING);
      }
      if (number(row, "prepared") > HOUR) {
        warnings.put(
            "prepared",
            "a transaction in pg_prepared_xacts has been prepared for more than an"
                + " hour. Run COMMIT PREPARED or ROLLBACK PREPARED");
      }
    }
    results.getOrDefault(MetricQuery.SLOTS, List.of()).stream()
        .filter(HealthWarnings::isAbandoned)
        .findFirst()
        .ifPresent(row ->
            warnings.put(
                "slot",
                ("replication slot %1$s has no consumer, and its WAL has been or will be"
                        + " removed. Start its consumer, or run SELECT"
                        + " pg_drop_replication_slot('%1$s')")
                    .formatted(row.get("label"))));
    new TreeMap<>(bloat)
        .forEach((database, row) -> {
          if (number(row, "waste") > Math.max(GIB, number(row, "size") / 2)) {
            warnings.putIfAbsent(
                "bloat",
                ("more than half of the table space in database %s is bloat, most of it in"
                        + " %s. Lower autovacuum_vacuum_scale_factor. VACUUM FULL reclaims the space,"
                        + " but locks the table while it runs")
                    .formatted(database, row.get("worst")));
          }
        });
    return warnings;
  }

  private static boolean isAbandoned(Map<String, String> slot) {
    double threshold =
        slot.getOrDefault("safe", "").isEmpty() ? GIB : Math.min(GIB, number(slot, "safe"));
    return number(slot, "active") == 0
        && (number(slot, "lost") == 1 || number(slot, "kept") > threshold);
  }

  private static double number(Map<String, String> row, String column) {
    String text = row.getOrDefault(column, "");
    return text.isEmpty() ? 0 : Double.parseDouble(text);
  }
}
