package io.upm.plugin.mysql.backup;

import io.upm.plugin.kit.importing.ImportFindings;
import io.upm.plugin.mysql.backup.RunningStatements.Statement;
import io.upm.plugin.mysql.client.LocalMysql;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/**
 * Runs {@code FLUSH TABLES WITH READ LOCK} at a moment when it won't have to wait.
 *
 * <p>A timeout alone is not enough. Once a flush has begun, a table's writers wait for every
 * statement that has that table open, even if the flush is cancelled. So this first waits until no
 * table is in use, or until all statements have been short for a while. What counts as short grows
 * with the wait, because a server that always runs a report needs backups too.
 *
 * <p>The statement waits for running writes before it flushes, and a report may start meanwhile. It
 * is then cancelled, so that no client waits behind it.
 */
final class GlobalReadLock {
  private static final Duration MAX_WAIT = Duration.ofHours(1);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final Duration POLL_WHILE_LOCKING = Duration.ofMillis(30);
  private static final int LOCK_WAIT_TIMEOUT = 1205;
  private static final int QUERY_INTERRUPTED = 1317;

  /** For this long, any lasting query counts as the start of a report. */
  private static final Duration WITHOUT_QUERIES = Duration.ofMinutes(4);

  /** After a failed attempt, writers get this multiple of the time that it has held them up. */
  private static final int PAUSE_FACTOR = 5;

  private final ActionContext context;
  private final RunningStatements statements = new RunningStatements();
  private final long start = System.nanoTime();
  private long lastLongStatement = start;
  private String obstacle = "the running statements to end";

  GlobalReadLock(ActionContext context) {
    this.context = context;
  }

  /** Takes the lock, which the session holds until {@code UNLOCK TABLES}. */
  void acquire(MysqlSession session) throws SQLException {
    String id = session.value("SELECT CONNECTION_ID()");
    try (MysqlSession watcher = LocalMysql.open(context)) {
      while (true) {
        awaitQuietMoment(watcher);
        long began = System.nanoTime();
        if (tryLock(session, id, watcher)) {
          return;
        }
        reportAndPause(watcher, since(began).multipliedBy(PAUSE_FACTOR));
        lastLongStatement = System.nanoTime();
      }
    }
  }

  private boolean tryLock(MysqlSession session, String id, MysqlSession watcher)
      throws SQLException {
    session.within(MAX_WAIT);
    watcher.within(MAX_WAIT);
    session.run("SET SESSION lock_wait_timeout = ?", tolerance().toSeconds());
    var flush =
        new FutureTask<>(() -> {
          session.run("FLUSH TABLES WITH READ LOCK");
          return true;
        });
    Thread.ofVirtual().name("global read lock").start(flush);
    while (!flush.isDone()) {
      watcher.pause(POLL_WHILE_LOCKING);
      giveWayToReport(watcher, id);
    }
    if (flush.state() == Future.State.SUCCESS) {
      return true;
    }
    SQLException failure =
        flush.exceptionNow() instanceof SQLException sql
            ? sql
            : new SQLException(flush.exceptionNow());
    if (failure.getErrorCode() == LOCK_WAIT_TIMEOUT) {
      obstacle =
          "another session's lock (tables in use: %s). Find it with SHOW PROCESSLIST, and end it"
              .formatted(ImportFindings.list(tablesInUse(watcher)));
    } else if (failure.getErrorCode() != QUERY_INTERRUPTED) {
      throw failure;
    }
    return false;
  }

  private void giveWayToReport(MysqlSession watcher, String lockerId) throws SQLException {
    List<Statement> running = statements.poll(watcher);
    Optional<Statement> report = findPossibleReport(running);
    boolean isBeforeFlush =
        running.stream()
            .anyMatch(one ->
                one.id().equals(lockerId)
                    && one.state().equals(RunningStatements.WAITS_FOR_GLOBAL_LOCK));
    if (report.isPresent() && isBeforeFlush) {
      watcher.run("KILL QUERY ?", Long.parseLong(lockerId));
      obstacle = describe(report.get());
    }
  }

  /** Waits without holding up any client. */
  void awaitQuietMoment(MysqlSession session) throws SQLException {
    boolean wasLong = false;
    session.within(LocalMysql.TIMEOUT);
    // A query counts as lasting only from the second poll on.
    statements.poll(session);
    session.pause(POLL_INTERVAL);
    while (true) {
      session.within(LocalMysql.TIMEOUT);
      boolean isIdle = tablesInUse(session).isEmpty();
      List<Statement> running = statements.poll(session);
      Optional<Statement> longOne =
          running.stream()
              .filter(one -> !isIdle && one.seconds() >= tolerance().toSeconds())
              .findFirst();
      if (longOne.isPresent()) {
        lastLongStatement = System.nanoTime();
        obstacle = describe(longOne.get());
      }
      // A report's next query often follows at once.
      if (isIdle
          ? !wasLong
          : (since(lastLongStatement).compareTo(tolerance()) > 0
              && findPossibleReport(running).isEmpty())) {
        return;
      }
      wasLong = longOne.isPresent();
      reportAndPause(session, POLL_INTERVAL);
    }
  }

  private Optional<Statement> findPossibleReport(List<Statement> running) {
    long toleratedSeconds = since(start).minus(WITHOUT_QUERIES).toMinutes();
    return running.stream()
        .filter(one -> one.isLastingQuery() && one.seconds() >= toleratedSeconds)
        .findFirst();
  }

  private String describe(Statement statement) {
    return "a long statement of user %s. Let it end, or run this on %s: KILL QUERY %s"
        .formatted(statement.user(), context.instance().identity().unit(), statement.id());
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
