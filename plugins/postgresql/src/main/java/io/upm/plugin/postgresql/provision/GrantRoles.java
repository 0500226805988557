package io.upm.plugin.postgresql.provision;

import io.upm.plugin.postgresql.client.PostgresSession;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

/**
 * The roles that hold declared privileges: {@code upm:SELECT:shop} may read database shop, and
 * {@code upm:ROLE:staff} is a member of staff. A user gets its declared privileges by being a
 * member of them. So declared privileges can be distinguished from manual grants, change in one
 * transaction, and can be declared before their database exists.
 */
final class GrantRoles {
  static final String PREFIX = "upm:";

  /**
   * Selects the statements that grant what a role lacks. Objects of an extension keep the
   * privileges that its authors gave them. The superuser gets default privileges only as an owner,
   * because they appear in every dump, and no other role may restore them. A recovery's staging
   * schema stays closed.
   */
  private static final String MISSING_GRANTS =
      """
      WITH carrier AS (SELECT oid, rolname FROM pg_roles WHERE rolname = ?),
      wanted AS (SELECT split_part(x, ' ', 1) AS kind, split_part(x, ' ', 2) AS privilege
        FROM unnest(string_to_array(?, ',')) x),
      spaces AS (SELECT tableoid AS class, * FROM pg_namespace
        WHERE nspname !~ '^(pg_|upm_recovery_)' AND nspname <> 'information_schema'),
      here AS (SELECT * FROM pg_database WHERE datname = current_database()),
      things(kind, class, id, name, acl) AS (
        SELECT 'DATABASE', 0::oid, oid, quote_ident(datname), datacl FROM here
        UNION ALL SELECT 'SCHEMA', class, oid, quote_ident(nspname), nspacl FROM spaces
        UNION ALL SELECT CASE relkind WHEN 'S' THEN 'SEQUENCE' ELSE 'TABLE' END, tableoid, oid,
          oid::regclass::text, relacl FROM pg_class
          WHERE relkind IN ('r', 'p', 'v', 'm', 'f', 'S') AND relnamespace IN (SELECT oid FROM spaces)
        UNION ALL SELECT 'ROUTINE', tableoid, oid, oid::regprocedure::text, proacl FROM pg_proc
          WHERE pronamespace IN (SELECT oid FROM spaces)),
      makers AS (SELECT * FROM pg_roles WHERE rolname !~ '^pg_' AND oid IN (
        SELECT datdba FROM here UNION SELECT nspowner FROM spaces
        UNION SELECT member FROM pg_auth_members WHERE pg_get_userbyid(roleid) IN (?, ?)))
      SELECT 1 AS turn, format('ALTER DEFAULT PRIVILEGES FOR ROLE %I GRANT %s ON %sS TO %I',
        m.rolname, string_agg(privilege, ', '), kind, c.rolname) AS statement
      FROM makers m, carrier c, wanted
        JOIN (VALUES ('SCHEMA', 'n'), ('TABLE', 'r'), ('SEQUENCE', 'S'), ('ROUTINE', 'f')) k(kind, code)
        USING (kind)
      WHERE NOT (m.rolsuper AND kind = 'ROUTINE') AND NOT EXISTS (
        SELECT FROM pg_default_acl, aclexplode(defaclacl) WHERE defaclrole = m.oid AND defaclnamespace = 0
          AND defaclobjtype::text = code AND grantee = c.oid AND privilege_type = privilege)
      GROUP BY m.rolname, kind, c.rolname
      UNION ALL
      SELECT 2, format('GRANT %s ON %s %s TO %I', string_agg(privilege, ', '), kind, name, c.rolname)
      FROM carrier c, things JOIN wanted USING (kind)
      WHERE NOT EXISTS (SELECT FROM aclexplode(acl) WHERE grantee = c.oid AND privilege_type = privilege)
        AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = class AND objid = id AND deptype = 'e')
      GROUP BY kind, name, c.rolname ORDER BY turn\
      """;

  /**
   * The number of statements per transaction. Each statement may hold a lock, and each commit waits
   * for standbys.
   */
  private static final int BATCH_SIZE = 200;

  private GrantRoles() {}

  static String of(DatabasePrivilege privilege, String database) {
    return name(privilege.name(), database);
  }

  static String of(RoleAttribute attribute) {
    return name("ATTRIBUTE", attribute.name());
  }

  static String ofRole(String role) {
    return name("ROLE", role);
  }

  /** Returns the role whose members are the {@link UserLogins} of that user. */
  static String ofLogins(String user) {
    return name("LOGIN", user);
  }

  static boolean isOfLogins(String role) {
    return role.startsWith(PREFIX + "LOGIN");
  }

  private static String name(String kind, String subject) {
    String plain = PREFIX + kind + ":" + subject;
    return DeclaredNames.fits(plain)
        ? plain
        : PREFIX + kind + "#" + UUID.nameUUIDFromBytes(subject.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Grants the roles of a database the privileges that they lack there. Default privileges come
   * first, so that the second pass finds a table that was created in the meantime.
   */
  static void grantMissing(PostgresProvisioning server, String database) throws SQLException {
    try (PostgresSession databaseSession = server.open(database)) {
      for (DatabasePrivilege privilege : DatabasePrivilege.values()) {
        if (server.role(of(privilege, database)).isPresent()
            && grantMissing(server, databaseSession, privilege, database)) {
          grantMissing(server, databaseSession, privilege, database);
        }
      }
    }
  }

  private static boolean grantMissing(
      PostgresProvisioning server,
      PostgresSession databaseSession,
      DatabasePrivilege privilege,
      String database)
      throws SQLException {
    String all = of(DatabasePrivilege.ALL, database);
    String create = of(DatabasePrivilege.CREATE, database);
    List<String> statements =
        PostgresProvisioning.column(
            databaseSession.rows(
                MISSING_GRANTS, of(privilege, database), privilege.grants(), all, create),
            "statement");
    for (int from = 0; from < statements.size(); from += BATCH_SIZE) {
      server.change(
          databaseSession,
          statements.subList(from, Math.min(from + BATCH_SIZE, statements.size())));
    }
    return !statements.isEmpty();
  }
}
