package io.upm.plugin.proxysql.engine;

import io.upm.plugin.proxysql.client.AdminSql;
import io.upm.plugin.proxysql.client.WireSession;
import java.sql.SQLException;
import java.util.List;

/**
 * Enforces {@code require_tls}. ProxySQL has no such variable, only {@code use_ssl} for each user.
 *
 * <p>A table on ProxySQL's disk exists while the parameter is on. The ProxysqlSync sees it, and
 * creates its users with {@code use_ssl}. This class sets it for all other users, and lists them in
 * that table to restore them later.
 */
final class ProxysqlRequiredTls {
  static final String PARAMETER = "require_tls";

  private static final List<String> LOAD_AND_SAVE =
      List.of("LOAD MYSQL USERS TO RUNTIME", "SAVE MYSQL USERS TO DISK");

  private ProxysqlRequiredTls() {}

  static void enforce(WireSession admin) throws SQLException {
    if (admin.run(AdminSql.FIND_TLS_TABLE).isEmpty()) {
      admin.run("CREATE TABLE disk.%s (username TEXT PRIMARY KEY)".formatted(AdminSql.TLS_TABLE));
    }
    // The saved rows are checked too, because saving is the last step.
    if (!admin
        .run(
            "SELECT 1 FROM mysql_users WHERE NOT use_ssl UNION SELECT 1 FROM disk.mysql_users WHERE NOT use_ssl")
        .isEmpty()) {
      admin.run(
          "INSERT OR IGNORE INTO disk.%s SELECT username FROM mysql_users WHERE NOT use_ssl"
              .formatted(AdminSql.TLS_TABLE));
      admin.run("UPDATE mysql_users SET use_ssl = 1");
      admin.runAll(LOAD_AND_SAVE);
    }
  }

  static void lift(WireSession admin) throws SQLException {
    if (!admin.run(AdminSql.FIND_TLS_TABLE).isEmpty()) {
      admin.run(
          "UPDATE mysql_users SET use_ssl = 0 WHERE username IN (SELECT username FROM disk.%s)"
              .formatted(AdminSql.TLS_TABLE));
      admin.runAll(LOAD_AND_SAVE);
      admin.run("DROP TABLE disk." + AdminSql.TLS_TABLE);
    }
  }
}
