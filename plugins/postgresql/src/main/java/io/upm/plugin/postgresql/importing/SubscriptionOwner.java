package io.upm.plugin.postgresql.importing;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.kit.importing.ImportFindings;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.plugin.postgresql.load.RestrictedRole;
import java.sql.SQLException;
import java.util.List;

/**
 * Keeps a subscription from evaluating users' checks and triggers as the superuser. From PostgreSQL
 * 16 on, the server switches to each table's owner. In 15, the subscription gets a {@link
 * RestrictedRole} as its owner.
 */
final class SubscriptionOwner {
  /** Before 15.11, a database's connection limit also keeps out the workers of an ordinary role. */
  private static final String MUST_BE_SUPERUSER =
      "current_setting('server_version_num')::int < 150011";

  private static final String IS_RESTRICTED =
      "current_setting('server_version_num')::int < 160000 AND NOT " + MUST_BE_SUPERUSER;

  private static final String TABLE_OWNERS =
      "SELECT DISTINCT pg_get_userbyid(relowner)"
          + ImportCatalog.RELATIONS
          + "AND "
          + ImportCatalog.WRITABLE;

  private static final String HAS_SEQUENCE =
      "c.oid IN (SELECT refobjid FROM pg_depend JOIN pg_sequence ON seqrelid = objid WHERE classid = 'pg_class'::regclass AND refclassid = classid)";

  private SubscriptionOwner() {}

  static void reportLimits(
      SqlSession source, SqlSession local, String database, ImportFindings findings)
      throws SQLException {
    if (ImportCatalog.isTrue(local, MUST_BE_SUPERUSER)) {
      findings.omit(
          "Before PostgreSQL 15.11, the UnitSet runs the tables' checks and triggers as its superuser. Raise spec.version first, unless you trust their owners.");
    }
    if (!ImportCatalog.isTrue(local, IS_RESTRICTED)) {
      return;
    }
    List<String> owners =
        DeclaredOwner.find(source, local, database)
            .filter(DeclaredOwner::replacesSuperuser)
            .map(owner -> List.of(owner.name()))
            .orElse(ImportCatalog.column(source, TABLE_OWNERS));
    if (!isOneOrdinaryRole(local, owners)) {
      findings.omitFor(
          ImportCatalog.relations(source, HAS_SEQUENCE),
          "TRUNCATE … RESTART IDENTITY on these tables would stall the import: %s. Avoid it until the cutover, give all tables one ordinary owner, or import into PostgreSQL 16 or later.");
    }
  }

  /**
   * Returns sentences to append to a status, or nothing if the subscription can restart all
   * sequences.
   */
  static String adviceOnFailure(SqlSession target, String name) throws SQLException {
    String lacksOwnership =
        " AND NOT pg_has_role((SELECT subowner FROM pg_subscription WHERE subname = '%s'), relowner, 'USAGE')"
            .formatted(name);
    return ImportCatalog.relations(target, HAS_SEQUENCE + lacksOwnership).isEmpty()
        ? ""
        : " The error \"must be owner of sequence\" means that the source ran TRUNCATE … RESTART IDENTITY. Abort the import in that case, start it again, and avoid that statement until the cutover.";
  }

  /**
   * TRUNCATE … RESTART IDENTITY needs a membership in the sequence's owner. The code of all tables
   * can use that membership, so it is safe only if they have no other owner.
   */
  private static boolean isOneOrdinaryRole(SqlSession local, List<String> owners)
      throws SQLException {
    return owners.size() == 1
        && !owners.getFirst().startsWith("pg_")
        && !ImportCatalog.column(local, ImportedRoles.PRIVILEGED).contains(owners.getFirst());
  }

  /** Call it in the transaction that creates the subscription. */
  static void restrict(SqlSession target, String name) throws SQLException {
    if (!ImportCatalog.isTrue(target, IS_RESTRICTED)) {
      return;
    }
    var role = new RestrictedRole(target, name);
    role.create();
    role.grantAccess();
    target.run(
        PostgresSession.executeEach(
            "SELECT format('GRANT ALL ON %%s TO %s', c.oid::regclass) %s AND relkind IN ('r', 'p', 'v', 'S')"
                .formatted(role.quotedName(), ImportCatalog.RELATIONS)));
    List<String> owners = ImportCatalog.column(target, TABLE_OWNERS);
    if (isOneOrdinaryRole(target, owners)) {
      target.run(
          "GRANT %s TO %s".formatted(Quoted.identifier(owners.getFirst()), role.quotedName()));
    }
    // Only a superuser can become the owner. Workers need LOGIN, but no valid password.
    target.run(
        "ALTER ROLE %1$s SUPERUSER; ALTER SUBSCRIPTION %2$s OWNER TO %1$s; ALTER ROLE %1$s NOSUPERUSER CONNECTION LIMIT 0 VALID UNTIL '-infinity'"
            .formatted(role.quotedName(), name));
  }
}
