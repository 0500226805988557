package io.upm.plugin.mysql.importing;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.mysql.client.Sql;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The locked account whose privileges limit an import's channel. It can change stored programs only
 * in the imported databases, and can't name a definer. So the server itself refuses each view and
 * stored program, until {@link ImportChannel} has checked that statement.
 *
 * <p>An applier ignores the grants on a statement's default database. So the privileges for tables
 * are global, and the channel's filter limits them.
 */
record ImportApplier(SqlSession target, String importName) {
  private static final String TABLES =
      "SELECT, INSERT, UPDATE, DELETE, CREATE, DROP, ALTER, INDEX, REFERENCES, LOCK TABLES, CREATE VIEW, SHOW VIEW, TRIGGER, CREATE TABLESPACE, CREATE TEMPORARY TABLES";

  /** SUPER allows any definer. A view may call functions. */
  private static final String DEFINING = "SUPER, EXECUTE";

  private static final String PROGRAMS = "CREATE ROUTINE, ALTER ROUTINE, EVENT";

  private static final String REPLICATED_EVENTS =
      "SELECT event_schema AS db, event_name AS name, CONCAT('<', HEX(event_schema), '.', HEX(event_name), '>') AS id FROM information_schema.events WHERE status LIKE '%SIDE_DISABLED'";

  private static final String OWN_ROW =
      " FROM mysql.user WHERE CONCAT(QUOTE(user), '@', QUOTE(host)) = ?";

  /** The import's name may be too long for a user. */
  String account() {
    return "'upm.import.%08x'@'localhost'".formatted(importName.hashCode());
  }

  /** Creates the account, or takes back what it was allowed for one statement. */
  void restrictTo(ImportedDatabases databases) throws SQLException {
    // The password only satisfies a password policy.
    target.run(
        "CREATE USER IF NOT EXISTS %s IDENTIFIED BY ? ACCOUNT LOCK".formatted(account()),
        "Aa1-" + UUID.randomUUID());
    revokeAllowances();
    grant(TABLES);
    // SYSTEM_USER lets it drop an administrator's routine.
    target.run(
        "GRANT REPLICATION_APPLIER, SESSION_VARIABLES_ADMIN, TABLE_ENCRYPTION_ADMIN, XA_RECOVER_ADMIN, SYSTEM_USER ON *.* TO "
            + account());
    boolean hasWildcards = target.value("SELECT @@partial_revokes").equals("0");
    for (String name : databases.names()) {
      target.run(
          "GRANT ALL ON %s.* TO %s"
              .formatted(Sql.quoted(hasWildcards ? name.replace("_", "\\_") : name), account()));
    }
  }

  void allowDefiners() throws SQLException {
    grant(DEFINING);
  }

  /**
   * With these privileges, ALTER EVENT can move an event to a database that the cutover doesn't
   * check. The account's comment lists the databases and events that may stay, so that the list
   * survives an interruption.
   */
  void allowProgramsInDefaultDatabase(ImportedDatabases databases) throws SQLException {
    var allowed = new ArrayList<>(databases.names());
    target.rows(REPLICATED_EVENTS).forEach(event -> allowed.add(event.getOrDefault("id", "")));
    target.run("ALTER USER %s COMMENT ?".formatted(account()), String.join(",", allowed));
    grant(PROGRAMS);
  }

  private void dropMovedEvents() throws SQLException {
    for (Map<String, String> row :
        target.rows(
            "SELECT user_attributes ->> '$.metadata.comment' AS allowed"
                + OWN_ROW
                + " AND event_priv = 'Y' HAVING allowed IS NOT NULL",
            account())) {
      List<String> allowed = List.of(row.getOrDefault("allowed", "").split(",", -1));
      for (Map<String, String> event : target.rows(REPLICATED_EVENTS)) {
        if (!allowed.contains(event.getOrDefault("db", ""))
            && !allowed.contains(event.getOrDefault("id", ""))) {
          target.run("DROP EVENT " + ImportedDatabases.qualifiedName(event));
        }
      }
    }
  }

  /** Call it while the channel's applier is stopped. */
  void revokeAllowances() throws SQLException {
    dropMovedEvents();
    target.run("REVOKE %s, %s ON *.* FROM %s".formatted(DEFINING, PROGRAMS, account()));
  }

  private void grant(String privileges) throws SQLException {
    target.run("GRANT %s ON *.* TO %s".formatted(privileges, account()));
  }

  void drop() throws SQLException {
    if (!target.rows("SELECT 1" + OWN_ROW, account()).isEmpty()) {
      dropMovedEvents();
      target.run("DROP USER " + account());
    }
  }
}
