package io.upm.plugin.postgresql.activity;

import io.upm.plugin.kit.activity.SessionAction;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.spi.action.ActionContext;
import java.sql.SQLException;
import java.time.Duration;

/** Cancels statements and ends sessions. */
public final class PostgresSessionSignals {
  static final String START = "floor(extract(epoch FROM backend_start))::bigint";

  /** A commit that is cancelled while it waits for a standby is acknowledged without one. */
  static final String INTERRUPTIBLE =
      "backend_type IN ('client backend', 'autovacuum worker') AND wait_event IS DISTINCT FROM 'SyncRep'";

  private PostgresSessionSignals() {}

  public static boolean cancel(SessionAction.Parameters target, ActionContext context) {
    return send("pg_cancel_backend", target, context);
  }

  public static boolean terminate(SessionAction.Parameters target, ActionContext context) {
    return send("pg_terminate_backend", target, context);
  }

  private static boolean send(
      String function, SessionAction.Parameters target, ActionContext context) {
    try (PostgresSession session =
        PostgresSession.openLocal(context.instance(), context.accounts(), Duration.ofSeconds(10))) {
      return !session
          .rows(
              "SELECT %s(pid) FROM pg_stat_activity WHERE ? IN (pid::text, pid || '@' || %s) AND %s"
                  .formatted(function, START, INTERRUPTIBLE),
              target.session())
          .isEmpty();
    } catch (SQLException e) {
      throw PostgresFailure.queryFailed(e);
    }
  }
}
