package io.upm.plugin.mysql.backup;

import io.upm.plugin.kit.importing.ImportFindings;
import io.upm.plugin.mysql.client.LocalMysql;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Runs {@code FLUSH TABLES WITH READ LOCK} at a moment when it won't have to wait.
 *
 * <p>A timeout alone is not enough. Once a flush has begun, a table's writers wait for every
 * statement that has that table open, even if the flush is cancelled. So this first waits until no
 * table is in use, or until all statements have been short for a while. What counts as short grows
 * with the wait, because a server that always runs a report needs backups too.
 */
final class GlobalReadLock {
  private static final Duration MAX_WAIT = Duration.ofHours(1);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
  private static final int LOCK_WAIT_TIMEOUT = 1205;

  /** After a failed attempt, writers get this multiple of the time that it has held them up. */
  private static final int PAUSE_FACTOR = 5;

  /** An applier's time is its lag. */
  private static final String OLDEST_STATEMENT =
      """
      SELECT id, user, time FROM information_schema.processlist
      WHERE info IS NOT NULL AND id <> CONNECTION_ID() AND user <> 'system user' AND NOT state <=> 'User lock' ORDER BY time DESC LIMIT 1
      """;

  private final ActionContext context;
  private final long start = System.nanoTime();
  private long lastLongStatement = start;
  private String obstacle = "the running statements to end";

  GlobalReadLock(ActionContext context) {
    this.context = context;
  }

  /** Takes the lock, which the session holds until {@code UNLOCK TABLES}. */
  void acquire(MysqlSession session) throws SQLException {
    while (true) {
      awaitQuietMoment(session);
      Duration timeout = tolerance();
      session.within(MAX_WAIT);
      try {
        session.run("SET SESSION lock_wait_timeout = ?", timeout.toSeconds());
        session.run("FLUSH TABLES WITH READ LOCK");
        return;
      } catch (SQLException e) {
        if (e.getErrorCode() != LOCK_WAIT_TIMEOUT) {
          throw e;
        }
      }
      obstacle =
          "another session's lock (tables in use: %s). Find it with SHOW PROCESSLIST, and end it"
              .formatted(ImportFindings.list(tablesInUse(session)));
      reportAndPause(session, timeout.multipliedBy(PAUSE_FACTOR));
      lastLongStatement = System.nanoTime();
    }
  }

  /** Waits without holding up any client. */
  void awaitQuietMoment(MysqlSession session) throws SQLException {
    boolean wasLong = false;
    while (true) {
      session.within(LocalMysql.TIMEOUT);
      Map<String, String> oldest = session.row(OLDEST_STATEMENT).orElse(Map.of());
      long age = Long.parseLong(oldest.getOrDefault("time", "0"));
      long tolerated = tolerance().toSeconds();
      boolean isIdle = tablesInUse(session).isEmpty();
      // A report's next query often follows at once.
      if (isIdle
          ? !wasLong
          : (age < tolerated / 2 && since(lastLongStatement).toSeconds() > tolerated)) {
        return;
      }
      wasLong = !isIdle && age >= tolerated;
      if (wasLong) {
        lastLongStatement = System.nanoTime();
        obstacle =
            "a long statement of user %s. Let it end, or run this on %s: KILL QUERY %s"
                .formatted(
                    oldest.get("user"), context.instance().identity().unit(), oldest.get("id"));
      }
      reportAndPause(session, POLL_INTERVAL);
    }
  }

  private void reportAndPause(MysqlSession session, Duration pause) throws SQLException {
    if (context.cancelled()) {
      throw PluginException.user("The dump was cancelled.");
    }
    if (since(start).compareTo(MAX_WAIT) > 0) {
      throw PluginException.retryable(
          "The dump did not start, because it would have blocked writes. A physical-backup needs no lock. The dump has waited an hour for "
              + obstacle,
          null);
    }
    context.progress(new ActionContext.Progress(0, 0, "waiting for " + obstacle));
    session.pause(pause);
  }

  /** Returns how long writers may have to wait. */
  private Duration tolerance() {
    return Duration.ofSeconds(2 + 2 * since(start).toMinutes());
  }

  private static Duration since(long nanos) {
    return Duration.ofNanos(System.nanoTime() - nanos);
  }

  private static List<String> tablesInUse(MysqlSession session) throws SQLException {
    return session.rows("SHOW OPEN TABLES WHERE In_use > 0").stream()
        .map(row -> row.get("database") + "." + row.get("table"))
        .toList();
  }
}
