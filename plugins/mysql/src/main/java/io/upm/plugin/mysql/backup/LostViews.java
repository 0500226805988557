package io.upm.plugin.mysql.backup;

import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.ServerBeside;
import io.upm.plugin.mysql.client.Sql;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds invalid views, which refer to objects that no longer exist. A dump would fail at the first
 * one, so it skips and reports them.
 */
final class LostViews {
  /** The error for an invalid view. */
  private static final int INVALID = 1356;

  private static final String VIEWS =
      "SELECT table_schema AS place, table_name AS name FROM information_schema.views"
          + " WHERE table_schema <> 'sys' ORDER BY table_schema, table_name";

  private LostViews() {}

  /**
   * Lists the views.
   *
   * @param part the scope of the dump; explicitly named tables and views are never skipped
   * @return their qualified names
   */
  static List<String> of(Optional<Part> part, MysqlSession session) throws SQLException {
    var lost = new ArrayList<String>();
    if (part.filter(one -> !one.tables().isEmpty()).isPresent()) {
      return lost;
    }
    for (Map<String, String> view : session.rows(VIEWS)) {
      String place = view.getOrDefault("place", "");
      String name = view.getOrDefault("name", "");
      if (part.map(one -> one.database().equals(place)).orElse(true)
          && isLost(place, name, session)) {
        lost.add(place + "." + name);
      }
    }
    return lost;
  }

  /** Runs the same query as mysqldump. Other errors are left for mysqldump to report. */
  private static boolean isLost(String place, String name, MysqlSession session) {
    session.within(ServerBeside.LIMIT);
    try {
      session.rows("SHOW FIELDS FROM %s.%s".formatted(Sql.quoted(place), Sql.quoted(name)));
      return false;
    } catch (SQLException e) {
      return e.getErrorCode() == INVALID;
    }
  }
}
