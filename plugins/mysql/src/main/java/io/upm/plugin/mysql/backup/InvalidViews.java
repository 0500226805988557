package io.upm.plugin.mysql.backup;

import io.upm.plugin.mysql.client.LocalMysql;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.Sql;
import io.upm.plugin.mysql.dump.DumpScope;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds invalid views, which refer to objects that no longer exist. A dump would fail at the first
 * one, so it skips and reports them.
 */
final class InvalidViews {
  /** The error for an invalid view. */
  private static final int INVALID = 1356;

  private static final String VIEWS =
      "SELECT table_schema AS place, table_name AS name FROM information_schema.views"
          + " WHERE table_schema <> 'sys' ORDER BY table_schema, table_name";

  private InvalidViews() {}

  /**
   * Lists the views.
   *
   * @param part the scope of the dump; explicitly named tables and views are never skipped
   * @return their qualified names
   */
  static List<String> of(Optional<DumpScope> part, MysqlSession session) throws SQLException {
    var invalid = new ArrayList<String>();
    if (part.filter(one -> !one.tables().isEmpty()).isPresent()) {
      return invalid;
    }
    for (Map<String, String> view : session.rows(VIEWS)) {
      String database = view.getOrDefault("place", "");
      String name = view.getOrDefault("name", "");
      if (part.map(one -> one.database().equals(database)).orElse(true)
          && isInvalid(database, name, session)) {
        invalid.add(database + "." + name);
      }
    }
    return invalid;
  }

  /** Runs the same query as mysqldump. Other errors are left for mysqldump to report. */
  private static boolean isInvalid(String database, String name, MysqlSession session) {
    session.within(LocalMysql.TIMEOUT);
    try {
      session.rows("SHOW FIELDS FROM %s.%s".formatted(Sql.quoted(database), Sql.quoted(name)));
      return false;
    } catch (SQLException e) {
      return e.getErrorCode() == INVALID;
    }
  }
}
