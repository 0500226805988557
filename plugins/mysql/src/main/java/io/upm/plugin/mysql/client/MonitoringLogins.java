package io.upm.plugin.mysql.client;

import com.mysql.cj.jdbc.MysqlDataSource;
import java.sql.SQLException;
import java.time.Duration;

/**
 * Logs in over the Pod's loopback interface, with TLS only if the server or an account demands it.
 * TLS would cost more than a periodic check itself. Don't use it for statements with passwords.
 */
public final class MonitoringLogins {
  /** Keeps the server from counting a refused login for each check. */
  private volatile boolean needsTls;

  public MysqlSession open(MysqlLogin local, Duration timeout) throws SQLException {
    if (needsTls) {
      return MysqlSession.open(local, timeout);
    }
    long deadline = System.nanoTime() + timeout.toNanos();
    try {
      MysqlDataSource source = MysqlSession.dataSource(local, timeout);
      source.setSslMode("DISABLED");
      return MysqlSession.open(source, local, deadline);
    } catch (SQLException e) {
      // The driver may fail too, such as with a password that is too long for RSA.
      if (MysqlFailure.isTimeout(e)) {
        throw e;
      }
      MysqlSession session =
          MysqlSession.open(MysqlSession.dataSource(local, timeout), local, deadline);
      needsTls = MysqlFailure.isServerError(e);
      return session;
    }
  }
}
