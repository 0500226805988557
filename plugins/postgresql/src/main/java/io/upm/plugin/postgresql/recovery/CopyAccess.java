package io.upm.plugin.postgresql.recovery;

import io.upm.plugin.kit.recovery.RecoveryEngine;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.spi.capability.TableName;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps a recovered copy from giving more access than the live object does now. The accident may
 * have been the reason to revoke a privilege. Each method returns the notes for the user.
 */
record CopyAccess(RecoveryStaging staging) {
  /** Lists the privileges of others than the owner, for a table and for its columns. */
  private static final String GRANTS =
      """
      WITH t AS (SELECT c.oid AS copy, c.relowner AS owner, c.relacl, l.relacl AS live_acl, l.relrowsecurity AS has_policies
                 FROM pg_class c, pg_class l WHERE c.oid = to_regclass(?) AND l.oid = to_regclass(?)),
      g AS (SELECT copy, privilege_type, CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END AS role,
              is_whole AND NOT has_policies AND EXISTS (SELECT FROM aclexplode(live_acl) l WHERE (l.grantee, l.privilege_type) = (a.grantee, a.privilege_type)) AS stays
            FROM t, LATERAL (SELECT true, relacl UNION ALL SELECT false, attacl FROM pg_attribute WHERE attrelid = copy AND NOT attisdropped) lists(is_whole, list),
              aclexplode(list) a WHERE grantee <> owner)
      """;

  private static final String LOST_GRANTEES =
      GRANTS + "SELECT string_agg(DISTINCT role, ', ') FROM g WHERE NOT stays HAVING count(*) > 0";

  private static final String REGRANT =
      GRANTS
          + """
          SELECT statement FROM (SELECT 1, format('REVOKE ALL ON %s FROM %s CASCADE', copy::regclass, role) FROM g
            UNION SELECT 2, format('GRANT %s ON %s TO %s', privilege_type, copy::regclass, role) FROM g WHERE stays) s(step, statement) ORDER BY step
          """;

  private static final String LIVE_OWNER_IF_OTHER =
      """
      SELECT l.relowner::regrole::text FROM pg_class c, pg_class l
      WHERE c.oid = to_regclass(?) AND l.oid = to_regclass(?) AND NOT pg_has_role(c.relowner, l.relowner, 'MEMBER')
      """;

  private static final String CLIENTS_OF_DATABASE =
      """
      SELECT DISTINCT CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END
      FROM pg_database c, aclexplode(coalesce(c.datacl, acldefault('d', c.datdba)))
      WHERE c.datname = ?::name AND privilege_type = 'CONNECT' AND grantee <> c.datdba ORDER BY 1
      """;

  private static final String DATABASE_OWNER_IS_OTHER =
      "SELECT 1 FROM pg_database c, pg_database l WHERE c.datname = ?::name AND l.datname = ?::name AND NOT pg_has_role(c.datdba, l.datdba, 'MEMBER')";

  List<RecoveryNote> limitTable(TableName copy, TableName live) throws SQLException {
    PostgresRecoverySession session = staging.session();
    String[] both = {PostgresRecoverySession.quote(copy), PostgresRecoverySession.quote(live)};
    var notes = new ArrayList<RecoveryNote>();
    for (String roles : session.column(LOST_GRANTEES, both)) {
      notes.add(
          new RecoveryNote(
              "These copies omit grants too",
              "%s (to %s)".formatted(copy, roles),
              "%s omits grants to %s, because %s doesn't have them, or limits them to some rows or columns."
                  .formatted(copy, roles, live)));
    }
    for (String statement : session.column(REGRANT, both)) {
      session.run(statement);
    }
    for (String liveOwner : session.column(LIVE_OWNER_IF_OTHER, both)) {
      // The functions of one owner's indexes must not read the copies of another.
      String owner =
          powerlessOwner(
              session
                  .column("SELECT '_' || relowner FROM pg_class WHERE oid = ?::regclass", both[0])
                  .getFirst());
      session.run(
          "ALTER TABLE %1$s OWNER TO %2$s; GRANT SELECT ON %1$s TO %3$s"
              .formatted(both[0], owner, liveOwner));
      notes.add(
          new RecoveryNote(
              "These copies belong to such a role too",
              copy.toString(),
              "%s has another owner now, who can read %s. The copy belongs to the new role %s, which you can drop after it."
                  .formatted(live, copy, owner)));
    }
    return notes;
  }

  /** The objects in a database have their old privileges, so only its owner may connect. */
  List<String> limitDatabase(String copy, String live) throws SQLException {
    PostgresRecoverySession session = staging.session();
    String name = Quoted.identifier(copy);
    var notes = new ArrayList<String>();
    String clients = String.join(", ", session.column(CLIENTS_OF_DATABASE, copy));
    if (!clients.isEmpty()) {
      session.run("REVOKE CONNECT ON DATABASE %s FROM %s CASCADE".formatted(name, clients));
      notes.add(
          "Only its owner and superusers can connect to the copy, because it has privileges that may have been revoked since. To admit the others, run: GRANT CONNECT ON DATABASE %s TO %s;"
              .formatted(name, clients));
    }
    if (session.hasRow(DATABASE_OWNER_IS_OTHER, copy, live)) {
      String owner = powerlessOwner(/* suffix= */ "");
      session.run("ALTER DATABASE %s OWNER TO %s".formatted(name, owner));
      notes.add(
          "Database %s has another owner now, so the copy belongs to the new role %s."
              .formatted(live, owner));
    }
    return notes;
  }

  /** The live owner must not get the copy, whose indexes may call the old owner's functions. */
  private String powerlessOwner(String suffix) throws SQLException {
    String role = staging.schema().replace(RecoveryEngine.STAGING_PREFIX, "recovered_") + suffix;
    if (!staging.session().hasRow("SELECT 1 FROM pg_roles WHERE rolname = ?::name", role)) {
      staging.session().run("CREATE ROLE " + role);
    }
    return role;
  }
}
