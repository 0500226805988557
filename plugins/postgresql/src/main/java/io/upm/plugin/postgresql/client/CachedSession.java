package io.upm.plugin.postgresql.client;

import io.upm.plugin.kit.client.KeptConnection;
import io.upm.plugin.kit.client.NetworkFailure;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.spi.Password;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/** The superuser's cached connection to the local server, for probes or metrics. */
public final class CachedSession extends KeptConnection<PostgresSession, SQLException> {
  public CachedSession(Accounts accounts) {
    super(SQLException.class, accounts, List.of(PostgresEngine.ADMIN));
  }

  @Override
  protected PostgresSession open(
      Instance instance, String user, Password password, Duration timeout) throws SQLException {
    return PostgresSession.openForMonitoring(PostgresLogin.local(instance, user, password), timeout)
        .cachingPlans();
  }

  @Override
  protected void bound(PostgresSession session, Duration timeout) {
    session.within(timeout);
  }

  @Override
  protected boolean keepsOut(SQLException failure) {
    return false;
  }

  @Override
  protected boolean isLate(SQLException failure) {
    return NetworkFailure.isTimeout(failure);
  }

  @Override
  protected SQLException refusal(String message) {
    return new SQLException(message);
  }
}
