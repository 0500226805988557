package io.upm.plugin.mysql.replication;

import io.upm.plugin.kit.topology.GuardedStep;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlClients;
import io.upm.plugin.mysql.client.MysqlServerState;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.PluginException;
import io.upm.spi.topology.Step;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;

/** Drains an old source, so that it can commit nothing more. */
final class SourceDrain {
  /** Prepared XA transactions outlive their client, and show thread id 0. */
  private static final String OPEN_WRITE_TRANSACTIONS =
      "SELECT trx_mysql_thread_id AS thread FROM information_schema.innodb_trx"
          + " WHERE trx_rows_modified > 0";

  private static final String PREPARED_XA_THREAD = "0";

  /** A client that is about to commit does so within 5 seconds. */
  private static final String STALE_PREPARED_XA =
      OPEN_WRITE_TRANSACTIONS
          + " AND trx_mysql_thread_id = 0 AND trx_started < NOW() - INTERVAL 5 SECOND";

  private SourceDrain() {}

  /**
   * Disconnects the clients of a read-only server and returns its final GTID set. An XA transaction
   * that began earlier can still be prepared and committed on a read-only server (8.0.33 and
   * 9.6.0), so this fails while one is prepared or still rolling back.
   *
   * @param upmUser UPM's own user, whose connections stay
   */
  static GtidSet drainAndReadGtids(
      MysqlSession session, Step step, String upmUser) throws SQLException {
    
    Set<String> disconnected = MysqlClients.disconnectAll(session, upmUser);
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

  /**
   * Refuses to make the source read-only for a switchover that a prepared XA transaction would
   * block.
   */
  static void refuseStaleXa(MysqlSession session, Step step) throws SQLException {
    if (!session.rows(STALE_PREPARED_XA).isEmpty()) {
      throw preparedXaFailure(step, step.node());
    }
  }

  private static PluginException preparedXaFailure(Step step, String name) {
    return GuardedStep.changed(
        step, "an XA transaction is prepared on %s (see XA RECOVER)".formatted(name));
  }
}
