package io.upm.plugin.postgresql.provision;

import io.upm.plugin.kit.standby.password.ServerPasswords;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.client.SystemRoles;
import io.upm.spi.Password;
import io.upm.spi.instance.Instance;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Compares passwords with the SCRAM verifiers of roles, and of their current {@link UserLogins}.
 */
public final class PostgresServerPasswords implements ServerPasswords {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final String VERIFIERS =
      """
      SELECT rolpassword FROM pg_authid
      WHERE starts_with(rolpassword, 'SCRAM-SHA-256$')
        AND (rolname = ? OR oid IN (SELECT member FROM pg_auth_members WHERE pg_get_userbyid(roleid) = ?))
        AND rolname NOT IN (%s)
      """
          .formatted(UserLogins.PREVIOUS_LOGINS);

  @Override
  public Map<String, Predicate<Password>> read(
      Instance instance, ServerPasswords.Candidates logins, List<UserAtHost> users) {
    String administrator = instance.user(PostgresEngine.ADMIN);
    var tests = new HashMap<String, Predicate<Password>>();
    try (PostgresSession session =
        logins.logIn(
            administrator,
            password ->
                PostgresSession.open(
                    PostgresLogin.local(instance, administrator, password), TIMEOUT),
            PostgresFailure::isWrongPassword)) {
      for (UserAtHost user : users) {
        for (var row : session.rows(VERIFIERS, user.name(), GrantRoles.ofLogins(user.name()))) {
          tests.merge(
              user.name(),
              password -> SystemRoles.isVerifierOf(row.getOrDefault("rolpassword", ""), password),
              Predicate::or);
        }
      }
      return tests;
    } catch (SQLException e) {
      throw PostgresFailure.queryFailed(e);
    }
  }
}
