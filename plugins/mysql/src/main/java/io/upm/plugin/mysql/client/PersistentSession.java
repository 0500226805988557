package io.upm.plugin.mysql.client;

import io.upm.plugin.kit.client.KeptConnection;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.spi.Password;
import io.upm.spi.engine.Account;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/** A persistent connection to the local server, for reading its state repeatedly. */
public final class PersistentSession extends KeptConnection<MysqlSession, SQLException> {
  private final MonitoringLogins logins = new MonitoringLogins();

  /** The accounts to try, least privileged first. */
  private static final List<Account> READERS =
      List.of(MysqlEngine.MONITOR, MysqlEngine.REPLICATION, MysqlEngine.ADMIN);

  public PersistentSession(Accounts accounts) {
    this(accounts, READERS);
  }

  private PersistentSession(Accounts accounts, List<Account> users) {
    super(SQLException.class, accounts, users);
  }

  /** Returns a connection for data that only the administrator can see. */
  public static PersistentSession ofAdministrator(Accounts accounts) {
    return new PersistentSession(accounts, List.of(MysqlEngine.ADMIN));
  }

  /**
   * @param timeout the timeout for connecting and all queries together
   */
  public <T, X extends Exception> T use(
      Instance instance, Duration timeout, Use<MysqlSession, T, SQLException, X> use)
      throws SQLException, X {
    return use(instance, timeout.dividedBy(3), timeout.multipliedBy(3).dividedBy(5), use);
  }

  @Override
  protected MysqlSession open(Instance instance, String user, Password password, Duration timeout)
      throws SQLException {
    return logins.open(MysqlLogin.local(instance, user, password), timeout);
  }

  @Override
  protected void bound(MysqlSession session, Duration timeout) {
    session.within(timeout);
  }

  /** Per-user limits and {@code init_connect} may reject one account but not the next. */
  @Override
  protected boolean keepsOut(SQLException e) {
    return MysqlFailure.isServerError(e)
        && !MysqlFailure.isTooManyConnections(e)
        && !MysqlFailure.isShuttingDownOrOffline(e);
  }

  @Override
  protected boolean isLate(SQLException failure) {
    return MysqlFailure.isTimeout(failure);
  }

  @Override
  protected SQLException refusal(String message) {
    return new SQLException(message);
  }
}
