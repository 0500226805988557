package io.upm.plugin.kit.standby.password;

import io.upm.spi.Password;
import io.upm.spi.instance.Instance;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Compares passwords with the hashes in a unit's server. A test login would not do: a user may not
 * be allowed to connect from this host, and a server may accept a previous password too.
 */
public interface ServerPasswords {
  /**
   * A user in the server.
   *
   * @param host empty for one of UPM's accounts, and if the engine's users have no hosts
   */
  record UserAtHost(String name, String host) {}

  /** Opens a session with one password. */
  interface Login<S> {
    S open(Password password) throws SQLException;
  }

  /** The passwords that a user may have, the likeliest first. */
  interface Candidates {
    List<Password> passwordsOf(String user);

    /** Opens a session with the first of a user's passwords that the local server accepts. */
    default <S> S logIn(String user, Login<S> login, Predicate<SQLException> isWrongPassword)
        throws SQLException {
      for (Password password : passwordsOf(user)) {
        try {
          return login.open(password);
        } catch (SQLException e) {
          if (!isWrongPassword.test(e)) {
            throw e;
          }
        }
      }
      throw AccountPasswordWatch.unknownPassword(user);
    }
  }

  /**
   * Returns a test for the current password of each user that has one, by name. Any thread may call
   * it.
   *
   * @param logins the passwords for its own session
   * @throws io.upm.spi.PluginException of kind USER if the server accepts none of those
   */
  Map<String, Predicate<Password>> read(
      Instance instance, Candidates logins, List<UserAtHost> users);
}
