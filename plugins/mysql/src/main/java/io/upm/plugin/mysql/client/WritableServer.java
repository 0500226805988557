package io.upm.plugin.mysql.client;

import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

/** Opens administrator sessions with the local server, and requires that it is writable. */
public final class WritableServer {
  /** Allows for a commit that waits for replicas, and for dropping a large database. */
  private static final Duration LIMIT = Duration.ofSeconds(60);

  /** Allows for a replica that was just pointed at this source. */
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private WritableServer() {}

  /** Statements that run in a session. */
  @FunctionalInterface
  public interface Use<T> {
    T of(MysqlSession session) throws SQLException;
  }

  /**
   * Runs statements in a new session.
   *
   * @throws PluginException of kind TRANSIENT if the server is read-only or a statement fails
   */
  public static <T> T use(ActionContext context, Use<T> use) {
    try (MysqlSession session =
        MysqlSession.open(
            MysqlLogin.administrator(context.instance(), context.accounts()), LIMIT)) {
      if (!session.isWritable()) {
        throw PluginException.retryable("this server is read-only", null);
      }
      return use.of(session);
    } catch (SQLException e) {
      // Omit the server's message, which may quote a statement with a password.
      throw PluginException.retryable("a statement failed: " + MysqlFailure.withoutText(e), e);
    }
  }

  /**
   * Call this before the first account statement, and only if there is one.
   *
   * @throws PluginException of kind TRANSIENT while replicas don't acknowledge commits
   * @see Acknowledgement
   */
  public static void awaitReplicas(MysqlSession session) throws SQLException {
    Optional<String> awaited = Acknowledgement.awaited(session, PATIENCE);
    if (awaited.isPresent()) {
      throw PluginException.retryable(awaited.get(), null);
    }
    session.within(LIMIT);
  }
}
