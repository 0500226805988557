package io.upm.plugin.mysql.client;

import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import java.sql.SQLException;
import java.time.Duration;

/** Opens administrator sessions with the local server, for actions. */
public final class LocalMysql {
  /** The default timeout for a whole session. */
  public static final Duration TIMEOUT = Duration.ofSeconds(60);

  private LocalMysql() {}

  public static MysqlSession open(ActionContext context) throws SQLException {
    return MysqlSession.open(
        MysqlLogin.administrator(context.instance(), context.accounts()), TIMEOUT);
  }

  /**
   * Runs queries in a new session. Don't use it for statements with passwords, which an error may
   * quote.
   *
   * @throws PluginException of kind TRANSIENT if a query fails
   */
  public static <T> T query(ActionContext context, WritableServer.Use<T> use) {
    try (MysqlSession session = open(context)) {
      return use.of(session);
    } catch (SQLException e) {
      throw MysqlFailure.queryFailed(e);
    }
  }
}
