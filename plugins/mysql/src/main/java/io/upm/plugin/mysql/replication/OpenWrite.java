package io.upm.plugin.mysql.replication;

import io.upm.plugin.mysql.client.MysqlSession;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * A transaction that has changed rows, and has not ended.
 *
 * <p>It is read from InnoDB's status. The server refreshes {@code innodb_trx} only after that table
 * has gone unread for 100 ms (trx0i_s.cc), so a monitor can keep it stale. {@code XA RECOVER} needs
 * a privilege that UPM's account lacks.
 *
 * @param thread its session's id, or 0 for a prepared XA transaction, which outlives its client
 */
record OpenWrite(String thread, long seconds) {
  private static final String NO_THREAD = "0";
  private static final String LIST = "\nLIST OF TRANSACTIONS FOR EACH SESSION:\n";
  private static final String TRUNCATED = "... truncated...\n";
  private static final Pattern ENTRY =
      Pattern.compile(
          "(?m)^---TRANSACTION \\d+, (?:ACTIVE \\D*(\\d{1,18}) sec)?.*\\n(?:mysql tables in use.*\\n)?.*, undo log entries \\d+.*\\n(?:MySQL thread id (\\d+))?");

  static List<OpenWrite> readAll(MysqlSession session) throws SQLException {
    return session
        .row("SHOW ENGINE INNODB STATUS")
        .map(row -> parse(row.getOrDefault("status", "")))
        .orElse(List.of());
  }

  /**
   * The server cuts the list if the status exceeds 1 MB. What is missing may be a prepared
   * transaction.
   */
  static List<OpenWrite> parse(String status) {
    // The sections before the list quote statements that have ended.
    int start = status.lastIndexOf(LIST);
    if (start < 0 || status.startsWith(TRUNCATED, start + LIST.length())) {
      return List.of(new OpenWrite(NO_THREAD, 0));
    }
    return ENTRY
        .matcher(status.substring(start))
        .results()
        .map(entry ->
            new OpenWrite(
                Objects.requireNonNullElse(entry.group(2), NO_THREAD),
                Long.parseLong(Objects.requireNonNullElse(entry.group(1), "0"))))
        .toList();
  }

  boolean isDetached() {
    return thread.equals(NO_THREAD);
  }
}
