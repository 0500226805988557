package io.upm.plugin.postgresql.replication;

import io.upm.plugin.postgresql.activity.PostgresSessionSignals;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.replication.PostgresSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;

/**
 * A long statement in a writing transaction, which delays a switchover. Proxies would otherwise
 * hold all clients for their whole drain, and the shutdown would then roll it back.
 *
 * <p>Overlapping batch jobs never leave a gap. So after {@link #WAIT_FOR_GAP_SECONDS}, only the
 * transactions that were open when the wait began still count, and none after {@link
 * #MAX_WAIT_SECONDS}. All times are epoch seconds of the primary's clock.
 */
record LongWrite(int pid, long sessionStart, long transactionStart, long seenAt) {

  /** Key of the fact with the time when the pending switchover first met a long write. */
  static final String WAITING_SINCE = "longWriteSince";

  /** Half of the time for which a node drain waits for a switchover. */
  private static final long WAIT_FOR_GAP_SECONDS = 30;

  /** Any user who may write could otherwise keep a set from being updated. */
  private static final long MAX_WAIT_SECONDS = 3600;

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
    Optional<Long> since = situation.memory().fact(WAITING_SINCE).map(Long::valueOf);
    if (since.isEmpty()) {
      return Optional.of(
          new Decision.Remember(
              situation.memory().with(WAITING_SINCE, Long.toString(seenAt)),
              "the switchover waits for long writes on " + primary.name()));
    }
    long deadline =
        since.get() + (transactionStart > since.get() ? WAIT_FOR_GAP_SECONDS : MAX_WAIT_SECONDS);
    if (seenAt >= deadline) {
      return Optional.empty();
    }
    // Never advise a cancellation: if it hits the commit, that is acknowledged without a standby.
    return Optional.of(
        new Decision.WaitFor(
            "session %d on %s has ended its long write. The switchover starts then, and clients are served meanwhile"
                .formatted(pid, primary.name()),
            Instant.ofEpochSecond(deadline),
            situation.isManaged(primary)
                ? "wait, or roll it back: upm run %s terminate-session session=%d@%d"
                    .formatted(primary.name(), pid, sessionStart)
                : "wait, or run this on %s: SELECT pg_terminate_backend(%d)"
                    .formatted(primary.name(), pid)));
  }
}
