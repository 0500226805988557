package io.upm.plugin.mysql.action;

import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.Sql;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** A user table. */
record CheckedTable(String schema, String name) {
  private static final String USER_TABLES =
      "SELECT table_schema AS db, table_name AS name FROM information_schema.tables"
          + " WHERE table_type = 'BASE TABLE' AND table_schema NOT IN"
          + " ('mysql', 'sys', 'information_schema', 'performance_schema', 'ndbinfo')"
          + " ORDER BY table_schema, table_name";

  static List<CheckedTable> all(MysqlSession session) throws SQLException {
    return session.rows(USER_TABLES).stream()
        .map(row -> new CheckedTable(row.getOrDefault("db", ""), row.getOrDefault("name", "")))
        .toList();
  }

  /**
   * Runs {@code CHECK TABLE}, which reads the table and its indexes.
   *
   * @return the damage; empty if there is none, or the storage engine doesn't support the check
   */
  Optional<String> check(MysqlSession session) throws SQLException {
    // There is one row per finding, and a last one with the overall status. An engine without the
    // check returns a note (manual, 15.7.3.2).
    return session.rows("CHECK TABLE " + quoted()).stream()
        .filter(CheckedTable::reportsDamage)
        .map(row -> row.getOrDefault("msg_text", ""))
        .reduce((one, other) -> one + "; " + other);
  }

  long countRows(MysqlSession session) throws SQLException {
    return session
        .row("SELECT COUNT(*) AS number FROM " + quoted() + Sql.NOT_A_VIEW)
        .map(row -> Long.parseLong(row.get("number")))
        .orElse(0L);
  }

  private static boolean reportsDamage(Map<String, String> row) {
    String text = row.getOrDefault("msg_text", "");
    return switch (row.getOrDefault("msg_type", "").toLowerCase(Locale.ROOT)) {
      case "error", "warning" -> true;
      case "status" -> !text.equals("OK") && !text.contains("up to date");
      default -> false;
    };
  }

  private String quoted() {
    return Sql.quoted(schema) + "." + Sql.quoted(name);
  }

  @Override
  public String toString() {
    return schema + "." + name;
  }
}
