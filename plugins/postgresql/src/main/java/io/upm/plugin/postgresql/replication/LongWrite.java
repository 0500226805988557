package io.upm.plugin.postgresql.replication;

import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.spi.topology.Decision;
import java.sql.SQLException;
import java.util.Optional;

/**
 * A writing statement that delays a switchover. Proxies would otherwise hold all clients for their
 * whole drain, and the shutdown would then roll it back.
 */
record LongWrite(int pid) {

  /**
   * An index build may have no transaction ID. A commit that waits for a standby has written all.
   */
  private static final String OLDEST =
      """
      SELECT pid FROM pg_stat_activity
      WHERE backend_type = 'client backend' AND state = 'active' AND query_start < now() - interval '2 s'
        AND (backend_xid IS NOT NULL OR pid IN (SELECT pid FROM pg_stat_progress_create_index))
        AND wait_event IS DISTINCT FROM 'SyncRep'
      ORDER BY query_start LIMIT 1
      """;

  static Optional<LongWrite> find(PostgresSession session) throws SQLException {
    String pid = session.value(OLDEST);
    return pid.isEmpty() ? Optional.empty() : Optional.of(new LongWrite(Integer.parseInt(pid)));
  }

  Decision awaitEnd(String primary) {
    return Decision.WaitFor.forUser(
        "session %d on %s has ended its long write. The switchover starts then, and clients are served meanwhile"
            .formatted(pid, primary),
        "wait, or run this on %s: SELECT pg_cancel_backend(%d)".formatted(primary, pid));
  }
}
