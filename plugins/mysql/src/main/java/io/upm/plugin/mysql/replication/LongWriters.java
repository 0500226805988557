package io.upm.plugin.mysql.replication;

import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.replication.MysqlSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;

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

  /** The errors for a missing table privilege and a missing PROCESS privilege. */
  private static final Set<Integer> ACCESS_DENIED = Set.of(1142, 1227);

  private LongWriters() {}

  /** Returns the oldest one's connection id. An XA transaction that stays prepared counts too. */
  static Optional<String> findOldest(MysqlSession session) throws SQLException {
    Optional<String> prepared = queryLocks(session, SourceDrain.STALE_PREPARED_XA);
    return prepared.isPresent() ? prepared : queryLocks(session, SESSIONS);
  }

  /** Returns the first value. The account of an adopted server may not see any. */
  static Optional<String> queryLocks(MysqlSession session, String sql) throws SQLException {
    try {
      return session.rows(sql).stream().flatMap(row -> row.values().stream()).findFirst();
    } catch (SQLException e) {
      if (!ACCESS_DENIED.contains(e.getErrorCode())) {
        throw e;
      }
      return Optional.empty();
    }
  }

  static Optional<Decision> await(MysqlSituation situation, ReachableServer source) {
    return Optional.ofNullable(situation.observation().longWriters().get(source.name()))
        .map(id ->
            id.equals(SourceDrain.PREPARED_XA_THREAD)
                ? situation.waitFor(
                    "no XA transaction is prepared on %s. The switchover starts then, and clients are served meanwhile"
                        .formatted(source.name()),
                    "list them with XA RECOVER, and commit them or roll them back")
                : situation.waitFor(
                    "session %s on %s has ended its long write or table lock. The switchover starts then, and clients are served meanwhile"
                        .formatted(id, source.name()),
                    "wait, or run this on %s: KILL %s".formatted(source.name(), id)));
  }
}
