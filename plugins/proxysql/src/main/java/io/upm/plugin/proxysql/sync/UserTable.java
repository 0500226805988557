package io.upm.plugin.proxysql.sync;

import io.upm.plugin.proxysql.client.AdminSql;
import io.upm.plugin.proxysql.client.WireSession;
import io.upm.spi.Password;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The users and rules of one proxy.
 *
 * @param rules the comments of UPM's query rules, by rule ID
 * @param administrators names that the admin interface uses, and that can't be in {@code
 *     mysql_users} too
 * @param saved whether UPM's rows are on disk, which is the last part of each change
 * @param serverVersion the MySQL version that the proxy announces
 * @param requiresTls whether the proxy has {@code require_tls}
 */
record UserTable(
    Map<String, User> users,
    Map<String, String> rules,
    Set<String> administrators,
    boolean saved,
    String serverVersion,
    boolean requiresTls) {

  /** The password, or its hash, is in hexadecimal. */
  record User(Password password, int hostgroup, String comment, boolean hasOldPassword) {}

  static UserTable read(WireSession admin) throws SQLException {
    var users = new TreeMap<String, User>();
    for (Map<String, String> row :
        admin.run(
            "SELECT username, hex(password) AS secret, default_hostgroup, comment, attributes LIKE '%additional_password%' AS rotating FROM mysql_users")) {
      users.put(
          row.getOrDefault("username", ""),
          new User(
              Password.of(row.getOrDefault("secret", "")),
              Integer.parseInt(row.getOrDefault("default_hostgroup", "")),
              row.getOrDefault("comment", ""),
              "1".equals(row.get("rotating"))));
    }
    Set<String> administrators =
        admin
            .pairs("SELECT * FROM GLOBAL_VARIABLES WHERE variable_name LIKE 'admin-%_credentials'")
            .values()
            .stream()
            .flatMap(list -> Stream.of(list.split(";", -1)))
            .map(login -> login.replaceFirst("(?s):.*", ""))
            .collect(Collectors.toSet());
    String comments =
        "SELECT comment FROM %1$s.mysql_users WHERE comment LIKE 'upm:%%' UNION SELECT comment FROM %1$s.mysql_query_rules WHERE comment LIKE 'upm:%%' ORDER BY 1";
    return new UserTable(
        users,
        admin.pairs("SELECT rule_id, comment FROM mysql_query_rules WHERE comment LIKE 'upm:%'"),
        administrators,
        admin.run(comments.formatted("main")).equals(admin.run(comments.formatted("disk"))),
        admin.value(
            "SELECT variable_value FROM GLOBAL_VARIABLES WHERE variable_name = 'mysql-server_version'"),
        !admin.run(AdminSql.FIND_TLS_TABLE).isEmpty());
  }

  /** Returns a digest of what a row was made from, for its comment. */
  static String digest(Object... parts) {
    try {
      return HexFormat.of()
          .formatHex(
              MessageDigest.getInstance("SHA-256")
                  .digest(List.of(parts).toString().getBytes(StandardCharsets.UTF_8)),
              0,
              12);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Every Java has SHA-256.", e);
    }
  }
}
