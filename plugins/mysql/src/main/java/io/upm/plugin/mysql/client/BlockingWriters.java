package io.upm.plugin.mysql.client;

import io.upm.spi.PluginException;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.topology.Nodes;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds and disconnects the writers that keep a switchover from making the source read-only. The
 * source's agent does that, because the topology's account may not kill a user with {@code
 * SYSTEM_USER}, such as the provisioning user.
 */
public final class BlockingWriters {
  /** The scope after the deadline of the wait. */
  public static final String ALL = "all";

  /**
   * The scope if no long write was observed. It spares a migration that a failed observation has
   * missed.
   */
  public static final String RECENT = "recent";

  private static final Duration MAX_RECENT_AGE = Duration.ofSeconds(15);
  private static final String REQUEST = "disconnectWriters";

  private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(4);

  /** A writing statement holds the global lock, but an idle transaction doesn't. */
  private static final String WRITE_LOCKS =
      """
      SELECT processlist_id AS id, COALESCE(processlist_time, 0) AS seconds FROM performance_schema.metadata_locks
      JOIN performance_schema.threads ON thread_id = owner_thread_id
      WHERE lock_status = 'GRANTED' AND processlist_id IS NOT NULL
        AND (lock_type = 'SHARED_NO_READ_WRITE' OR object_type = 'GLOBAL' AND lock_type = 'INTENTION_EXCLUSIVE' AND processlist_time >= %d)
      """;

  /** This is for servers without the performance schema. */
  private static final String WRITES =
      """
      SELECT id, time AS seconds FROM information_schema.processlist WHERE time >= %d
        AND LEFT(info, 99) REGEXP '^[[:space:]]*(insert|update|delete|replace|load|alter|create|optimize)'
      """;

  private BlockingWriters() {}

  /** Returns the age of each session's write or table lock, by session id. */
  public static Map<String, Duration> ages(MysqlSession session, int minimumSeconds)
      throws SQLException {
    var ages = new TreeMap<String, Duration>();
    for (String sql : List.of(WRITE_LOCKS, WRITES)) {
      for (Map<String, String> row : session.rowsIfAllowed(sql.formatted(minimumSeconds))) {
        ages.put(
            row.getOrDefault("id", ""),
            Duration.ofSeconds(Long.parseLong(row.getOrDefault("seconds", "0"))));
      }
    }
    return ages;
  }

  /** Uses the topology's own session if the source has no agent, or its agent fails. */
  public static void disconnect(String scope, String source, Nodes nodes, MysqlSession session)
      throws SQLException {
    try {
      nodes.control(nodes.find(source).orElseThrow(), Map.of(REQUEST, scope));
    } catch (PluginException e) {
      disconnect(scope, session);
    }
  }

  private static void disconnect(String scope, MysqlSession session) throws SQLException {
    Map<String, Duration> ages = ages(session, /* minimumSeconds= */ 0);
    if (scope.equals(ALL)
        || ages.values().stream().allMatch(age -> age.compareTo(MAX_RECENT_AGE) <= 0)) {
      // KILL QUERY would acknowledge a commit that waits for a replica.
      MysqlClients.disconnect(session, ages.keySet());
    }
  }

  /** Answers the topology's request in the agent. Returns empty for any other request. */
  public static Optional<Map<String, String>> answer(
      Instance instance, Accounts accounts, Map<String, String> request) {
    String scope = request.get(REQUEST);
    if (scope == null) {
      return Optional.empty();
    }
    try (MysqlSession session =
        MysqlSession.open(MysqlLogin.administrator(instance, accounts), SESSION_TIMEOUT)) {
      disconnect(scope, session);
      return Optional.of(Map.of());
    } catch (SQLException e) {
      throw MysqlFailure.queryFailed(e);
    }
  }
}
