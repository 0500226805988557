package io.upm.plugin.postgresql.provision;

import io.upm.plugin.postgresql.client.Quoted;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The names that one user logs in with. A role has only one password, so two valid passwords need
 * two roles. Each extra login is a member of the user, and its sessions run as the user.
 */
record UserLogins(PostgresProvisioning server, String user) {
  /**
   * This role setting marks a login in its overlap period. It is in the data, so that a promoted
   * standby doesn't take a Secret with that login for a current one.
   */
  private static final String PREVIOUS = "upm.previous_login";

  /** Selects the names of the roles that have that mark. */
  static final String PREVIOUS_LOGINS =
      "SELECT rolname FROM pg_roles WHERE '%s=on' = ANY (rolconfig)".formatted(PREVIOUS);

  /**
   * Returns the login name in the Secret. An error doesn't quote it, because the key may hold a
   * password.
   */
  static String desiredName(String user, @Nullable String key, ActionContext context) {
    if (key == null) {
      return user;
    }
    return context
        .secret(key)
        .map(value -> value.reveal().strip())
        .filter(name ->
            name.startsWith(user) && name.matches(DeclaredNames.ROLE) && DeclaredNames.fits(name))
        .orElseThrow(() ->
            DeclaredNames.notAllowed(
                "options.usernameKey",
                key,
                "a key of the Secret with a name that starts with \"%s\" and has at most 63 bytes"
                    .formatted(user)));
  }

  /** Returns the logins other than the user's own name, including disabled ones. */
  List<String> extraLogins() throws SQLException {
    String sql =
        "SELECT pg_get_userbyid(member) AS name FROM pg_auth_members WHERE pg_get_userbyid(roleid) = ?";
    return PostgresProvisioning.column(
        server.session().rows(sql, GrantRoles.ofLogins(user)), "name");
  }

  /** Whether the user's name is an extra login of another user. */
  boolean isLoginOfAnotherUser() throws SQLException {
    return server.memberships(user).stream().anyMatch(GrantRoles::isOfLogins);
  }

  /** Write access to the Secret must not allow taking over another role. */
  void refuseTaken(String name) throws SQLException {
    server.refuseUpmAccount(name);
    if (isLoginOfAnotherUser()) {
      throw DeclaredNames.notAllowed(
          "name", user, "a name that no other user has taken through options.usernameKey");
    }
    if (!name.equals(user) && server.role(name).isPresent() && !extraLogins().contains(name)) {
      throw PluginException.user(
          "role \"%s\" is not a login of %s. Put another name into the Secret"
              .formatted(name, user));
    }
  }

  /** Sets the password of an extra login, and returns whether it already had it. */
  boolean enableLogin(String name, Password password, ApplyPostgresUser.Options options)
      throws SQLException {
    String grantRole = GrantRoles.ofLogins(user);
    server.ensureMembership(grantRole, user);
    var login = new DeclaredLogin(server, name);
    boolean unchanged = login.setPassword(password);
    login.setConnectionLimit(options.connectionLimit());
    login.setAttributes(options);
    login.setMemberships(Set.of(grantRole), options.actsAs() == null ? user : options.actsAs());
    login.commit();
    return unchanged;
  }

  /** Disables the other logins if requested, and returns whether one of them is still enabled. */
  boolean retireOtherLogins(String current, boolean disable) throws SQLException {
    var others = new ArrayList<>(extraLogins());
    others.add(user);
    others.remove(current);
    List<String> marked =
        PostgresProvisioning.column(server.session().rows(PREVIOUS_LOGINS), "rolname");
    if (marked.contains(current)) {
      server.change("ALTER ROLE %s RESET %s".formatted(Quoted.identifier(current), PREVIOUS));
    }
    boolean isAnyEnabled = false;
    for (String name : others) {
      var login = new DeclaredLogin(server, name);
      if (login.canLogIn() && disable) {
        login.disableLogin();
        login.commit();
      } else if (login.canLogIn()) {
        isAnyEnabled = true;
        if (!marked.contains(name)) {
          server.change("ALTER ROLE %s SET %s = 'on'".formatted(Quoted.identifier(name), PREVIOUS));
        }
      }
    }
    return isAnyEnabled;
  }
}
