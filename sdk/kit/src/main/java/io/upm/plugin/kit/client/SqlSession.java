package io.upm.plugin.kit.client;

import io.upm.spi.topology.Node;
import io.upm.spi.topology.Nodes;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A JDBC connection with a deadline for all statements, which returns every value as text. A
 * statement that misses the deadline fails with an exception that {@link NetworkFailure#isTimeout}
 * recognizes. Not thread-safe.
 *
 * <p>A plugin extends it with a method that connects. That method should use the driver's {@code
 * DataSource}, because {@code DriverManager} would leak the plugin's class loader. The driver must
 * support {@link Connection#setNetworkTimeout}.
 */
public class SqlSession implements AutoCloseable {
  /** A cached session that has answered within this time isn't checked again. */
  private static final Duration JUST_ANSWERED = Duration.ofMillis(50);

  private final Connection connection;
  private long deadline;
  private long cachedAtNanos;

  /** True from the start of a statement until it has succeeded. */
  private boolean possiblyBroken;

  private @Nullable Predicate<SqlSession> returnToCache;

  /** Connects and logs in. */
  @FunctionalInterface
  public interface Opening<S> {
    S open(Duration timeout) throws SQLException;
  }

  /**
   * @param connection the connection, which is closed with the session
   * @param timeout the timeout for all statements together, until {@link #within} sets another
   */
  public SqlSession(Connection connection, Duration timeout) {
    this.connection = connection;
    this.deadline = System.nanoTime() + timeout.toNanos();
  }

  /**
   * Returns the cached session with a topology's node if it is still alive, and otherwise a new
   * one. Closing the session returns it to the cache, unless its last statement failed.
   *
   * @param timeout the timeout for the login and all statements together
   */
  public static <S extends SqlSession> S shared(
      Nodes nodes, Node node, Class<S> type, Duration timeout, Opening<S> opening)
      throws SQLException {
    long end = System.nanoTime() + timeout.toNanos();
    Optional<S> kept = nodes.kept(node, type);
    S session =
        kept.isPresent() && isAlive(kept.get(), timeout)
            ? kept.get()
            : opening.open(Duration.ofNanos(end - System.nanoTime()));
    ((SqlSession) session).returnToCache = one -> nodes.keep(node, one);
    return session;
  }

  /**
   * Returns false for a broken connection. A timeout is rethrown, to avoid waiting twice for a hung
   * server.
   */
  private static boolean isAlive(SqlSession session, Duration timeout) throws SQLException {
    try {
      session.within(timeout);
      if (System.nanoTime() - session.cachedAtNanos > JUST_ANSWERED.toNanos()) {
        session.reset();
      }
      return true;
    } catch (SQLException e) {
      session.close();
      if (NetworkFailure.isTimeout(e)) {
        throw e;
      }
      return false;
    }
  }

  /**
   * Releases, in one round trip, the locks and settings that an observation or a step may have left
   * in a {@linkplain #shared shared} session.
   */
  protected void reset() throws SQLException {
    run("SELECT 1");
  }

  /** Sets a new timeout for all following statements together. */
  public final void within(Duration timeout) {
    deadline = System.nanoTime() + timeout.toNanos();
  }

  /** Returns rows as maps with lower-case column names. NULL becomes the empty string. */
  public final List<Map<String, String>> rows(String sql) throws SQLException {
    applyDeadline();
    try (Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery(sql)) {
      return rows(result);
    }
  }

  /** Like {@link #rows(String)}, with values for the placeholders. */
  public final List<Map<String, String>> rows(String sql, Object first, Object... others)
      throws SQLException {
    applyDeadline();
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      statement.setObject(1, first);
      bind(statement, 2, others);
      try (ResultSet result = statement.executeQuery()) {
        return rows(result);
      }
    }
  }

  /**
   * Runs several queries in one round trip and in order, and returns the rows of each. The driver
   * must accept several statements.
   */
  public final List<List<Map<String, String>>> rowsOfEach(String... queries) throws SQLException {
    applyDeadline();
    var results = new ArrayList<List<Map<String, String>>>();
    try (Statement statement = connection.createStatement()) {
      for (boolean more = statement.execute(String.join(";", queries));
          more;
          more = statement.getMoreResults()) {
        results.add(rows(statement.getResultSet()));
      }
    }
    return results;
  }

  /** Receives the rows of a query. */
  @FunctionalInterface
  public interface RowConsumer {
    void accept(Map<String, String> row) throws SQLException;
  }

  /**
   * Passes on each row, for a result that may be too large for the heap. The consumer must not use
   * this session.
   */
  public final void forEachRow(String sql, RowConsumer consumer, Object... values)
      throws SQLException {
    applyDeadline();
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      bind(statement, 1, values);
      statement.setFetchSize(streamingFetchSize());
      try (ResultSet result = statement.executeQuery()) {
        readRows(result, consumer);
      }
    }
  }

  /** Returns the fetch size with which the driver doesn't buffer a result; by default, none. */
  protected int streamingFetchSize() {
    return 0;
  }

  private List<Map<String, String>> rows(ResultSet result) throws SQLException {
    var rows = new ArrayList<Map<String, String>>();
    readRows(result, rows::add);
    return rows;
  }

  private void readRows(ResultSet result, RowConsumer consumer) throws SQLException {
    ResultSetMetaData columns = result.getMetaData();
    var names = new ArrayList<String>();
    while (result.next()) {
      while (names.size() < columns.getColumnCount()) {
        names.add(columns.getColumnLabel(names.size() + 1).toLowerCase(Locale.ROOT));
      }
      var row = new LinkedHashMap<String, String>();
      for (int column = 1; column <= names.size(); column++) {
        row.put(names.get(column - 1), text(result.getString(column)));
      }
      consumer.accept(row);
    }
    possiblyBroken = false;
  }

  /** Returns the first row, if there is one. */
  public final Optional<Map<String, String>> row(String sql) throws SQLException {
    List<Map<String, String>> rows = rows(sql);
    return rows.isEmpty() ? Optional.empty() : Optional.of(rows.getFirst());
  }

  /** Returns the first column of the first row, or the empty string for NULL or no row. */
  public final String value(String sql) throws SQLException {
    return row(sql).map(row -> row.values().iterator().next()).orElse("");
  }

  /** Returns a column of the first row without decoding it. Columns count from 1. */
  public final byte[] bytes(String sql, int column) throws SQLException {
    applyDeadline();
    try (Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery(sql)) {
      byte[] value = result.next() ? result.getBytes(column) : null;
      possiblyBroken = false;
      return value == null ? new byte[0] : value;
    }
  }

  /** Returns two columns as a map with lower-case keys, such as variables and their values. */
  public final Map<String, String> pairs(String sql) throws SQLException {
    var pairs = new LinkedHashMap<String, String>();
    for (Map<String, String> row : rows(sql)) {
      List<String> columns = List.copyOf(row.values());
      pairs.put(columns.get(0).toLowerCase(Locale.ROOT), columns.get(1));
    }
    return pairs;
  }

  /** Runs a statement with values for its placeholders. */
  public final void run(String sql, Object... values) throws SQLException {
    applyDeadline();
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      bind(statement, 1, values);
      statement.execute();
      possiblyBroken = false;
    }
  }

  private static void bind(PreparedStatement statement, int first, Object... values)
      throws SQLException {
    for (int index = 0; index < values.length; index++) {
      statement.setObject(first + index, values[index]);
    }
  }

  /**
   * Sleeps between two polls of the server. The time counts towards the timeout.
   *
   * @throws SQLException if the thread is interrupted; its interrupt status is preserved
   */
  public final void pause(Duration time) throws SQLException {
    try {
      Thread.sleep(time);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new SQLException("interrupted", e);
    }
  }

  @Override
  public final void close() {
    if (tryReturnToCache()) {
      return;
    }
    try {
      connection.close();
    } catch (SQLException e) {
      // The connection is already closed.
      return;
    }
  }

  private boolean tryReturnToCache() {
    Predicate<SqlSession> cache = returnToCache;
    returnToCache = null;
    if (cache == null || possiblyBroken) {
      return false;
    }
    try {
      reset();
      cachedAtNanos = System.nanoTime();
      return cache.test(this);
    } catch (SQLException e) {
      return false;
    }
  }

  private void applyDeadline() throws SQLException {
    possiblyBroken = true;
    long remainingMillis = (deadline - System.nanoTime()) / 1_000_000;
    if (remainingMillis <= 0) {
      throw new SQLException("out of time", new SocketTimeoutException("out of time"));
    }
    connection.setNetworkTimeout(Runnable::run, (int) Math.min(remainingMillis, Integer.MAX_VALUE));
  }

  private static String text(@Nullable String value) {
    return value == null ? "" : value;
  }
}
