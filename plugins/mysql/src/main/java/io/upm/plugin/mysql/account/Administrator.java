package io.upm.plugin.mysql.account;

import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashSet;

/** Opens an administrator session when it isn't known which password the server accepts. */
final class Administrator {
  private Administrator() {}

  /**
   * @param passwords the passwords to try, in order
   * @throws PluginException of kind USER if the server accepts none of them
   */
  static MysqlSession session(Instance instance, Duration timeout, Accounts... passwords)
      throws SQLException {
    String user = instance.user(MysqlEngine.ADMIN);
    var candidates = new LinkedHashSet<Password>();
    for (Accounts accounts : passwords) {
      accounts.password(user).ifPresent(candidates::add);
    }
    for (Password password : candidates) {
      try {
        return MysqlSession.open(MysqlLogin.local(instance, user, password), timeout);
      } catch (SQLException e) {
        if (!MysqlFailure.isAccessDenied(e)) {
          throw e;
        }
      }
    }
    throw PluginException.user(
        ("the server refuses \"%s\" with both the current and the previous password"
                    + " of the Secret; set the key")
                .formatted(user)
            + " to the account's actual password");
  }
}
