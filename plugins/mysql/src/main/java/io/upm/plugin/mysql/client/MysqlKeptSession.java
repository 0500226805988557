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
public final class MysqlKeptSession extends KeptConnection<MysqlSession, SQLException> {
  /** The accounts to try, least privileged first. */
  private static final List<Account> READERS =
      List.of(MysqlEngine.MONITOR, MysqlEngine.REPLICATION, MysqlEngine.ADMIN);

  public MysqlKeptSession(Accounts accounts) {
    this(accounts, READERS);
  }

  private MysqlKeptSession(Accounts accounts, List<Account> users) {
    super(SQLException.class, accounts, users);
  }

  /** Returns a connection for data that only the administrator can see. */
  public static MysqlKeptSession ofAdministrator(Accounts accounts) {
    return new MysqlKeptSession(accounts, List.of(MysqlEngine.ADMIN));
  }

  /**
   * @param limit the timeout for connecting and all queries together
   */
  public <T, X extends Exception> T use(
      Instance instance, Duration limit, Use<MysqlSession, T, SQLException, X> use)
      throws SQLException, X {
    return use(instance, limit.dividedBy(3), limit.multipliedBy(3).dividedBy(5), use);
  }

  @Override
  protected MysqlSession open(Instance instance, String user, Password password, Duration limit)
      throws SQLException {
    return MysqlSession.open(MysqlLogin.local(instance, user, password), limit);
  }

  @Override
  protected void bound(MysqlSession session, Duration limit) {
    session.within(limit);
  }

  /** Per-user limits and {@code init_connect} may reject one account but not the next. */
  @Override
  protected boolean keepsOut(SQLException e) {
    return MysqlFailure.isAnswer(e)
        && !MysqlFailure.isTooManyConnections(e)
        && !MysqlFailure.isClosed(e);
  }

  @Override
  protected boolean isLate(SQLException failure) {
    return MysqlFailure.isTimeout(failure);
  }

  @Override
  protected SQLException refusal(String sentence) {
    return new SQLException(sentence);
  }
}
