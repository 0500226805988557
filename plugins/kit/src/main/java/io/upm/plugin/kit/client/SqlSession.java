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
 * One JDBC connection, every exchange on it bounded, every value as text. An exchange that is too
 * late fails with what {@link NetworkFailure#isTimeout} knows. For one thread at a time.
 *
 * <p>A plugin extends it with a method that connects. Let that use its driver's {@code DataSource}:
 * {@code DriverManager} would hold the plugin's class loader for ever. The driver has to support
 * {@link Connection#setNetworkTimeout}.
 */
public class SqlSession implements AutoCloseable {
  private final Connection connection;
  private long deadline;

  /** From the beginning of an exchange until it has succeeded. */
  private boolean doubtful;

  private @Nullable Predicate<SqlSession> keeper;

  /** Logs in. */
  @FunctionalInterface
  public interface Opening<S> {
    S open(Duration limit) throws SQLException;
  }

  /**
   * @param connection is closed with the session
   * @param limit how long all exchanges may take together, until {@link #within} says otherwise
   */
  public SqlSession(Connection connection, Duration limit) {
    this.connection = connection;
    this.deadline = System.nanoTime() + limit.toNanos();
  }

  /**
   * A session with a node of a topology: the one that the look or step before has left, if that
   * still answers. Closing leaves it for the next one, unless its last exchange failed.
   *
   * @param limit for logging in and all exchanges together
   */
  public static <S extends SqlSession> S shared(
      Nodes nodes, Node node, Class<S> type, Duration limit, Opening<S> opening)
      throws SQLException {
    long end = System.nanoTime() + limit.toNanos();
    Optional<S> kept = nodes.kept(node, type);
    S session =
        kept.isPresent() && answers(kept.get(), limit)
            ? kept.get()
            : opening.open(Duration.ofNanos(end - System.nanoTime()));
    ((SqlSession) session).keeper = one -> nodes.keep(node, one);
    return session;
  }

  /** False for one that was cut off; a server that hangs is not waited for a second time. */
  private static boolean answers(SqlSession session, Duration limit) throws SQLException {
    try {
      session.within(limit);
      session.reset();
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
   * One exchange that gives up the locks and the settings that a look or step may have left in a
   * {@linkplain #shared shared} session.
   */
  protected void reset() throws SQLException {
    run("SELECT 1");
  }

  /** Bounds all exchanges from now on together. */
  public final void within(Duration limit) {
    deadline = System.nanoTime() + limit.toNanos();
  }

  /** Rows by column name in lower case; SQL's NULL is the empty text. */
  public final List<Map<String, String>> rows(String sql) throws SQLException {
    bound();
    try (Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery(sql)) {
      return rows(result);
    }
  }

  /** As {@link #rows(String)}; question marks in it are bound. */
  public final List<Map<String, String>> rows(String sql, Object first, Object... others)
      throws SQLException {
    bound();
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      statement.setObject(1, first);
      bind(statement, 2, others);
      try (ResultSet result = statement.executeQuery()) {
        return rows(result);
      }
    }
  }

  private List<Map<String, String>> rows(ResultSet result) throws SQLException {
    ResultSetMetaData columns = result.getMetaData();
    var rows = new ArrayList<Map<String, String>>();
    while (result.next()) {
      var row = new LinkedHashMap<String, String>();
      for (int column = 1; column <= columns.getColumnCount(); column++) {
        row.put(
            columns.getColumnLabel(column).toLowerCase(Locale.ROOT),
            text(result.getString(column)));
      }
      rows.add(row);
    }
    doubtful = false;
    return rows;
  }

  /** First row, if there is any. */
  public final Optional<Map<String, String>> row(String sql) throws SQLException {
    return rows(sql).stream().findFirst();
  }

  /** First column of the first row; the empty text for NULL, and when there is no row. */
  public final String value(String sql) throws SQLException {
    return row(sql).map(row -> row.values().iterator().next()).orElse("");
  }

  /** Two columns as a map, such as variables with their values; names in lower case. */
  public final Map<String, String> pairs(String sql) throws SQLException {
    var pairs = new LinkedHashMap<String, String>();
    for (Map<String, String> row : rows(sql)) {
      List<String> columns = List.copyOf(row.values());
      pairs.put(columns.get(0).toLowerCase(Locale.ROOT), columns.get(1));
    }
    return pairs;
  }

  /** Runs a statement; question marks in it are bound. */
  public final void run(String sql, Object... values) throws SQLException {
    bound();
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      bind(statement, 1, values);
      statement.execute();
      doubtful = false;
    }
  }

  private static void bind(PreparedStatement statement, int first, Object... values)
      throws SQLException {
    for (int place = 0; place < values.length; place++) {
      statement.setObject(first + place, values[place]);
    }
  }

  /**
   * Waits between two looks at the server. The time counts towards the limit.
   *
   * @throws SQLException when the thread is interrupted, which it stays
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
    if (isKept()) {
      return;
    }
    try {
      connection.close();
    } catch (SQLException e) {
      // It is gone already, which is all that was wanted.
      return;
    }
  }

  private boolean isKept() {
    Predicate<SqlSession> wanted = keeper;
    keeper = null;
    if (wanted == null || doubtful) {
      return false;
    }
    try {
      reset();
      return wanted.test(this);
    } catch (SQLException e) {
      return false;
    }
  }

  private void bound() throws SQLException {
    doubtful = true;
    long left = (deadline - System.nanoTime()) / 1_000_000;
    if (left <= 0) {
      throw new SQLException("out of time", new SocketTimeoutException("out of time"));
    }
    connection.setNetworkTimeout(Runnable::run, (int) Math.min(left, Integer.MAX_VALUE));
  }

  private static String text(@Nullable String value) {
    return value == null ? "" : value;
  }
}
