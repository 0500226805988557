package io.upm.plugin.mysql.replication;

import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.topology.Decision.WaitFor;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Finds what would keep a switchover's clients waiting, before any of them is held. */
final class SwitchoverObstacles {
  /**
   * All writers queue behind {@code SET GLOBAL super_read_only}, so it waits for a statement only
   * this long.
   */
  static final int WRITE_SECONDS = 2;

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

  /** It makes {@code STOP REPLICA} fail. */
  private static final String BACKUP_LOCK =
      """
      SELECT processlist_id FROM performance_schema.metadata_locks
      JOIN performance_schema.threads ON thread_id = owner_thread_id
      WHERE lock_status = 'GRANTED' AND processlist_id IS NOT NULL AND object_type = 'BACKUP LOCK' AND lock_type = 'SHARED'
      ORDER BY processlist_time DESC LIMIT 1
      """;

  /** The errors for a missing table privilege and a missing PROCESS privilege. */
  private static final Set<Integer> ACCESS_DENIED = Set.of(1142, 1227);

  private SwitchoverObstacles() {}

  static Optional<WaitFor> onSource(MysqlSession session, String name) throws SQLException {
    if (hasForgottenXa(session)) {
      return Optional.of(
          await(
              "no XA transaction is prepared on " + name,
              "list them with XA RECOVER, and commit them or roll them back"));
    }
    return Optional.empty();
  }

  static Optional<MysqlObservation.Obstacle> oldestWrite(MysqlSession session, String name)
      throws SQLException {
    return writers(session, WRITE_SECONDS).entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .map(oldest ->
            new MysqlObservation.Obstacle(
                awaitSession(oldest.getKey(), name, "long write or table lock"),
                Optional.of(oldest.getValue())));
  }

  /** Returns the age of each session's write or table lock, by session id. */
  static Map<String, Duration> writers(MysqlSession session, int minimumSeconds)
      throws SQLException {
    var ages = new TreeMap<String, Duration>();
    for (String sql : List.of(WRITE_LOCKS, WRITES)) {
      for (Map<String, String> row : rowsIfAllowed(session, sql.formatted(minimumSeconds))) {
        ages.put(
            row.getOrDefault("id", ""),
            Duration.ofSeconds(Long.parseLong(row.getOrDefault("seconds", "0"))));
      }
    }
    return ages;
  }

  /**
   * @param committed what the source had executed a moment ago
   */
  static Optional<WaitFor> onCandidate(MysqlSession session, String name, GtidSet committed)
      throws SQLException {
    if (isApplierBlocked(session, committed)) {
      return Optional.of(
          await(
              name + " applies transactions again",
              "if this persists, find the session that blocks its applier with SHOW PROCESSLIST, and end it"));
    }
    return queryIfAllowed(session, BACKUP_LOCK).map(id -> awaitSession(id, name, "backup lock"));
  }

  /** A client that is about to commit does so within 5 seconds. */
  private static boolean hasForgottenXa(MysqlSession session) throws SQLException {
    try {
      return OpenWrite.readAll(session).stream()
          .anyMatch(write -> write.isDetached() && write.seconds() >= 5);
    } catch (SQLException e) {
      if (ACCESS_DENIED.contains(e.getErrorCode())) {
        return false;
      }
      throw e;
    }
  }

  /** Progress during the first wait proves nothing, because it may have ended at a lock. */
  private static boolean isApplierBlocked(MysqlSession session, GtidSet committed)
      throws SQLException {
    session.within(MysqlObserve.SESSION_TIMEOUT);
    if (MysqlChanges.awaitExecuted(session, committed, 1)) {
      return false;
    }
    GtidSet before = session.executed();
    return !MysqlChanges.awaitExecuted(session, committed, 1) && session.executed().equals(before);
  }

  /** Returns the first value. The account of an adopted server may not see any. */
  static Optional<String> queryIfAllowed(MysqlSession session, String sql) throws SQLException {
    return rowsIfAllowed(session, sql).stream().flatMap(row -> row.values().stream()).findFirst();
  }

  private static List<Map<String, String>> rowsIfAllowed(MysqlSession session, String sql)
      throws SQLException {
    try {
      return session.rows(sql);
    } catch (SQLException e) {
      if (!ACCESS_DENIED.contains(e.getErrorCode())) {
        throw e;
      }
      return List.of();
    }
  }

  private static WaitFor awaitSession(String id, String server, String activity) {
    return await(
        "session %s on %s has ended its %s".formatted(id, server, activity),
        "wait, or run this on %s: KILL %s".formatted(server, id));
  }

  private static WaitFor await(String state, String advice) {
    return WaitFor.forUser(
        state + ". The switchover starts then, and clients are served meanwhile", advice);
  }
}
