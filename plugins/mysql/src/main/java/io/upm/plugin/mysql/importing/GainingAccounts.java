package io.upm.plugin.mysql.importing;

import io.upm.plugin.kit.client.SqlSession;
import java.sql.SQLException;
import java.util.List;
import java.util.TreeSet;

/**
 * The accounts that are privileged on an import's target, and not known to be so on its source.
 * Each is written as user@host.
 */
record GainingAccounts(
    List<String> onTarget, List<String> privileged, List<String> sourceAdministrators) {
  private static final String GRANTEES =
      "SELECT REPLACE(SUBSTRING(grantee, 2, CHAR_LENGTH(grantee) - 2), '''@''', '@') FROM information_schema.user_privileges WHERE privilege_type ";

  static GainingAccounts read(SqlSession source, SqlSession target) throws SQLException {
    var privileged = new TreeSet<>(ImportedDatabases.column(target, GRANTEES + "<> 'USAGE'"));
    privileged.addAll(
        ImportedDatabases.column(
            target,
            "SELECT CONCAT(to_user, '@', to_host) FROM mysql.role_edges"
                + " UNION SELECT CONCAT(user, '@', host) FROM mysql.db WHERE 'mysql' LIKE db"
                + " UNION SELECT CONCAT(user, '@', host) FROM mysql.tables_priv WHERE db = 'mysql'"));
    return new GainingAccounts(
        ImportedDatabases.column(target, "SELECT CONCAT(user, '@', host) FROM mysql.user"),
        List.copyOf(privileged),
        // The source shows other accounts only to a user who may read its mysql schema.
        ImportedDatabases.column(source, GRANTEES + "= 'SUPER'"));
  }

  List<String> existing() {
    return privileged.stream().filter(this::contains).toList();
  }

  /** A privileged user may get another host later, such as from {@code superuser_networks}. */
  boolean contains(String account) {
    String user = account.substring(0, account.lastIndexOf('@') + 1);
    return !sourceAdministrators.contains(account)
        && (onTarget.contains(account)
            ? privileged.contains(account)
            : privileged.stream().anyMatch(one -> one.startsWith(user)));
  }
}
