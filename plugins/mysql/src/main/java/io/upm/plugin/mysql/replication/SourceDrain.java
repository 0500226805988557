package io.upm.plugin.mysql.replication;

import io.upm.plugin.kit.topology.GuardedStep;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlClients;
import io.upm.plugin.mysql.client.MysqlServerState;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.PluginException;
import io.upm.spi.topology.Step;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Drains an old source, so that it can commit nothing more. */
final class SourceDrain {
  /** Prepared XA transactions outlive their client, and show thread id 0. */
  private static final String OPEN_WRITE_TRANSACTIONS =
      "SELECT trx_mysql_thread_id AS thread FROM information_schema.innodb_trx"
          + " WHERE trx_rows_modified > 0";

  private static final String PREPARED_XA_THREAD = "0";

  /** A client that is about to commit does so within 5 seconds. */
  static final String STALE_PREPARED_XA =
      OPEN_WRITE_TRANSACTIONS
          + " AND trx_mysql_thread_id = 0 AND trx_started < NOW() - INTERVAL 5 SECOND";

  /**
   * A transaction that has written keeps such a lock, also while it is prepared. This query's own
   * lock shows that locks are instrumented.
   */
  private static final String NO_WRITE_LOCK =
      "SELECT SUM(lock_type LIKE '%WRITE%') = 0 FROM performance_schema.metadata_locks";

  /** The server refreshes innodb_trx only after it has gone unread for 100 ms (trx0i_s.cc). */
  private static final Duration INNODB_TRX_CACHE = Duration.ofMillis(110);

  private static final int POLLS = 20;

  private SourceDrain() {}

  /**
   * Returns the final GTID set of a read-only server, whose clients it disconnects if one has
   * uncommitted writes. An XA transaction that began earlier can still be prepared and committed on
   * a read-only server (8.0.33 and 9.6.0), so this fails while one is prepared or still rolling
   * back.
   *
   * @param upmUser UPM's own user, whose connections stay
   */
  static GtidSet drainAndReadGtids(MysqlSession session, Step step, String upmUser)
      throws SQLException {
    if (hasNoWriteLock(session)) {
      return session.executed();
    }
    Set<String> disconnected = MysqlClients.disconnectAll(session, upmUser);
    for (int poll = 0; poll < POLLS; poll++) {
      session.pause(INNODB_TRX_CACHE.dividedBy(POLLS));
      if (hasNoWriteLock(session)) {
        return session.executed();
      }
    }
    for (Map<String, String> row : session.rows(OPEN_WRITE_TRANSACTIONS)) {
      String thread = row.getOrDefault("thread", PREPARED_XA_THREAD);
      if (thread.equals(PREPARED_XA_THREAD) || disconnected.contains(thread)) {
        throw preparedXaFailure(step, step.argument(MysqlSteps.OLD_SOURCE));
      }
    }
    return session.executed();
  }

  /**
   * Disconnects the clients of a read-only server if it has an open write transaction, which can
   * only be XA or the applier's. This must precede disabling semi-sync, which would acknowledge an
   * {@code XA COMMIT} that the new source never gets.
   */
  static void disconnectPossibleCommitters(MysqlSession session, MysqlServerState state)
      throws SQLException {
    if (state.semiSync().waiting() > 0 || !session.rows(OPEN_WRITE_TRANSACTIONS).isEmpty()) {
      MysqlClients.disconnectAll(session, session.value("SELECT SUBSTRING_INDEX(USER(), '@', 1)"));
    }
  }

  private static boolean hasNoWriteLock(MysqlSession session) throws SQLException {
    return SwitchoverObstacles.queryIfAllowed(session, NO_WRITE_LOCK).equals(Optional.of("1"));
  }

  private static PluginException preparedXaFailure(Step step, String name) {
    return GuardedStep.changed(
        step, "an XA transaction is prepared on %s (see XA RECOVER)".formatted(name));
  }
}
