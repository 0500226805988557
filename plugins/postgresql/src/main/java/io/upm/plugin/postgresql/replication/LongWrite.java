package io.upm.plugin.postgresql.replication;

import io.upm.plugin.kit.topology.LongWriteWait;
import io.upm.plugin.postgresql.activity.PostgresSessionSignals;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.replication.PostgresSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A long statement in a writing transaction, which delays a switchover. Proxies would otherwise
 * hold all clients for their whole drain, and the shutdown would then roll it back.
 *
 * <p>{@link LongWriteWait} limits the wait. All times are epoch seconds of the primary's clock.
 */
record LongWrite(int pid, long sessionStart, long transactionStart, long seenAt) {

  /**
   * An index build may have no transaction ID, and a concurrent one has several transactions. A
   * commit that waits for a standby has written all.
   */
  private static final String OLDEST =
      """
      SELECT pid, %s AS session, extract(epoch FROM least(xact_start, query_start))::bigint AS began,
        extract(epoch FROM now())::bigint AS seen
      FROM pg_stat_activity
      WHERE backend_type = 'client backend' AND state = 'active' AND query_start < now() - interval '2 s'
        AND (backend_xid IS NOT NULL OR pid IN (SELECT pid FROM pg_stat_progress_create_index))
        AND wait_event IS DISTINCT FROM 'SyncRep'
      ORDER BY began, pid LIMIT 1
      """
          .formatted(PostgresSessionSignals.START);

  static Optional<LongWrite> find(PostgresSession session) throws SQLException {
    return session
        .row(OLDEST)
        .map(row ->
            new LongWrite(
                Integer.parseInt(row.getOrDefault("pid", "")),
                Long.parseLong(row.getOrDefault("session", "")),
                Long.parseLong(row.getOrDefault("began", "")),
                Long.parseLong(row.getOrDefault("seen", ""))));
  }

  /** Returns empty if the switchover no longer waits for this write. */
  Optional<Decision> delaySwitchover(PostgresSituation situation, ReachableServer primary) {
    // Never advise a cancellation: if it hits the commit, that is acknowledged without a standby.
    return LongWriteWait.decide(
        situation.memory(),
        Instant.ofEpochSecond(seenAt),
        Duration.ofSeconds(seenAt - transactionStart),
        new Decision.WaitFor(
            "session %d on %s has ended its long write. The switchover starts then, and clients are served meanwhile"
                .formatted(pid, primary.name()),
            Instant.MAX,
            situation.isManaged(primary)
                ? "wait, or roll it back: upm run %s terminate-session session=%d@%d"
                    .formatted(primary.name(), pid, sessionStart)
                : "wait, or run this on %s: SELECT pg_terminate_backend(%d)"
                    .formatted(primary.name(), pid)));
  }
}
