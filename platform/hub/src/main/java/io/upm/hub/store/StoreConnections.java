package io.upm.hub.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import javax.sql.DataSource;
import org.jdbi.v3.core.ConnectionFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a few SQLite connections open. Otherwise each request would read the schema, and closing
 * the last connection would checkpoint the WAL.
 */
final class StoreConnections implements ConnectionFactory {
  private static final Logger LOG = LoggerFactory.getLogger(StoreConnections.class);
  private static final int MAX_IDLE = 4;

  private final DataSource source;
  private final BlockingQueue<Connection> idle = new ArrayBlockingQueue<>(MAX_IDLE);
  private volatile boolean closed;

  StoreConnections(DataSource source) {
    this.source = source;
  }

  @Override
  public Connection openConnection() throws SQLException {
    if (closed) {
      throw new SQLException("The store is closed.");
    }
    Connection connection = idle.poll();
    return connection == null ? source.getConnection() : connection;
  }

  @Override
  public void closeConnection(Connection connection) throws SQLException {
    if (closed || !connection.getAutoCommit() || !idle.offer(connection)) {
      connection.close();
    }
  }

  /** After a failure, a connection's state is unknown. */
  void closeIdle() {
    for (Connection connection = idle.poll(); connection != null; connection = idle.poll()) {
      try {
        connection.close();
      } catch (SQLException e) {
        LOG.warn("A connection to the store could not be closed: {}", e.getMessage());
      }
    }
  }

  void close() {
    closed = true;
    closeIdle();
  }
}
