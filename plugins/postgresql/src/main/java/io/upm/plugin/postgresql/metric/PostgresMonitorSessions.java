package io.upm.plugin.postgresql.metric;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.kit.metric.CustomMetrics;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.sql.SQLException;
import java.time.Duration;

/** The sessions of custom metrics. */
record PostgresMonitorSessions(Instance instance, Accounts accounts)
    implements CustomMetrics.Sessions {
  @Override
  public String user() {
    return instance.user(PostgresEngine.MONITOR);
  }

  @Override
  public SqlSession open(String database, Duration timeout) throws SQLException {

    PostgresLogin login =
        PostgresLogin.local(instance, user(), PostgresLogin.password(accounts, user()));
    return PostgresSession.open(database.isEmpty() ? login : login.withDatabase(database), timeout);
  }

  @Override
  public void restrict(SqlSession session, String database) throws SQLException {
    session.run(
        "SET search_path = public; SET default_transaction_read_only = on; SET statement_timeout = "
            + CustomMetrics.QUERY_TIMEOUT.toMillis());
  }
}
