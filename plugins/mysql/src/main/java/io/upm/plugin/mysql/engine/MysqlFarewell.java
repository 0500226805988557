package io.upm.plugin.mysql.engine;

import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.Acknowledgement;
import io.upm.plugin.mysql.client.MysqlClients;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.StopRequest.Signal;
import java.sql.SQLException;
import java.time.Duration;

/**
 * Chooses a safe way to stop a server. In a normal shutdown, a semi-sync source reports pending
 * commits as successful ("Forced shutdown. Some updates might not be replicated"; 8.0.33 and
 * 9.7.4), although another server may have taken over without them. So this sets {@code
 * super_read_only} first, which waits for pending commits. If that times out, the server is killed,
 * so that clients get an error and not a false success.
 *
 * <p>{@code super_read_only} also waits for long statements. If replicas still acknowledge, their
 * clients are disconnected and it is tried again. A writable semi-sync source is never shut down
 * normally, because it disconnects its replicas after some seconds while clients still commit.
 */
final class MysqlFarewell {
  private static final Duration LIMIT = Duration.ofSeconds(8);
  private static final int LOCK_WAIT_SECONDS = 5;
  private static final int LOCK_WAIT_TIMEOUT = 1205;
  private static final String WAITS =
      "SHOW GLOBAL STATUS LIKE 'Rpl\\_semi\\_sync\\_source\\_status'";

  private MysqlFarewell() {}

  static Signal of(Instance instance, Accounts accounts) {
    if (!instance.mode().equals(MysqlEngine.SEMI_SYNC)) {
      return Signal.TERM;
    }
    try (MysqlSession session =
        MysqlSession.open(MysqlLogin.administrator(instance, accounts), LIMIT)) {
      boolean safe =
          !session.pairs(WAITS).containsValue("ON")
              || isClosed(session)
              || Acknowledgement.awaited(session, Duration.ZERO).isEmpty()
                  && isClosedWithoutClients(session);
      return safe ? Signal.TERM : Signal.KILL;
    } catch (SQLException e) {
      // A server that refuses connections is starting, and has no clients.
      return MysqlFailure.isRefused(e) ? Signal.TERM : Signal.KILL;
    }
  }

  private static boolean isClosedWithoutClients(MysqlSession session) throws SQLException {
    session.within(LIMIT);
    MysqlClients.cut(session, "");
    return isClosed(session);
  }

  /** Sets {@code super_read_only}. Returns false if that timed out. */
  private static boolean isClosed(MysqlSession session) throws SQLException {
    session.run("SET SESSION lock_wait_timeout = " + LOCK_WAIT_SECONDS);
    try {
      session.run("SET GLOBAL super_read_only = ON");
      return true;
    } catch (SQLException e) {
      if (e.getErrorCode() != LOCK_WAIT_TIMEOUT) {
        throw e;
      }
      return false;
    }
  }
}
