package io.upm.plugin.mysql.client;

import java.sql.SQLException;
import java.time.Duration;

/**
 * The accounts that exist because of {@code superuser_networks}: the administrator at each allowed
 * network, and a reader for UPM's own logins from other Pods. All have the administrator's
 * password.
 */
public final class SuperuserAccounts {
  /** It can see accounts, sessions, events and the names of tables, but no rows of applications. */
  public static final String READER = "upm.reader";

  /** The clause that marks an account as one of them. */
  public static final String MARK = "ATTRIBUTE '{\"upm\": \"superuser_networks\"}'";

  /** The condition that selects their rows in {@code mysql.user}. */
  public static final String IS_MARKED =
      "(user_attributes ->> '$.metadata.upm' <=> 'superuser_networks')";

  private SuperuserAccounts() {}

  /** Logs in to another unit as the administrator, or as the reader if that isn't allowed. */
  public static MysqlSession openForReading(MysqlLogin administrator, Duration timeout)
      throws SQLException {
    try {
      return MysqlSession.open(administrator, timeout);
    } catch (SQLException e) {
      if (!MysqlFailure.isAccountLocked(e)) {
        throw e;
      }
      return MysqlSession.open(
          new MysqlLogin(
              administrator.host(),
              administrator.port(),
              READER,
              administrator.password(),
              administrator.cas()),
          timeout);
    }
  }

  public static boolean isReader(MysqlSession session) throws SQLException {
    return session.value("SELECT CURRENT_USER()").startsWith(READER + "@");
  }

  /**
   * Keeps a password rotation and the creation of these accounts apart, until the session ends.
   *
   * @return false if another session holds the lock
   */
  public static boolean tryLock(MysqlSession session) throws SQLException {
    return session.value("SELECT GET_LOCK('upm.accounts', 2)").equals("1");
  }
}
