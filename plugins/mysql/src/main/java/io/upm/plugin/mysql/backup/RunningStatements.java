package io.upm.plugin.mysql.backup;

import io.upm.plugin.mysql.client.MysqlSession;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Polls the clients' statements, and notices those that outlast one poll. Not thread-safe. */
final class RunningStatements {
  static final String WAITS_FOR_GLOBAL_LOCK = "Waiting for global read lock";

  /** An applier's time is its lag. */
  private static final String STATEMENTS =
      """
      SELECT id, user, time, state, LEFT(info, 99) AS start, CONCAT(id, ':', CRC32(info)) AS identity FROM information_schema.processlist
      WHERE info IS NOT NULL AND id <> CONNECTION_ID() AND user <> 'system user' AND NOT state <=> 'User lock' ORDER BY time DESC
      """;

  private static final Pattern WRITE =
      Pattern.compile("(?i)\\s*(insert|update|delete|replace|load|commit|flush)\\b");

  private Set<String> previous = Set.of();

  /**
   * @param isLastingQuery whether it was running at the previous poll too, and isn't known to write
   */
  record Statement(String id, String user, long seconds, String state, boolean isLastingQuery) {}

  /** Returns the oldest statement first. */
  List<Statement> poll(MysqlSession session) throws SQLException {
    List<Map<String, String>> rows = session.rows(STATEMENTS);
    List<Statement> statements = rows.stream().map(this::parse).toList();
    previous = rows.stream().map(row -> row.get("identity")).collect(Collectors.toSet());
    return statements;
  }

  private Statement parse(Map<String, String> row) {
    String state = row.getOrDefault("state", "");
    boolean writes =
        state.equals(WAITS_FOR_GLOBAL_LOCK)
            || WRITE.matcher(row.getOrDefault("start", "")).lookingAt();
    return new Statement(
        row.getOrDefault("id", ""),
        row.getOrDefault("user", ""),
        Long.parseLong(row.getOrDefault("time", "0")),
        state,
        !writes && previous.contains(row.getOrDefault("identity", "")));
  }
}
