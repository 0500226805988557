package io.upm.plugin.mysql.backup;

import io.upm.plugin.kit.importing.ImportFindings;
import io.upm.plugin.mysql.client.MysqlSession;
import java.sql.SQLException;
import java.util.List;

/** Names the MEMORY tables, whose rows are in no file, and so in no physical backup. */
final class MemoryTables {
  private static final String TABLES =
      "SELECT CONCAT(table_schema, '.', table_name) AS name FROM information_schema.tables WHERE engine = 'MEMORY' ORDER BY 1";

  private MemoryTables() {}

  /** Returns a clause for the result of a backup, or nothing. */
  static String describeLoss(MysqlSession session) throws SQLException {
    List<String> names =
        session.rows(TABLES).stream().map(row -> row.getOrDefault("name", "")).toList();
    return names.isEmpty()
        ? ""
        : "; it lacks the rows of these MEMORY tables, which only a logical-backup has: "
            + ImportFindings.list(names);
  }
}
