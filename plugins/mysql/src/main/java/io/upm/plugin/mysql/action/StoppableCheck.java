package io.upm.plugin.mysql.action;

import io.upm.plugin.mysql.client.LongStatement;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.WritableServer;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;

/** Runs a long statement on one table, and kills it when the action is cancelled. */
final class StoppableCheck {
  /** A statement that takes longer than this is assumed to hang. */
  private static final Duration TIMEOUT = Duration.ofDays(2);

  private StoppableCheck() {}

  static <T> T run(CheckedTable table, WritableServer.Use<T> query, ActionContext context)
      throws SQLException {
    try {
      return LongStatement.run(
          context,
          TIMEOUT,
          query,
          () -> {
            if (context.cancelled()) {
              throw cancelled(table);
            }
          });
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw cancelled(table);
    } catch (ExecutionException e) {
      // A server may crash when it reads a corrupt page.
      Throwable cause = e.getCause() == null ? e : e.getCause();
      String reason =
          cause instanceof SQLException sql ? MysqlFailure.describe(sql) : String.valueOf(cause);
      throw PluginException.user("%s can't be read: %s".formatted(table, reason), cause);
    }
  }

  private static PluginException cancelled(CheckedTable table) {
    return PluginException.user("the check was cancelled while it read %s".formatted(table));
  }
}
