package io.upm.plugin.postgresql.backup;

import io.upm.plugin.postgresql.archive.BasePoint;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.engine.StandbyStart;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that a server has the set's current data before it is backed up. A standby answers queries
 * even when it is fenced or empty, and its backup would then push good ones out of retention.
 */
final class BackupSource {
  /** A standby needs a moment to connect after a restart or a switchover. */
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

  /** Longer than the default of {@code max_standby_streaming_delay}. */
  private static final Duration REPLAY_STALL_TIMEOUT = Duration.ofMinutes(1);

  private static final Duration QUERY_TIMEOUT = Duration.ofMinutes(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /** Returns no row on a primary. */
  private static final String STANDBY =
      """
      SELECT current_setting('%s', true) AS standing, %s AS streaming,
        pg_last_wal_replay_lsn() AS replayed, pg_is_wal_replay_paused() AS paused,
        (SELECT greatest(latest_end_lsn, flushed_lsn) FROM pg_stat_wal_receiver) AS primary_end
      WHERE pg_is_in_recovery()
      """
          .formatted(StandbyStart.DATA_MARKER, StandbyStart.IS_STREAMING);

  private BackupSource() {}

  /** Returns once a standby has replayed what its primary had sent when this was called. */
  static void requireCurrentData(ActionContext context) {
    try (var session =
        PostgresSession.openLocal(context.instance(), context.accounts(), QUERY_TIMEOUT)) {
      Optional<Map<String, String>> standby = awaitStreaming(session, context);
      if (standby.isPresent()) {
        awaitReplay(session, position(standby.get(), "primary_end"), context);
      }
    } catch (SQLException e) {
      throw PostgresFailure.queryFailed(e);
    }
  }

  private static Optional<Map<String, String>> awaitStreaming(
      PostgresSession session, ActionContext context) throws SQLException {
    long deadline = System.nanoTime() + CONNECT_TIMEOUT.toNanos();
    while (true) {
      Optional<Map<String, String>> standby = session.row(STANDBY);
      if (standby.isEmpty()) {
        return standby;
      }
      if (StandbyStart.isEmptyMarker(standby.get().getOrDefault("standing", ""))) {
        throw refusal(context, "has not been cloned from the primary yet");
      }
      if ("t".equals(standby.get().get("paused"))) {
        throw refusal(context, "has paused WAL replay");
      }
      if ("t".equals(standby.get().get("streaming"))) {
        return standby;
      }
      if (System.nanoTime() - deadline > 0) {
        throw refusal(context, "is not streaming from a primary");
      }
      session.pause(POLL_INTERVAL);
    }
  }

  private static void awaitReplay(PostgresSession session, long target, ActionContext context)
      throws SQLException {
    long replayed = 0;
    long lastProgress = System.nanoTime();
    while (true) {
      session.within(QUERY_TIMEOUT);
      long now = session.row(STANDBY).map(row -> position(row, "replayed")).orElse(target);
      if (now >= target) {
        return;
      }
      if (now > replayed) {
        replayed = now;
        lastProgress = System.nanoTime();
      } else if (System.nanoTime() - lastProgress > REPLAY_STALL_TIMEOUT.toNanos()) {
        throw refusal(context, "is behind its primary and has replayed nothing for a minute");
      }
      context.progress(new Progress(0, target - now, "waiting for this standby to replay its WAL"));
      session.pause(POLL_INTERVAL);
    }
  }

  private static long position(Map<String, String> row, String column) {
    String text = row.getOrDefault(column, "");
    return text.isEmpty() ? 0 : BasePoint.lsn(text);
  }

  private static PluginException refusal(ActionContext context, String state) {
    return PluginException.user(
        ("standby %s %s, so its backup would lack current data. Back up the primary"
                + " or a streaming standby")
            .formatted(context.instance().identity().unit(), state));
  }
}
