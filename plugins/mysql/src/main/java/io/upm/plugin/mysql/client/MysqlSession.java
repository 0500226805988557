package io.upm.plugin.mysql.client;

import com.mysql.cj.jdbc.AbandonedConnectionCleanupThread;
import com.mysql.cj.jdbc.MysqlDataSource;
import io.upm.plugin.kit.client.ReportedCas;
import io.upm.plugin.kit.client.SqlSession;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A connection to one server, with a deadline for all statements. It starts no thread and registers
 * nothing, so the plugin's class loader can be released. Not thread-safe.
 */
public final class MysqlSession extends SqlSession {
  static {
    // The driver's cleanup thread for unclosed connections would leak the class loader. This plugin
    // closes all its connections.
    AbandonedConnectionCleanupThread.uncheckedShutdown();
  }

  /**
   * The settings that UPM's statements rely on, whatever the server's defaults are. With
   * NO_BACKSLASH_ESCAPES a backslash escapes nothing in {@code LIKE} (<a
   * href="https://dev.mysql.com/doc/refman/8.4/en/string-comparison-functions.html">manual,
   * 14.8.1</a>), {@code max_execution_time} can abort any SELECT, and {@code wait_timeout} closes
   * an idle session.
   */
  private static final String SESSION_SETTINGS =
      "SET NAMES utf8mb4, SESSION sql_mode = '', SESSION autocommit = 1, SESSION completion_type ="
          + " 0, SESSION transaction_read_only = 0, SESSION max_execution_time = 0, SESSION"
          + " lock_wait_timeout = 31536000, SESSION wait_timeout = 28800, SESSION sql_big_selects = 1,"
          + " SESSION sql_select_limit = 18446744073709551615";

  /** The fetch size with which Connector/J reads one row at a time. */
  public static final int STREAMING = Integer.MIN_VALUE;

  /** The errors for a missing table privilege and a missing PROCESS privilege. */
  private static final Set<Integer> MISSING_PRIVILEGE = Set.of(1142, 1227);

  /** Whether {@link ServerReader} has set the session's time zone. */
  boolean hasSystemTimeZone;

  /**
   * Whether the server is known not to run with a persisted rpl_semi_sync_replica_enabled. Only a
   * restart changes that.
   */
  boolean acknowledgesByCommand;

  MysqlSession(Connection connection, long deadline) {
    super(connection, Duration.ofNanos(deadline - System.nanoTime()));
  }

  @Override
  protected int streamingFetchSize() {
    return STREAMING;
  }

  /**
   * @param timeout the timeout for connecting and all statements together, until {@link #within}
   *     sets another
   * @throws SQLException if the server is unreachable, refuses the login, or times out
   */
  public static MysqlSession open(MysqlLogin login, Duration timeout) throws SQLException {
    return open(dataSource(login, timeout), login, System.nanoTime() + timeout.toNanos());
  }

  /** Connects to a private server, as a user without a password. */
  public static MysqlSession open(Path socket, String user, Duration timeout) throws SQLException {
    MysqlDataSource source = socketSource(user);
    return ScopedValue.where(UnixMysqlSockets.PATH, socket)
        .call(() -> open(source, ReportedCas.NONE, System.nanoTime() + timeout.toNanos()));
  }

  /** Returns a source that connects to {@link UnixMysqlSockets#PATH}. */
  static MysqlDataSource socketSource(String user) throws SQLException {
    MysqlDataSource source = dataSource(LocalMysql.TIMEOUT);
    source.setUser(user);
    source.setSslMode("DISABLED");
    source.setSocketFactory(UnixMysqlSockets.class.getName());
    return source;
  }

  static MysqlSession open(MysqlDataSource source, MysqlLogin login, long deadline)
      throws SQLException {
    return open(source, login.cas(), deadline);
  }

  private static MysqlSession open(MysqlDataSource source, ReportedCas cas, long deadline)
      throws SQLException {
    var session = new MysqlSession(connect(source, cas, deadline), deadline);
    try {
      session.run(SESSION_SETTINGS);
      return session;
    } catch (SQLException e) {
      session.close();
      throw e;
    }
  }

  static MysqlDataSource dataSource(MysqlLogin login, Duration timeout) throws SQLException {
    MysqlDataSource source = dataSource(timeout);
    source.setServerName(login.host());
    source.setPortNumber(login.port());
    source.setUser(login.user());
    source.setPassword(login.password().reveal());
    source.setSslMode(login.sslMode());
    return source;
  }

  static MysqlDataSource dataSource(Duration timeout) throws SQLException {
    int millis = Math.toIntExact(timeout.toMillis());
    var source = new MysqlDataSource();
    source.setCharacterEncoding("UTF-8");
    source.setConnectTimeout(millis);
    source.setSocketTimeout(millis);
    // The host's trust store, which may be missing, isn't needed.
    source.setFallbackToSystemTrustStore(false);
    source.setFallbackToSystemKeyStore(false);
    source.setAllowPublicKeyRetrieval(true);
    // The driver would take braces in a quoted name for JDBC's escape syntax.
    source.setEnableEscapeProcessing(false);
    source.setProcessEscapeCodesForPrepStmts(false);
    source.setTcpKeepAlive(true);
    source.setConnectionAttributes("none");
    source.setLogger("com.mysql.cj.log.Slf4JLogger");
    return source;
  }

  /**
   * Retries a login that {@code max_execution_time} interrupted. The driver reads variables before
   * the session can lift that limit, so a short limit on a busy server sometimes aborts it.
   */
  static Connection connect(MysqlDataSource source, ReportedCas cas, long deadline)
      throws SQLException {
    while (true) {
      try {
        return VerifiedMysqlSockets.open(source, cas);
      } catch (SQLException e) {
        if (!MysqlFailure.isInterrupted(e) || System.nanoTime() >= deadline) {
          throw e;
        }
      }
    }
  }

  @Override
  protected void reset() throws SQLException {
    run(SESSION_SETTINGS);
  }

  /** Returns no rows if the account of an adopted server may not see them. */
  public List<Map<String, String>> rowsIfAllowed(String sql) throws SQLException {
    try {
      return rows(sql);
    } catch (SQLException e) {
      if (!isMissingPrivilege(e)) {
        throw e;
      }
      return List.of();
    }
  }

  /** Whether a statement was denied. {@link MysqlFailure#isAccessDenied} is about the login. */
  public static boolean isMissingPrivilege(SQLException failure) {
    return MISSING_PRIVILEGE.contains(failure.getErrorCode());
  }

  /** Returns a global variable. The name is put into the statement without escaping. */
  public String global(String variable) throws SQLException {
    return value("SELECT @@GLOBAL." + variable);
  }

  /** Whether ordinary users can write. */
  public boolean isWritable() throws SQLException {
    return global("read_only").equals("0");
  }

  /** Whether not even administrators can write. */
  public boolean isSuperReadOnly() throws SQLException {
    return global("super_read_only").equals("1");
  }

  /** Returns the server's executed GTID set. */
  public GtidSet executed() throws SQLException {
    return GtidSet.parse(global("gtid_executed"));
  }
}
