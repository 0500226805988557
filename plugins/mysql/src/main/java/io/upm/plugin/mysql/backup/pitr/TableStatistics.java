package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.mysql.binlog.RowCounter.LoggedTable;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the server's current estimates of its tables' rows. It connects at the first question, and
 * has its own session, so that a locked table can't break the archiver's. Not thread-safe.
 */
public final class TableStatistics implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TableStatistics.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private static final String ROWS =
      "SELECT table_rows AS n FROM information_schema.tables WHERE table_schema = ? AND table_name = ? AND table_rows IS NOT NULL";

  private final Instance unit;
  private final Accounts accounts;
  private @Nullable MysqlSession session;
  private boolean isUnreachable;

  public TableStatistics(Instance unit, Accounts accounts) {
    this.unit = unit;
    this.accounts = accounts;
  }

  /** Returns 0 if the table doesn't exist, or the server doesn't answer. */
  public long estimateRows(LoggedTable table) {
    if (isUnreachable) {
      return 0;
    }
    try {
      if (session == null) {
        session = MysqlSession.open(MysqlLogin.administrator(unit, accounts), TIMEOUT);
        // By default, the server answers with values that are up to a day old.
        session.run("SET information_schema_stats_expiry = 0, lock_wait_timeout = 1");
      }
      session.within(TIMEOUT);
      return session.rows(ROWS, table.database(), table.name()).stream()
          .mapToLong(row -> Long.parseLong(row.getOrDefault("n", "0")))
          .findFirst()
          .orElse(0);
    } catch (SQLException e) {
      isUnreachable = session == null;
      LOG.warn(
          "A table's size is unknown, so small changes may be listed as accidents: {}",
          e.toString());
      return 0;
    }
  }

  @Override
  public void close() {
    if (session != null) {
      session.close();
    }
  }
}
