package io.upm.plugin.mysql.client;

import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

/** Opens administrator sessions with the local server, and requires that it is writable. */
public final class WritableServer {
  /** Allows for a commit that waits for replicas, and for dropping a large database. */
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** Allows for a replica that was just pointed at this source. */
  private static final Duration REPLICA_TIMEOUT = Duration.ofSeconds(20);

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
            MysqlLogin.administrator(context.instance(), context.accounts()), TIMEOUT)) {
      if (!session.isWritable()) {
        throw PluginException.retryable("this server is read-only", null);
      }
      return use.of(session);
    } catch (SQLException e) {
      // Omit the server's message, which may quote a statement with a password.
      throw PluginException.retryable(
          "a statement failed: " + MysqlFailure.describeWithoutServerText(e), e);
    }
  }

  /**
   * Runs a statement that locks users' tables. Their clients queue behind it while it waits for
   * another session, so it fails after a second.
   */
  public static void runWithShortLockWait(MysqlSession session, String statement)
      throws SQLException {
    session.run("SET SESSION lock_wait_timeout = 1");
    session.run(statement);
  }

  /**
   * Call this before the first account statement, and only if there is one.
   *
   * @throws PluginException of kind TRANSIENT while replicas don't acknowledge commits
   * @see SemiSyncCheck
   */
  public static void awaitReplicas(MysqlSession session) throws SQLException {
    Optional<String> blocker = SemiSyncCheck.findBlocker(session, REPLICA_TIMEOUT);
    if (blocker.isPresent()) {
      throw PluginException.retryable(blocker.get(), null);
    }
    session.within(TIMEOUT);
  }
}
