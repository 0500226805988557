package io.upm.plugin.postgresql.replication;

import io.upm.plugin.postgresql.client.PostgresSession;
import java.sql.SQLException;

/**
 * From PostgreSQL 17 on, the promotion of an archiving server waits for the WAL summarizer. That
 * process may sleep for 30 s, and the promotion doesn't wake it. A reload does.
 */
public final class WalSummarizer {

  private WalSummarizer() {}

  /** Returns whether a promotion was waiting. */
  public static boolean wakeForPromotion(PostgresSession session) throws SQLException {
    return session
        .row(
            "SELECT pg_reload_conf() FROM pg_stat_activity WHERE backend_type = 'startup' AND wait_event = 'WalSummaryReady'")
        .isPresent();
  }
}
