package io.upm.acceptance.node.support;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Set;

/**
 * An application that writes to one SQL server, and tries the other after each failure. Both have
 * the table {@code numbered}, with the column {@code id} and a generated primary key.
 */
final class MovingLedger implements Ledger {
  private final Server first;
  private final Server second;
  private int attempts;

  /** A server's JDBC URL and the application's login. */
  record Server(String url, String user, String password) {
    Connection connect() throws SQLException {
      return DriverManager.getConnection(url, user, password);
    }
  }

  MovingLedger(Server first, Server second) {
    this.first = first;
    this.second = second;
  }

  @Override
  public void prepare() {
    // The source starts with the table, and the import copies it.
  }

  @Override
  public Page open(int connectMillis, int answerMillis) throws IOException {
    try {
      Connection connection = (attempts++ % 2 == 0 ? first : second).connect();
      connection.setNetworkTimeout(Runnable::run, answerMillis);
      return new Rows(connection);
    } catch (SQLException e) {
      throw new IOException(e);
    }
  }

  private record Rows(Connection connection) implements Page {
    @Override
    public Answer write(long number) throws IOException {
      try (var insert = connection.prepareStatement("INSERT INTO numbered (id) VALUES (?)")) {
        insert.setLong(1, number);
        insert.executeUpdate();
        return Answer.SAFE;
      } catch (SQLException e) {
        throw new IOException(e);
      }
    }

    @Override
    public boolean has(long number) throws IOException {
      return from(number).contains(number);
    }

    @Override
    public Set<Long> from(long first) throws IOException {
      try (var query = connection.prepareStatement("SELECT id FROM numbered WHERE id >= ?")) {
        query.setLong(1, first);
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
