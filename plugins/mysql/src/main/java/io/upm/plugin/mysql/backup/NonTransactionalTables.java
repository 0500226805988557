package io.upm.plugin.mysql.backup;

import io.upm.plugin.mysql.client.MysqlSession;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds non-transactional tables, such as MyISAM tables. A dump has their state from when it
 * reaches them, not from when it started (manual, 6.5.4, {@code --single-transaction}).
 */
final class NonTransactionalTables {
  private static final int MAX_LISTED = 10;

  private static final String TABLES =
      "SELECT table_schema AS place, table_name AS name FROM information_schema.tables"
          + " WHERE table_type = 'BASE TABLE' AND engine NOT IN ('InnoDB', 'BLACKHOLE')"
          + " AND table_schema NOT IN"
          + " ('mysql', 'sys', 'information_schema', 'performance_schema')"
          + " ORDER BY table_schema, table_name";

  private NonTransactionalTables() {}

  /**
   * Lists the tables.
   *
   * @param part the scope of the dump; empty for the whole server
   * @return their qualified names, shortened if there are many
   */
  static List<String> of(Optional<DumpScope> part, MysqlSession session) throws SQLException {
    List<String> all =
        session.rows(TABLES).stream()
            .filter(row ->
                part.map(one ->
                        one.includes(row.getOrDefault("place", ""), row.getOrDefault("name", "")))
                    .orElse(true))
            .map(row -> row.get("place") + "." + row.get("name"))
            .toList();
    return all.size() <= MAX_LISTED
        ? all
        : Stream.concat(
                all.stream().limit(MAX_LISTED), Stream.of(all.size() - MAX_LISTED + " more"))
            .toList();
  }
}
