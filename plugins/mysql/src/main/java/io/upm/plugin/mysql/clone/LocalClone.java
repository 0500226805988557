package io.upm.plugin.mysql.clone;

import io.upm.plugin.mysql.client.LocalMysql;
import io.upm.plugin.mysql.client.LongStatement;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.LongConsumer;

/** Makes the running local server clone its data into a directory. */
public final class LocalClone {
  private static final Duration TIMEOUT = Duration.ofDays(7);

  private static final String PROGRESS =
      "SELECT COALESCE(SUM(data), 0) AS bytes FROM performance_schema.clone_progress";

  private LocalClone() {}

  /**
   * Returns how much data a clone of the server would copy.
   *
   * @return the size of the tablespaces
   * @throws PluginException of kind USER if some tables would not be copied
   */
  public static long bytes(MysqlSession session) throws SQLException {
    CloneRules.checkEngines(findUncopiedTable(session).orElse(""));
    return tablespaceBytes(session);
  }

  /** Returns the first table that a clone would leave empty, with its engine. */
  public static Optional<String> findUncopiedTable(MysqlSession session) throws SQLException {
    return session
        .row(CloneRules.NOT_COPIED)
        .map(row -> row.get("found"))
        .filter(table -> !table.isEmpty());
  }

  static long tablespaceBytes(MysqlSession session) throws SQLException {
    return queryBytes(session, CloneRules.BYTES);
  }

  /**
   * Runs the clone.
   *
   * @param target a directory that doesn't exist yet, in an existing parent
   * @throws PluginException of kind TRANSIENT on a failure or an interrupt. The server has then
   *     stopped writing to the directory, so it can be deleted.
   */
  public static void run(Path target, ActionContext context, LongConsumer progress) {
    try (MysqlSession watcher = LocalMysql.open(context)) {
      LongStatement.run(
          context,
          TIMEOUT,
          session -> {
            session.run("CLONE LOCAL DATA DIRECTORY = ?", target.toString());
            return true;
          },
          () -> {
            watcher.within(LocalMysql.TIMEOUT);
            progress.accept(queryBytes(watcher, PROGRESS));
          });
    } catch (SQLException e) {
      throw MysqlFailure.queryFailed(e);
    } catch (ExecutionException e) {
      throw PluginException.retryable(
          "the data can't be copied: "
              + MysqlFailure.describe(Objects.requireNonNull(e.getCause())),
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw PluginException.retryable("the copy of the data was interrupted", e);
    }
  }

  private static long queryBytes(MysqlSession session, String sql) throws SQLException {
    return Long.parseLong(session.row(sql).orElseThrow().get("bytes"));
  }

  /**
   * Returns why a routine backup shouldn't clone the server. A copy must leave a quarter of the
   * volume free, so that it triggers no alert and no growth.
   */
  public static Optional<String> findObstacle(
      MysqlSession session, long volumeBytes, long freeBytes) throws SQLException {
    String table = findUncopiedTable(session).orElse("");
    if (!table.isEmpty()) {
      return Optional.of("table %s doesn't use InnoDB".formatted(table));
    }
    long bytes = tablespaceBytes(session);
    // A node's shared disk is often fuller than that, and still has plenty of space.
    long reserve = Math.min(volumeBytes / 4, 10 * bytes);
    return freeBytes - bytes < Math.max(reserve, CloneRules.MIN_RESERVE)
        ? Optional.of("the data volume has too little free space for a copy")
        : Optional.empty();
  }
}
