package io.upm.plugin.mysql.dump;

import io.upm.plugin.kit.importing.ImportFindings;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.records.catalog.OmittedRows;
import java.sql.SQLException;
import java.util.List;

/**
 * Names the MEMORY tables. A physical backup lacks their rows, and those of a dump are lost when
 * the restored server starts.
 */
public final class MemoryTables {
  private static final String TABLES =
      "SELECT CONCAT(table_schema, '.', table_name) AS name FROM information_schema.tables WHERE engine = 'MEMORY' AND table_type = 'BASE TABLE' ORDER BY 1";

  private MemoryTables() {}

  public static OmittedRows find(MysqlSession session) throws SQLException {
    List<String> names =
        session.rows(TABLES).stream().map(row -> row.getOrDefault("name", "")).toList();
    return new OmittedRows(OmittedRows.Kind.MEMORY, names.size(), ImportFindings.list(names));
  }

  /** Returns a clause for the result of a backup, or nothing. */
  public static String describeLoss(OmittedRows rows) {
    return rows.count() == 0
        ? ""
        : "; these MEMORY tables will be empty after a restore: " + rows.names();
  }
}
