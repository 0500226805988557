package io.upm.plugin.postgresql.importing;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.postgresql.client.Quoted;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;

/**
 * Creates the source's roles on the target. A role never gets a privilege that it lacks on the
 * source.
 */
record ImportedRoles(SqlSession source, SqlSession local) {
  /**
   * The roles that the database refers to, and their members. The bootstrap superuser has no
   * dependencies.
   */
  private static final String ROLES =
      """
      WITH RECURSIVE here AS (SELECT oid FROM pg_database WHERE datname = current_database()),
      used(oid) AS (
        SELECT refobjid FROM pg_shdepend WHERE refclassid = 'pg_authid'::regclass
          AND (dbid IN (TABLE here) OR classid = 'pg_database'::regclass AND objid IN (TABLE here))
        UNION SELECT member FROM pg_auth_members JOIN used ON roleid = used.oid)
      SELECT rolname FROM pg_roles WHERE rolname !~ '^pg_' AND (oid IN (TABLE used) OR oid = 10) ORDER BY 1
      """;

  /**
   * Before PostgreSQL 16, inheritance is an attribute of the member. Since then, each grantor has a
   * row.
   */
  private static final String MEMBERSHIPS =
      """
      SELECT pg_get_userbyid(roleid) AS role, rolname AS member, bool_or(admin_option) AS admin,
        bool_or(coalesce((to_jsonb(m) ->> 'inherit_option')::bool, rolinherit)) AS inherit, bool_or(coalesce((to_jsonb(m) ->> 'set_option')::bool, true)) AS set
      FROM pg_auth_members m JOIN pg_roles r ON r.oid = member GROUP BY 1, 2 ORDER BY 1, 2
      """;

  static final String PRIVILEGED =
      "SELECT a.rolname FROM pg_roles a, pg_roles r WHERE (r.rolsuper OR r.rolreplication OR r.rolname ~ '^pg_.*_server_') AND pg_has_role(a.oid, r.oid, 'MEMBER')";

  /** A membership on the source, with its options. */
  record Membership(String role, String member, boolean admin, boolean inherit, boolean set) {
    String description() {
      return member + " in " + role;
    }
  }

  static List<String> names(SqlSession source) throws SQLException {
    return ImportCatalog.column(source, ROLES);
  }

  static List<Membership> memberships(SqlSession source) throws SQLException {
    return source.rows(MEMBERSHIPS).stream()
        .map(row ->
            new Membership(
                row.getOrDefault("role", ""),
                row.getOrDefault("member", ""),
                "t".equals(row.get("admin")),
                "t".equals(row.get("inherit")),
                "t".equals(row.get("set"))))
        .toList();
  }

  /** Describes the memberships of imported roles that the target doesn't get. */
  List<String> omittedMemberships() throws SQLException {
    List<String> roles = names(source);
    return memberships(source).stream()
        .filter(one -> roles.contains(one.member()))
        .filter(isCopied().negate())
        .map(Membership::description)
        .toList();
  }

  void create() throws SQLException {
    var missing = new ArrayList<>(names(source));
    missing.removeAll(ImportCatalog.column(local, "SELECT rolname FROM pg_roles"));
    List<String> inheriting = inheritingRoles(source);
    var statements = new ArrayList<String>();
    for (String role : missing) {
      statements.add(
          "CREATE ROLE "
              + Quoted.identifier(role)
              + (inheriting.contains(role) ? "" : " NOINHERIT"));
    }
    boolean hasOptions = hasGrantOptions();
    for (Membership one : memberships(source).stream().filter(isCopied()).toList()) {
      String options =
          hasOptions
              ? " WITH ADMIN %s, INHERIT %s, SET %s"
                  .formatted(one.admin(), one.inherit(), one.set())
              : one.admin() ? " WITH ADMIN OPTION" : "";
      statements.add(
          "GRANT %s TO %s%s"
              .formatted(Quoted.identifier(one.role()), Quoted.identifier(one.member()), options));
    }
    local.run(String.join("; ", statements));
  }

  /**
   * A role that is privileged on the target, such as UPM's superuser, gets no new members. Neither
   * does a predefined role, which would open the target's other databases.
   */
  private Predicate<Membership> isCopied() throws SQLException {
    var roles = new HashSet<>(names(source));
    ImportCatalog.column(local, PRIVILEGED).forEach(roles::remove);
    List<String> alwaysInheriting = hasGrantOptions() ? List.of() : inheritingRoles(local);
    return one ->
        roles.contains(one.role())
            && roles.contains(one.member())
            && (one.inherit() || !alwaysInheriting.contains(one.member()));
  }

  private static List<String> inheritingRoles(SqlSession server) throws SQLException {
    return ImportCatalog.column(server, "SELECT rolname FROM pg_roles WHERE rolinherit");
  }

  private boolean hasGrantOptions() throws SQLException {
    return ImportCatalog.isTrue(local, "current_setting('server_version_num')::int >= 160000");
  }
}
