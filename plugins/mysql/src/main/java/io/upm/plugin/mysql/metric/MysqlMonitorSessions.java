package io.upm.plugin.mysql.metric;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.kit.metric.CustomMetrics;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.Sql;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.sql.SQLException;
import java.time.Duration;

/** The sessions of custom metrics. */
record MysqlMonitorSessions(Instance instance, Accounts accounts)
    implements CustomMetrics.Sessions {
  @Override
  public String user() {
    return instance.user(MysqlEngine.MONITOR);
  }

  @Override
  public SqlSession open(String database, Duration timeout) throws SQLException {
    return MysqlSession.open(MysqlLogin.local(instance, MysqlEngine.MONITOR, accounts), timeout);
  }

  @Override
  public void restrict(SqlSession session, String database) throws SQLException {
    session.run(
        "SET SESSION transaction_read_only = 1, SESSION max_execution_time = ?, SESSION lock_wait_timeout = ?",
        CustomMetrics.QUERY_TIMEOUT.toMillis(),
        CustomMetrics.QUERY_TIMEOUT.toSeconds());
    if (!database.isEmpty()) {
      session.run("USE " + Sql.quoted(database));
    }
  }
}
