package io.upm.plugin.mysql.assumption;

import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.it.MysqlUnit;
import java.sql.SQLException;

/**
 * The servers under test. Each test leaves the source writable, and the replica read-only and
 * replicating.
 */
interface Asked {
  /** Returns a writable server with an empty database {@code assumed}. */
  MysqlUnit server();

  Pair pair();

  /** Runs a statement, and returns the server's error number, or 0 on success. */
  static int error(MysqlSession session, String statement) {
    try {
      session.run(statement);
      return 0;
    } catch (SQLException e) {
      return e.getErrorCode();
    }
  }
}
