package io.upm.plugin.mysql.client;

import io.upm.spi.action.ActionContext;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs a statement that may take days on the local server. It gets its own session and thread, so
 * that it can be cancelled with {@code KILL QUERY}. A statement can't be interrupted otherwise.
 */
public final class LongStatement {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  private LongStatement() {}

  /** Called twice a second while the statement runs. An exception cancels the statement. */
  public interface Monitor {
    void poll() throws SQLException;
  }

  /**
   * Runs the statement. If this method ends early, it first kills the statement and waits for it.
   *
   * @param timeout the timeout of the statement
   * @throws ExecutionException if the statement itself failed
   */
  public static <T> T run(
      ActionContext context, Duration timeout, WritableServer.Use<T> statement, Monitor monitor)
      throws SQLException, InterruptedException, ExecutionException {
    MysqlSession session = LocalMysql.open(context);
    long id = connectionId(session);
    session.within(timeout);
    var task =
        new FutureTask<T>(() -> {
          try (session) {
            return statement.of(session);
          }
        });
    Thread thread = Thread.ofVirtual().name("long statement").start(task);
    try {
      while (true) {
        try {
          return task.get(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
          monitor.poll();
        }
      }
    } finally {
      if (!task.isDone()) {
        killQuery(id, thread, context);
      }
    }
  }

  private static long connectionId(MysqlSession session) throws SQLException {
    try {
      return Long.parseLong(session.row("SELECT CONNECTION_ID() AS id").orElseThrow().get("id"));
    } catch (SQLException e) {
      session.close();
      throw e;
    }
  }

  private static void killQuery(long id, Thread thread, ActionContext context) {
    boolean interrupted = Thread.interrupted();
    try (MysqlSession other = LocalMysql.open(context)) {
      // Repeat until the session's timeout, because KILL misses a statement that hasn't started.
      do {
        other.run("KILL QUERY " + id);
      } while (!thread.join(POLL_INTERVAL));
    } catch (SQLException ignored) {
      // The statement has ended, or the server is going down.
    } catch (InterruptedException e) {
      interrupted = true;
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
