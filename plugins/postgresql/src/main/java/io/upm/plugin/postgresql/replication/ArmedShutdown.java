package io.upm.plugin.postgresql.replication;

import io.upm.plugin.kit.client.NetworkFailure;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import java.sql.SQLException;
import java.time.Duration;

/**
 * The handshake by which a primary's agent prepares a shutdown, and the topology triggers it once
 * proxies hold their clients. The agent waits in a session with a well-known name, and the topology
 * cancels that wait. So the state is observed like any other, and ends with the agent or the
 * server. Only the superuser's sessions count, because any client can choose its name.
 */
final class ArmedShutdown {
  /** Longer than proxies may take to drain. */
  private static final Duration EXPIRY = Duration.ofSeconds(20);

  private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(10);

  /** Shorter than the timeout of a step. */
  private static final int SIGNAL_SECONDS = 6;

  private static final String ARMED = "upm-armed-shutdown";
  private static final String TRIGGER = "upm-shutdown";
  private static final String SLEEPING =
      " FROM pg_stat_activity WHERE usename = current_user AND application_name = '%s' AND wait_event = 'PgSleep'"
          .formatted(ARMED);
  private static final String QUERY_CANCELED = "57014";

  private ArmedShutdown() {}

  /**
   * Agent side: returns when the server should shut down. A standby has no writers to hold.
   *
   * @throws PluginException if nothing has triggered it, so that the server keeps running
   */
  static void awaitTrigger(ActionContext context) {
    try (var session =
        PostgresSession.openLocal(
            context.instance(), context.accounts(), EXPIRY.plus(LOGIN_TIMEOUT))) {
      if (!session.inRecovery() && !isTriggered(session)) {
        throw PluginException.retryable(
            "the switchover did not continue, so the server keeps running", null);
      }
    } catch (SQLException e) {
      throw PostgresFailure.queryFailed(e);
    }
  }

  private static boolean isTriggered(PostgresSession session) throws SQLException {
    session.run("SET application_name = '%s'".formatted(ARMED));
    // The first run is the slow one, and no client waits for it yet.
    hasTriggerSession(session.cachingPlans());
    try {
      session.run("SELECT pg_sleep(?)", EXPIRY.toSeconds());
      return false;
    } catch (SQLException e) {
      if (!QUERY_CANCELED.equals(e.getSQLState())) {
        throw e;
      }
      // A user may have cancelled it too.
      return hasTriggerSession(session);
    }
  }

  private static boolean hasTriggerSession(PostgresSession session) throws SQLException {
    return !session
        .rows(
            "SELECT 1 FROM pg_stat_get_activity(NULL) WHERE pg_get_userbyid(usesysid) = current_user AND application_name = ?",
            TRIGGER)
        .isEmpty();
  }

  static boolean isArmed(PostgresSession session) throws SQLException {
    return session.row("SELECT 1" + SLEEPING).isPresent();
  }

  /** Topology side: returns whether the shutdown has begun, which ends this session too. */
  static boolean trigger(PostgresSession session) throws SQLException {
    try {
      session.run(
          "SELECT set_config('application_name', ?, true), pg_cancel_backend(pid), pg_sleep(?)"
              + SLEEPING,
          TRIGGER,
          SIGNAL_SECONDS);
      return false;
    } catch (SQLException e) {
      if (NetworkFailure.isTimeout(e) || !String.valueOf(e.getSQLState()).matches("57P01|08.*")) {
        throw e;
      }
      return true;
    }
  }
}
