package io.upm.plugin.postgresql.importing;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.spi.PluginException;
import java.sql.SQLException;
import java.time.Duration;

/** Changes a table that clients are using. */
public final class TableLocks {
  /** It is longer than deadlock_timeout, after which autovacuum gives way. */
  private static final String LOCK_TIMEOUT = "SET LOCAL lock_timeout = '1500ms'; ";

  private static final int LOCK_ATTEMPTS = 5;
  private static final String LOCK_NOT_AVAILABLE = "55P03";

  private TableLocks() {}

  /**
   * Begins a transaction with statements that lock a table. Clients queue behind a waiting lock, so
   * it waits only briefly, and lets them through before it tries again.
   */
  public static void runWithLock(SqlSession source, String table, String statements)
      throws SQLException {
    for (int attempt = 0; attempt < LOCK_ATTEMPTS; attempt++) {
      try {
        source.run("BEGIN; " + LOCK_TIMEOUT + statements);
        return;
      } catch (SQLException e) {
        if (!LOCK_NOT_AVAILABLE.equals(e.getSQLState())) {
          throw e;
        }
        source.run("ROLLBACK");
        source.pause(Duration.ofMillis(500));
      }
    }
    throw PluginException.user(
        "Table %s can't be locked on the source, because a long transaction uses it. Try again when that has ended."
            .formatted(table));
  }
}
