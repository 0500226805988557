package io.upm.testkit.capability;

import io.upm.testkit.engine.TestUnit;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/**
 * The workload of an SQL engine with transactions and row locks. A record is a row of the table
 * {@value #TABLE}. The subclass's {@link #prepare} creates a user, and calls {@link #createTables}.
 */
public abstract class JdbcWorkload implements ActivityWorkload {
  protected static final String TABLE = "records";

  private static final int CHECK_SECONDS = 10;

  /** Connects as an application's user, to the database of the tables. */
  protected abstract Connection connect(TestUnit unit) throws SQLException;

  /** Returns the query for the session's own id. */
  protected abstract String sessionIdQuery();

  /** Creates those tables that don't exist. */
  protected final void createTables(TestUnit unit) throws SQLException {
    execute(unit, "CREATE TABLE IF NOT EXISTS %s (n int PRIMARY KEY)".formatted(TABLE));
    execute(unit, "CREATE TABLE IF NOT EXISTS locks (name varchar(64) PRIMARY KEY)");
  }

  @Override
  public void write(TestUnit unit, int number) throws SQLException {
    execute(unit, "INSERT INTO %s VALUES (%d)".formatted(TABLE, number));
  }

  @Override
  public List<Integer> read(TestUnit unit) throws SQLException {
    try (Connection connection = connect(unit)) {
      return column(connection, "SELECT n FROM " + TABLE).stream().map(Integer::valueOf).toList();
    }
  }

  protected final void execute(TestUnit unit, String sql) throws SQLException {
    try (Connection connection = connect(unit)) {
      execute(connection, sql);
    }
  }

  protected static void execute(Connection connection, String... statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  /** Returns the first column of a query's rows. */
  protected static List<String> column(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      var values = new ArrayList<String>();
      while (rows.next()) {
        values.add(rows.getString(1));
      }
      return values;
    }
  }

  @Override
  public Session openSession(TestUnit unit, String literal) throws SQLException {
    Connection connection = connect(unit);
    String id = begin(connection);
    execute(connection, lock(literal));
    return new JdbcSession(id, connection, CompletableFuture.completedFuture(true));
  }

  @Override
  public Optional<Session> openBlockedSession(TestUnit unit, String literal) throws SQLException {
    Connection connection = connect(unit);
    String id = begin(connection);
    var statement =
        new FutureTask<>(() -> {
          execute(connection, lock(literal));
          return true;
        });
    Thread.ofPlatform().daemon().start(statement);
    return Optional.of(new JdbcSession(id, connection, statement));
  }

  private String begin(Connection connection) throws SQLException {
    connection.setAutoCommit(false);
    return column(connection, sessionIdQuery()).getFirst();
  }

  /** The value isn't bound, because the statement's text must have it. */
  private static String lock(String literal) {
    return "INSERT INTO locks VALUES ('%s')".formatted(literal);
  }

  private record JdbcSession(String id, Connection connection, Future<Boolean> statement)
      implements Session {
    @Override
    public boolean isConnected() {
      try {
        return connection.isValid(CHECK_SECONDS);
      } catch (SQLException e) {
        return false;
      }
    }

    @Override
    public boolean isBusy() {
      return !statement.isDone();
    }

    /** A normal close would wait for the statement. */
    @Override
    public void close() {
      try {
        connection.abort(Runnable::run);
      } catch (SQLException e) {
        throw new IllegalStateException(e);
      }
    }
  }
}
