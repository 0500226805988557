package io.upm.plugin.mysql.dump;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.mysql.client.Sql;
import java.sql.SQLException;
import java.util.List;
import java.util.function.BiPredicate;

/** A table that mysqldump can't copy exactly. */
public record DumpedTable(String database, String name) {
  /**
   * mysqldump rounds FLOAT values, writes JSON as text, and converts strings to Unicode, which
   * merges or lacks some characters of other character sets. The server shows an emoji in an ENUM
   * or a SET as a question mark.
   */
  private static final String INEXACT_COLUMNS =
      """
      SELECT DISTINCT table_schema AS db, table_name AS name FROM information_schema.columns JOIN information_schema.tables USING (table_schema, table_name)
      WHERE table_type = 'BASE TABLE' AND engine NOT IN ('MRG_MYISAM', 'FEDERATED')
        AND table_schema NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema')
        AND (data_type IN ('float', 'json') OR column_type LIKE '%?%' OR character_set_name NOT REGEXP '^(utf|ucs2|latin1|ascii|binary)')
      ORDER BY 1, 2\
      """;

  /**
   * Lists such tables.
   *
   * @param scope tests the names of a database and a table
   */
  public static List<DumpedTable> find(SqlSession server, BiPredicate<String, String> scope)
      throws SQLException {
    return server.rows(INEXACT_COLUMNS).stream()
        .map(row -> new DumpedTable(row.getOrDefault("db", ""), row.getOrDefault("name", "")))
        .filter(table -> scope.test(table.database(), table.name()))
        .toList();
  }

  String qualifiedName() {
    return Sql.quoted(database) + "." + Sql.quoted(name);
  }
}
