package io.upm.acceptance.node.support;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Properties;
import java.util.Set;

/** Writes each number as a row in its own transaction. Every acknowledged row counts as safe. */
public record PostgresLedger(String host, String password) implements Ledger {
  public static final int PORT = 5432;

  private static final String READ_ONLY = "25006";
  private static final int PREPARING_MILLIS = 30_000;

  @Override
  public void prepare() throws IOException {
    try (Connection connection = connect(PREPARING_MILLIS, PREPARING_MILLIS);
        var statement = connection.createStatement()) {
      statement.execute("CREATE TABLE IF NOT EXISTS numbered (id bigint PRIMARY KEY)");
    } catch (SQLException e) {
      throw new IOException(e);
    }
  }

  @Override
  public Page open(int connectMillis, int answerMillis) throws IOException {
    try {
      return new Rows(connect(connectMillis, answerMillis));
    } catch (SQLException e) {
      throw new IOException(e);
    }
  }

  private Connection connect(int connectMillis, int answerMillis) throws SQLException {
    var properties = new Properties();
    properties.setProperty("user", "postgres");
    properties.setProperty("password", password);
    // This is the only timeout property of the driver that accepts fractions of a second.
    properties.setProperty("loginTimeout", Double.toString(connectMillis / 1000.0));
    properties.setProperty("socketTimeout", Integer.toString(answerMillis / 1000 + 1));
    Connection connection =
        DriverManager.getConnection(
            "jdbc:postgresql://%s:%d/postgres".formatted(host, PORT), properties);
    // Don't use a query timeout: it cancels the query, and a canceled commit succeeds without a
    // standby's acknowledgement.
    connection.setNetworkTimeout(Runnable::run, answerMillis);
    return connection;
  }

  private record Rows(Connection connection) implements Page {
    @Override
    public Answer write(long number) throws IOException {
      try (var insert = connection.prepareStatement("INSERT INTO numbered VALUES (?)")) {
        insert.setLong(1, number);
        insert.executeUpdate();
        return Answer.SAFE;
      } catch (SQLException e) {
        if (READ_ONLY.equals(e.getSQLState())) {
          return Answer.REFUSED;
        }
        throw new IOException(e);
      }
    }

    @Override
    public boolean has(long number) throws IOException {
      return !between(number, number).isEmpty();
    }

    @Override
    public Set<Long> from(long first) throws IOException {
      return between(first, Long.MAX_VALUE);
    }

    private Set<Long> between(long first, long last) throws IOException {
      try (var query =
          connection.prepareStatement("SELECT id FROM numbered WHERE id BETWEEN ? AND ?")) {
        query.setLong(1, first);
        query.setLong(2, last);
        var found = new HashSet<Long>();
        try (var rows = query.executeQuery()) {
          while (rows.next()) {
            found.add(rows.getLong(1));
          }
        }
        return found;
      } catch (SQLException e) {
        throw new IOException(e);
      }
    }

    @Override
    public void close() {
      try {
        connection.close();
      } catch (SQLException e) {
        // The connection is unusable either way.
      }
    }
  }
}
