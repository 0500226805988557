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
import java.util.Optional;
import java.util.Set;

/** Drains an old source, so that it can commit nothing more. */
final class SourceDrain {
  /**
   * A transaction that has written keeps such a lock, also while it is prepared. This query's own
   * lock shows that locks are instrumented.
   */
  private static final String NO_WRITE_LOCK =
      "SELECT SUM(lock_type LIKE '%WRITE%') = 0 FROM performance_schema.metadata_locks";

  /** The time for the sessions of disconnected clients to end. */
  private static final Duration GRACE_PERIOD = Duration.ofMillis(110);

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
      session.pause(GRACE_PERIOD.dividedBy(POLLS));
      if (hasNoWriteLock(session)) {
        return session.executed();
      }
    }
    for (OpenWrite write : OpenWrite.readAll(session)) {
      if (write.isDetached() || disconnected.contains(write.thread())) {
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
    if (state.semiSync().waiting() > 0 || !OpenWrite.readAll(session).isEmpty()) {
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
