package io.upm.plugin.mysql.client;

import com.mysql.cj.jdbc.AbandonedConnectionCleanupThread;
import com.mysql.cj.jdbc.MysqlDataSource;
import io.upm.plugin.kit.client.SqlSession;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

/**
 * One connection to one server, every exchange on it bounded. Starts no thread and registers
 * nothing, so a class loader can be let go right after. For one thread at a time.
 */
public final class MysqlSession extends SqlSession {
  static {
    // The driver starts a thread for connections that nobody closes, which would hold the class
    // loader for ever; all connections here are closed.
    AbandonedConnectionCleanupThread.uncheckedShutdown();
  }

  /**
   * What every exchange here relies on, whatever the server's defaults are for its users: in a
   * {@code LIKE} a backslash escapes nothing under NO_BACKSLASH_ESCAPES (<a
   * href="https://dev.mysql.com/doc/refman/8.4/en/string-comparison-functions.html">manual,
   * 14.8.1</a>), {@code max_execution_time} ends any SELECT, and {@code wait_timeout} who pauses.
   */
  private static final String OWN_DEFAULTS =
      "SET NAMES utf8mb4, SESSION sql_mode = '', SESSION autocommit = 1, SESSION completion_type ="
          + " 0, SESSION transaction_read_only = 0, SESSION max_execution_time = 0, SESSION"
          + " lock_wait_timeout = 31536000, SESSION wait_timeout = 28800, SESSION sql_big_selects = 1,"
          + " SESSION sql_select_limit = 18446744073709551615";

  private MysqlSession(Connection connection, long deadline) {
    super(connection, Duration.ofNanos(deadline - System.nanoTime()));
  }

  /**
   * @param limit how long connecting and all exchanges may take together, until {@link #within}
   *     says otherwise
   * @throws SQLException when the server can't be reached, refuses the login, or is too slow
   */
  public static MysqlSession open(MysqlLogin login, Duration limit) throws SQLException {
    long deadline = System.nanoTime() + limit.toNanos();
    int millis = Math.toIntExact(limit.toMillis());
    var source = new MysqlDataSource();
    source.setServerName(login.host());
    source.setPortNumber(login.port());
    source.setUser(login.user());
    source.setPassword(login.password().reveal());
    source.setCharacterEncoding("UTF-8");
    source.setConnectTimeout(millis);
    source.setSocketTimeout(millis);
    source.setSslMode(login.sslMode());
    // Certificates are not checked yet, so there is nothing that the trust store of the host, which
    // may have none, could add.
    source.setFallbackToSystemTrustStore(false);
    source.setFallbackToSystemKeyStore(false);
    source.setAllowPublicKeyRetrieval(true);
    source.setTcpKeepAlive(true);
    source.setConnectionAttributes("none");
    source.setLogger("com.mysql.cj.log.Slf4JLogger");
    var session = new MysqlSession(connect(source, deadline), deadline);
    try {
      session.run(OWN_DEFAULTS);
      return session;
    } catch (SQLException e) {
      session.close();
      throw e;
    }
  }

  /**
   * The driver asks for variables before anybody can lift {@code max_execution_time}, which is the
   * server's for all users: where that is short, a busy server interrupts it now and then.
   */
  private static Connection connect(MysqlDataSource source, long deadline) throws SQLException {
    while (true) {
      try {
        return source.getConnection();
      } catch (SQLException e) {
        if (!MysqlFailure.isInterrupted(e) || System.nanoTime() >= deadline) {
          throw e;
        }
      }
    }
  }

  @Override
  protected void reset() throws SQLException {
    run(OWN_DEFAULTS);
  }

  /** Value of a variable, whose name is written into the statement as it is. */
  public String global(String variable) throws SQLException {
    return value("SELECT @@GLOBAL." + variable);
  }

  /** Whether ordinary users can write. */
  public boolean isWritable() throws SQLException {
    return global("read_only").equals("0");
  }

  /** All transactions that the server has. */
  public GtidSet executed() throws SQLException {
    return GtidSet.parse(global("gtid_executed"));
  }
}
