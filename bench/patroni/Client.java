import module java.base;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/**
 * Writes a row every 25 ms to whichever server is writable. It has a thread and a connection for
 * each server, so neither a proxy nor a frozen server delays finding the new primary.
 */
final class Client implements AutoCloseable {
  private static final Duration PERIOD = Duration.ofMillis(25);
  private static final int TIMEOUT_SECONDS = 1;
  private static final int QUERY_TIMEOUT_SECONDS = 10;
  private static final AtomicLong NEXT_ID = new AtomicLong();

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Set<String> acknowledged = new HashSet<>();
  private long lastWriteNanos = System.nanoTime();
  private long longestPauseNanos;
  private int rowsOnNewConnections;
  private long faultNanos = System.nanoTime();

  private final List<SQLException> errors = new CopyOnWriteArrayList<>();
  private final Login login;
  private final int timeoutSeconds;

  /** Each URL has places for the host and the timeout in seconds. */
  enum Engine {
    POSTGRESQL("postgresql://%s/postgres?sslmode=prefer&loginTimeout=%d&socketTimeout=%<d"),
    PGBOUNCER("postgresql://%s:6432/postgres?sslmode=require&socketTimeout=%d"),
    PGBOUNCER_CONSOLE("postgresql://%s:6432/pgbouncer?preferQueryMode=simple&socketTimeout=%d"),
    MYSQL("mysql://%s/sys?sslMode=REQUIRED&socketTimeout=%d000"),
    PROXYSQL("mysql://%s:6033/sys?sslMode=REQUIRED&socketTimeout=%d000");

    private final String url;

    Engine(String url) {
      this.url = "jdbc:" + url;
    }

    String readOnlyQuery() {
      return switch (this) {
        case MYSQL -> "SELECT IF(@@read_only, 'on', 'off')";
        // Reading a variable would bind the session to its server connection.
        case PROXYSQL -> "USE sys";
        default -> "SHOW transaction_read_only";
      };
    }
  }

  record Login(Engine engine, String user, String password) {
    static Login ofPostgres() {
      return new Login(Engine.POSTGRESQL, "postgres", System.getenv("PGPASSWORD"));
    }

    /** Sets no query timeout: that cancels, and a cancelled commit succeeds without a standby. */
    Connection connect(String host, int timeoutSeconds) throws SQLException {
      String url = engine.url.formatted(host, timeoutSeconds);
      return DriverManager.getConnection(url, user, password);
    }
  }

  Client(List<String> hosts) {
    this(Login.ofPostgres(), hosts, TIMEOUT_SECONDS);
  }

  Client(Login login, List<String> hosts, int timeoutSeconds) {
    this.login = login;
    this.timeoutSeconds = timeoutSeconds;
    hosts.forEach(host -> threads.execute(() -> writeUntilClosed(host)));
  }

  /** Runs a statement on its own connection, and returns the first column of its result. */
  static List<String> query(String host, String sql) throws SQLException {
    try (var connection = Login.ofPostgres().connect(host, QUERY_TIMEOUT_SECONDS)) {
      return query(connection, sql);
    }
  }

  synchronized void startMeasuring() {
    faultNanos = System.nanoTime();
    longestPauseNanos = 0;
    rowsOnNewConnections = 0;
  }

  /** Rows on a connection that was already writing before the fault don't count. */
  synchronized boolean isWritingSteadily() {
    return rowsOnNewConnections >= 40;
  }

  synchronized double longestPauseSeconds() {
    return Math.max(longestPauseNanos, System.nanoTime() - lastWriteNanos) / 1e9;
  }

  synchronized Set<String> acknowledgedIds() {
    return new HashSet<>(acknowledged);
  }

  void requireNoError() throws SQLException {
    if (!errors.isEmpty()) {
      throw errors.getFirst();
    }
  }

  @Override
  public void close() {
    threads.close();
  }

  private void writeUntilClosed(String host) {
    while (awaitNextTick()) {
      try (var connection = login.connect(host, timeoutSeconds)) {
        while (query(connection, login.engine().readOnlyQuery()).contains("on")) {
          if (!awaitNextTick()) {
            return;
          }
        }
        long writableSince = System.nanoTime();
        do {
          long id = NEXT_ID.incrementAndGet();
          query(connection, "INSERT INTO numbered VALUES (" + id + ")");
          recordWrite(id, writableSince);
        } while (awaitNextTick());
      } catch (SQLException e) {
        // This is expected during a fault. The next tick reconnects.
        errors.add(e);
      }
    }
  }

  private synchronized void recordWrite(long id, long writableSince) {
    long now = System.nanoTime();
    longestPauseNanos = Math.max(longestPauseNanos, now - lastWriteNanos);
    lastWriteNanos = now;
    acknowledged.add(Long.toString(id));
    if (writableSince > faultNanos) {
      rowsOnNewConnections++;
    }
  }

  private boolean awaitNextTick() {
    LockSupport.parkNanos(PERIOD.toNanos());
    return !threads.isShutdown();
  }

  static List<String> query(Connection connection, String sql) throws SQLException {
    try (var statement = connection.createStatement()) {
      var values = new ArrayList<String>();
      if (statement.execute(sql)) {
        var rows = statement.getResultSet();
        while (rows.next()) {
          values.add(rows.getString(1));
        }
      }
      return values;
    }
  }
}
