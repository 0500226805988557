package io.upm.plugin.proxysql.sync;

import io.upm.plugin.kit.client.StoredPassword;
import io.upm.plugin.proxysql.client.WireSession;
import io.upm.spi.Password;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A MySQL account that can log in through ProxySQL. Hashes are in hexadecimal.
 *
 * @param oldHash the password that is retained during a rotation; empty for none
 */
record MysqlAccount(
    String name, String plugin, Password hash, Password oldHash, boolean requiresTls) {
  /**
   * ProxySQL can't present a client's certificate, and would let a locked account use pooled
   * connections.
   */
  private static final String QUERY =
"""
SELECT user, host, plugin, HEX(authentication_string) AS hash,
        ssl_type = 'ANY' OR @@require_secure_transport AS tls,
  HEX(User_attributes ->> '$.additional_password') AS old_hash
FROM mysql.user
WHERE user <> '' AND authentication_string <> '' AND account_locked = 'N' AND password_expired = 'N'
  AND ssl_type IN ('', 'ANY') AND plugin IN ('caching_sha2_password', 'mysql_native_password')
  AND NOT (User_attributes ->> '$.metadata.upm' <=> 'superuser_networks')
ORDER BY user, host = '%' DESC, host LIMIT 18446744073709551615
""";

  /**
   * Reads the accounts that a filter includes. ProxySQL has one password for each name, so the
   * first host counts.
   */
  static List<MysqlAccount> read(WireSession primary, ProxysqlSyncSpec.UserFilter filter)
      throws SQLException {
    var accounts = new LinkedHashMap<String, MysqlAccount>();
    primary.run("SET NAMES utf8mb4, SESSION autocommit = 1");
    for (Map<String, String> row : primary.run(QUERY)) {
      String name = row.getOrDefault("user", "");
      if (filter.includes(name, row.getOrDefault("host", ""))) {
        accounts.putIfAbsent(
            name,
            new MysqlAccount(
                name,
                row.getOrDefault("plugin", ""),
                Password.of(row.getOrDefault("hash", "")),
                Password.of(row.getOrDefault("old_hash", "")),
                "1".equals(row.get("tls"))));
      }
    }
    return List.copyOf(accounts.values());
  }

  boolean hasPassword(Password candidate) {
    return matches(hash, candidate);
  }

  boolean hasOldPassword(Password candidate) {
    return matches(oldHash, candidate);
  }

  private boolean matches(Password stored, Password candidate) {
    return new StoredPassword(plugin, HexFormat.of().parseHex(stored.reveal()))
        .isOf(candidate)
        .orElse(false);
  }
}
