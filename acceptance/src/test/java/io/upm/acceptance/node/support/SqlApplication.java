package io.upm.acceptance.node.support;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/** Gives the SQL bystanders their connections and their engine's dialect. */
public interface SqlApplication {
  /** This is longer than any statement of a bystander. */
  Duration SOCKET_TIMEOUT = Duration.ofMinutes(1);

  /** Connects to the database that has the table {@code numbered}, on the primary. */
  Connection connect() throws SQLException;

  /** Returns a condition that is true, and takes that long to evaluate. */
  String slowCondition(Duration duration);

  /** Returns a statement that limits the session's waits for table locks. */
  String setLockTimeout(Duration timeout);

  boolean isLockTimeout(SQLException error);

  default void execute(String... statements) throws SQLException {
    try (var connection = connect();
        var statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  default Set<Long> queryIds(String query) throws SQLException {
    var ids = new HashSet<Long>();
    try (var connection = connect();
        var statement = connection.createStatement();
        var rows = statement.executeQuery(query)) {
      while (rows.next()) {
        ids.add(rows.getLong(1));
      }
    }
    return ids;
  }
}
