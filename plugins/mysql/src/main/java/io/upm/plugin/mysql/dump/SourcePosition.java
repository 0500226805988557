package io.upm.plugin.mysql.dump;

import io.upm.plugin.kit.client.SqlSession;
import java.sql.SQLException;
import java.util.Map;

/** A position in the source's binary log. */
public record SourcePosition(String file, long offset) {
  private static final int SYNTAX_ERROR = 1064;

  /** Returns the end of the log. MySQL 8.2 has renamed the statement. */
  public static SourcePosition current(SqlSession source) throws SQLException {
    Map<String, String> row;
    try {
      row = source.row("SHOW BINARY LOG STATUS").orElseThrow();
    } catch (SQLException e) {
      if (e.getErrorCode() != SYNTAX_ERROR) {
        throw e;
      }
      row = source.row("SHOW MASTER STATUS").orElseThrow();
    }
    return new SourcePosition(
        row.getOrDefault("file", ""), Long.parseLong(row.getOrDefault("position", "")));
  }
}
