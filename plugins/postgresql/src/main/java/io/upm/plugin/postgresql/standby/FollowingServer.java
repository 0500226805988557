package io.upm.plugin.postgresql.standby;

import io.upm.plugin.kit.standby.Upstream;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.archive.BasePoint;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.plugin.postgresql.engine.StandbyStart;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The session with a server that follows another cluster. It stays open, because the replayed WAL
 * may change its password.
 */
final class FollowingServer implements AutoCloseable {
  /**
   * The transactions that have ended, as {@code xmin:xmax}. Unlike the WAL position, it rests on an
   * idle server.
   */
  static final String SNAPSHOT =
      "(SELECT pg_snapshot_xmin(s)::text || ':' || pg_snapshot_xmax(s)::text FROM pg_current_snapshot() s)";

  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final String STATE =
      """
      SELECT %s AS streaming, EXISTS (SELECT FROM pg_stat_wal_receiver) AS receiving,
        EXISTS (SELECT FROM pg_stat_activity WHERE wait_event = 'RecoveryRetrieveRetryInterval') AS starved,
        EXISTS (SELECT FROM pg_stat_activity WHERE wait_event = 'RecoveryApplyDelay') AS delayed,
        CASE WHEN pg_is_in_recovery() THEN pg_is_wal_replay_paused() END AS paused,
        %s AS blocked, current_setting('primary_conninfo') <> '' AS replica,
        (extract(epoch FROM coalesce(pg_last_xact_replay_timestamp(),
          (pg_control_checkpoint()).checkpoint_time + interval '1 s')) * 1000000)::bigint AS committed,
        coalesce(pg_last_wal_replay_lsn(), '0/0') AS replayed, %s AS snapshot,
        floor(extract(epoch FROM greatest(coalesce(pg_last_xact_replay_timestamp(), (pg_control_checkpoint()).checkpoint_time),
          (SELECT last_msg_send_time FROM pg_stat_wal_receiver WHERE status = 'streaming' AND latest_end_lsn <= pg_last_wal_replay_lsn())))) AS until
      """
          .formatted(StandbyStart.IS_STREAMING, StandbyStart.REPLAY_CONFLICT, SNAPSHOT);

  private @Nullable PostgresSession session;

  /**
   * The state of the replay.
   *
   * @param isStarved whether it has replayed all WAL that it has, and receives none
   * @param isBlocked whether it waits for a query
   * @param lastCommit not before its last commit. If it has replayed none since its start, all are
   *     older than its checkpoint
   */
  record Replay(
      boolean isStreaming,
      boolean isStarved,
      boolean isDelayed,
      boolean isPaused,
      boolean isBlocked,
      boolean isReceiving,
      boolean hasPrimaryConninfo,
      Instant lastCommit,
      long lsn,
      String snapshot,
      Instant until) {
    /** Whether all transactions before this one have ended here. */
    boolean hasEndOfAllBefore(long xid) {
      return includes(xid + ":" + xid);
    }

    /** Whether all transactions that had ended in a snapshot of the source have ended here. */
    boolean includes(String sourceSnapshot) {
      String[] own = snapshot.split(":", 2);
      String[] other = sourceSnapshot.split(":", 2);
      return IntStream.of(0, 1)
          .allMatch(index -> Long.parseLong(own[index]) >= Long.parseLong(other[index]));
    }
  }

  Replay read(Upstream source) throws SQLException {
    Map<String, String> row = session(source).row(STATE).orElseThrow();
    Predicate<String> is = column -> "t".equals(row.get(column));
    return new Replay(
        is.test("streaming"),
        is.test("starved") && !is.test("receiving"),
        is.test("delayed"),
        is.test("paused"),
        is.test("blocked"),
        is.test("receiving"),
        is.test("replica"),
        Instant.EPOCH.plus(Long.parseLong(row.get("committed")), ChronoUnit.MICROS),
        BasePoint.lsn(row.getOrDefault("replayed", "")),
        row.getOrDefault("snapshot", ""),
        Instant.ofEpochSecond(Long.parseLong(row.get("until"))));
  }

  /** Applies the settings that differ. */
  void alterSystem(Upstream source, Map<String, String> settings) throws SQLException {
    PostgresSession open = session(source);
    for (Map.Entry<String, String> setting : settings.entrySet()) {
      if (!open.value("SELECT current_setting('%s', true)".formatted(setting.getKey()))
          .equals(setting.getValue())) {
        open.run(
            "ALTER SYSTEM SET %s = %s"
                .formatted(setting.getKey(), Quoted.literal(setting.getValue())));
        open.run("SELECT pg_reload_conf()");
      }
    }
  }

  PostgresSession session(Upstream source) throws SQLException {
    if (session != null) {
      session.within(TIMEOUT);
      return session;
    }
    String user = source.instance().user(PostgresEngine.ADMIN);
    session =
        source.logIn(
            user,
            password ->
                PostgresSession.open(
                    PostgresLogin.local(source.instance(), user, password), TIMEOUT),
            PostgresFailure::isWrongPassword);
    return session;
  }

  @Override
  public void close() {
    if (session != null) {
      session.close();
    }
    session = null;
  }
}
