package io.upm.plugin.mysql.client;

import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import java.sql.SQLException;
import java.time.Duration;

/** Opens administrator sessions with the local server, for actions. */
public final class ServerBeside {
  /** The default timeout for a whole session. */
  public static final Duration LIMIT = Duration.ofSeconds(60);

  private ServerBeside() {}

  public static MysqlSession open(ActionContext context) throws SQLException {
    return MysqlSession.open(
        MysqlLogin.administrator(context.instance(), context.accounts()), LIMIT);
  }

  /**
   * Runs queries in a new session. Don't use it for statements with passwords, which an error may
   * quote.
   *
   * @throws PluginException of kind TRANSIENT if a query fails
   */
  public static <T> T ask(ActionContext context, WritableServer.Use<T> use) {
    try (MysqlSession session = open(context)) {
      return use.of(session);
    } catch (SQLException e) {
      throw MysqlFailure.unanswered(e);
    }
  }
}
