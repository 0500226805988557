package io.upm.plugin.mysql.replication;

import io.upm.plugin.mysql.client.BlockingWriters;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.topology.Decision.WaitFor;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;

/** Finds what would keep a switchover's clients waiting, before any of them is held. */
final class SwitchoverObstacles {
  /**
   * All writers queue behind {@code SET GLOBAL super_read_only}, so it waits for a statement only
   * this long.
   */
  static final int WRITE_SECONDS = 2;

  /** It makes {@code STOP REPLICA} fail. */
  private static final String BACKUP_LOCK =
      """
      SELECT processlist_id FROM performance_schema.metadata_locks
      JOIN performance_schema.threads ON thread_id = owner_thread_id
      WHERE lock_status = 'GRANTED' AND processlist_id IS NOT NULL AND object_type = 'BACKUP LOCK' AND lock_type = 'SHARED'
      ORDER BY processlist_time DESC LIMIT 1
      """;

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
    return BlockingWriters.ages(session, WRITE_SECONDS).entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .map(oldest ->
            new MysqlObservation.Obstacle(
                awaitSession(oldest.getKey(), name, "long write or table lock"),
                Optional.of(oldest.getValue())));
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
      if (MysqlSession.isMissingPrivilege(e)) {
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
    return session.rowsIfAllowed(sql).stream().flatMap(row -> row.values().stream()).findFirst();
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
