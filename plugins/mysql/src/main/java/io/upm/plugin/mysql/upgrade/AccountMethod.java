package io.upm.plugin.mysql.upgrade;

import io.upm.plugin.mysql.client.MysqlSession;
import java.sql.SQLException;
import java.util.List;

/**
 * An authentication plugin that an account needs to log in.
 *
 * @param account the quoted user and host
 * @param factor its position in the account's multifactor authentication, from 1 to 3
 */
record AccountMethod(String account, String plugin, int factor) {
  static final String NATIVE_PASSWORD = "mysql_native_password";

  /** Roles and definers are usually locked, and no client logs in as them. */
  private static final String OF_UNLOCKED_ACCOUNTS =
      """
      SELECT * FROM (
        SELECT CONCAT(QUOTE(user), '@', QUOTE(host)) AS account, factor,
          CASE factor
            WHEN 1 THEN CONVERT(plugin USING utf8mb4) COLLATE utf8mb4_bin
            WHEN 2 THEN user_attributes ->> '$.multi_factor_authentication[0].plugin'
            ELSE user_attributes ->> '$.multi_factor_authentication[1].plugin'
          END AS method
        FROM mysql.user, (SELECT 1 AS factor UNION SELECT 2 UNION SELECT 3) AS factors
        WHERE account_locked = 'N') AS methods
      WHERE method IS NOT NULL ORDER BY account, factor
      """;

  static List<AccountMethod> readAll(MysqlSession session) throws SQLException {
    return session.rows(OF_UNLOCKED_ACCOUNTS).stream()
        .map(row ->
            new AccountMethod(
                row.getOrDefault("account", ""),
                row.getOrDefault("method", ""),
                Integer.parseInt(row.getOrDefault("factor", "1"))))
        .toList();
  }

  /** The placeholder is no valid SQL, so that a pasted statement can't set it as the password. */
  String describeLockout() {
    String statement =
        factor == 1
            ? "IDENTIFIED WITH caching_sha2_password BY <its password in quotes>"
            : "DROP %d FACTOR".formatted(factor);
    return "Account %s could not log in without %s. Run: ALTER USER %s %s;"
        .formatted(account, plugin, account, statement);
  }
}
