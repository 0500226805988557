package io.upm.acceptance.node.support;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Set;

/** Writes each number as a row in its own transaction. Every acknowledged row counts as safe. */
public record MysqlLedger(DatabaseClient database) implements Ledger {
  /** {@code ER_OPTION_PREVENTS_STATEMENT}: the server is read-only. */
  private static final int READ_ONLY = 1290;

  @Override
  public void prepare() throws IOException {
    try {
      database.execute(
          "CREATE DATABASE IF NOT EXISTS acceptance",
          "CREATE TABLE IF NOT EXISTS acceptance.numbered (id BIGINT PRIMARY KEY, at TIMESTAMP(6)"
              + " DEFAULT NOW(6))");
    } catch (SQLException e) {
      throw new IOException(e);
    }
  }

  @Override
  public Page open(int connectMillis, int answerMillis) throws IOException {
    try {
      return new Rows(database.connect(connectMillis, answerMillis));
    } catch (SQLException e) {
      throw new IOException(e);
    }
  }

  private record Rows(Connection connection) implements Page {
    @Override
    public Answer write(long number) throws IOException {
      try (var insert =
          connection.prepareStatement("INSERT INTO acceptance.numbered (id) VALUES (?)")) {
        insert.setLong(1, number);
        insert.executeUpdate();
        return Answer.SAFE;
      } catch (SQLException e) {
        if (e.getErrorCode() == READ_ONLY) {
          return Answer.REFUSED;
        }
        throw new IOException(e);
      }
    }

    @Override
    public boolean has(long number) throws IOException {
      return !rows("= ?", number).isEmpty();
    }

    @Override
    public Set<Long> from(long first) throws IOException {
      return rows(">= ?", first);
    }

    private Set<Long> rows(String condition, long number) throws IOException {
      try (var query =
          connection.prepareStatement("SELECT id FROM acceptance.numbered WHERE id " + condition)) {
        query.setLong(1, number);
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
