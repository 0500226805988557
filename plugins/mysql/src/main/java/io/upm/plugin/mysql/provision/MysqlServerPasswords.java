package io.upm.plugin.mysql.provision;

import io.upm.plugin.kit.client.StoredPassword;
import io.upm.plugin.kit.standby.password.ServerPasswords;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.Password;
import io.upm.spi.instance.Instance;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Compares passwords with the primary ones of accounts. A secondary one is being revoked. */
public final class MysqlServerPasswords implements ServerPasswords {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final String HASH =
      """
      SELECT plugin, HEX(authentication_string) AS kept FROM mysql.user
      WHERE user = ? AND host IN (?, ?) AND authentication_string <> ''
      ORDER BY host = 'localhost' DESC LIMIT 1\
      """;

  @Override
  public Map<String, Predicate<Password>> read(
      Instance instance, ServerPasswords.Candidates logins, List<UserAtHost> users) {
    String administrator = instance.user(MysqlEngine.ADMIN);
    var tests = new HashMap<String, Predicate<Password>>();
    try (MysqlSession session =
        logins.logIn(
            administrator,
            password ->
                MysqlSession.open(MysqlLogin.local(instance, administrator, password), TIMEOUT),
            MysqlFailure::isAccessDenied)) {
      for (UserAtHost user : users) {
        List<String> hosts =
            user.host().isEmpty() ? List.of("localhost", "%") : List.of(user.host());
        for (var row : session.rows(HASH, user.name(), hosts.getFirst(), hosts.getLast())) {
          StoredPassword stored = MysqlUserReconciler.stored(row);
          tests.put(user.name(), password -> stored.isOf(password).orElse(false));
        }
      }
      return tests;
    } catch (SQLException e) {
      throw MysqlFailure.queryFailed(e);
    }
  }
}
