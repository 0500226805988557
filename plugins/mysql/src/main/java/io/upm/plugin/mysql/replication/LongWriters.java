package io.upm.plugin.mysql.replication;

import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.replication.MysqlSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import java.sql.SQLException;
import java.util.Optional;

/**
 * Finds the sessions that {@code SET GLOBAL super_read_only} would wait for. All other writers
 * queue behind that statement, so a switchover waits for these sessions first.
 */
final class LongWriters {
  /** A writer that has blocked the switchover for this long is found by the next observation. */
  static final int SECONDS = 2;

  /**
   * A writing statement and LOCK TABLES WRITE hold this global lock, but an idle transaction
   * doesn't.
   */
  private static final String SESSIONS =
      """
      SELECT processlist_id FROM performance_schema.metadata_locks
      JOIN performance_schema.threads ON thread_id = owner_thread_id
      WHERE lock_status = 'GRANTED' AND processlist_id IS NOT NULL
        AND (lock_type = 'SHARED_NO_READ_WRITE'
          OR object_type = 'GLOBAL' AND lock_type = 'INTENTION_EXCLUSIVE' AND processlist_time >= %d)
      ORDER BY processlist_time DESC LIMIT 1
      """
          .formatted(SECONDS);

  private static final int TABLE_ACCESS_DENIED = 1142;

  private LongWriters() {}

  /** Returns the oldest one's connection id. */
  static Optional<String> findOldest(MysqlSession session) throws SQLException {
    return queryLocks(session, SESSIONS);
  }

  /** Returns the first value. The account of an adopted server may not see any. */
  static Optional<String> queryLocks(MysqlSession session, String sql) throws SQLException {
    try {
      return session.rows(sql).stream().flatMap(row -> row.values().stream()).findFirst();
    } catch (SQLException e) {
      if (e.getErrorCode() != TABLE_ACCESS_DENIED) {
        throw e;
      }
      return Optional.empty();
    }
  }

  static Optional<Decision> await(MysqlSituation situation, ReachableServer source) {
    return Optional.ofNullable(situation.observation().longWriters().get(source.name()))
        .map(id ->
            situation.waitFor(
                "session %s on %s has ended its long write or table lock. The switchover starts then, and clients are served meanwhile"
                    .formatted(id, source.name()),
                "wait, or run this on %s: KILL %s".formatted(source.name(), id)));
  }
}
