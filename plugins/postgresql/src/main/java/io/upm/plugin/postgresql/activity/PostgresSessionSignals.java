package io.upm.plugin.postgresql.activity;

import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.spi.action.ActionContext;
import io.upm.spi.capability.TargetSession;
import java.sql.SQLException;
import java.time.Duration;

/** Cancels statements and ends sessions. */
public final class PostgresSessionSignals {
  /** The SQL for the second part of {@code ID@START}. */
  public static final String START = "floor(extract(epoch FROM backend_start))::bigint";

  /** A commit that is cancelled while it waits for a standby is acknowledged without one. */
  static final String INTERRUPTIBLE =
      "backend_type IN ('client backend', 'autovacuum worker') AND wait_event IS DISTINCT FROM 'SyncRep'";

  /**
   * A writer may reach its commit before it handles the signal. Terminating it acknowledges
   * nothing.
   */
  static final String CANCELLABLE =
      "(backend_xid IS NULL OR wait_event_type = 'Lock' OR current_setting('synchronous_standby_names') = '')";

  private PostgresSessionSignals() {}

  public static boolean cancel(TargetSession target, ActionContext context) {
    return send("pg_cancel_backend", INTERRUPTIBLE + " AND " + CANCELLABLE, target, context);
  }

  public static boolean terminate(TargetSession target, ActionContext context) {
    return send("pg_terminate_backend", INTERRUPTIBLE, target, context);
  }

  private static boolean send(
      String function, String condition, TargetSession target, ActionContext context) {
    try (PostgresSession session =
        PostgresSession.openLocal(context.instance(), context.accounts(), Duration.ofSeconds(10))) {
      return !session
          .rows(
              "SELECT %s(pid) FROM pg_stat_activity WHERE ? IN (pid::text, pid || '@' || %s) AND %s"
                  .formatted(function, START, condition),
              target.session())
          .isEmpty();
    } catch (SQLException e) {
      throw PostgresFailure.queryFailed(e);
    }
  }
}
