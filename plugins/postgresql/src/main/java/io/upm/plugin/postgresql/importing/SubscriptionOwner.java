package io.upm.plugin.postgresql.importing;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.kit.importing.ImportFindings;
import io.upm.plugin.postgresql.client.OwnerCode;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.plugin.postgresql.load.LoadSettings;
import io.upm.plugin.postgresql.load.RestrictedRole;
import io.upm.spi.PluginException;
import io.upm.spi.capability.ImportParameters;
import java.sql.SQLException;
import java.util.List;

/**
 * Keeps a subscription from evaluating users' checks and triggers as the superuser. From PostgreSQL
 * 16 on, the server switches to each table's owner. In 15, the subscription gets a {@link
 * RestrictedRole} as its owner.
 */
public final class SubscriptionOwner {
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

  /** Selects the objects that run code for each applied row, other than that of extensions. */
  static final String ROW_CODE =
      """
      SELECT pg_describe_object(class, id, 0) FROM (%s) e(class, id, tree), %s
      WHERE %s OR p.oid >= 16384 AND NOT EXISTS (SELECT FROM pg_depend WHERE (classid, objid, deptype) = (p.tableoid, p.oid, 'e'))
        OR EXISTS (SELECT FROM regexp_matches(tree, ':opno ([0-9]+)', 'g') used WHERE used[1]::oid >= 16384
          AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_operator'::regclass AND objid = used[1]::oid AND deptype = 'e'))
      UNION SELECT pg_describe_object(tableoid, oid, 0) FROM pg_trigger WHERE tgenabled IN ('A', 'R')
      UNION SELECT format('type %%s', rngtypid::regtype) FROM pg_range WHERE rngsubdiff::oid >= 16384 ORDER BY 1
      """
          .formatted(OwnerCode.TABLE_EXPRESSIONS, OwnerCode.CALLS, OwnerCode.HAS_EFFECTS);

  private static final String MISSING_SCHEMA_GRANTS =
      "SELECT DISTINCT format('GRANT USAGE ON SCHEMA %s TO %s', relnamespace::regnamespace, relowner::regrole)"
          + ImportCatalog.RELATIONS
          + "AND "
          + ImportCatalog.REPLICATED
          + " AND NOT has_schema_privilege(relowner, relnamespace, 'USAGE') AND current_setting('server_version_num')::int >= 160000";

  private SubscriptionOwner() {}

  /** Returns the objects whose code this server would run as the superuser in a subscription. */
  public static List<String> findPrivilegedRowCode(SqlSession database) throws SQLException {
    return ImportCatalog.isTrue(database, MUST_BE_SUPERUSER)
        ? ImportCatalog.column(database, ROW_CODE)
        : List.of();
  }

  /** Finds the code in a database that the local server would have to run as the superuser. */
  static void checkRowCode(
      SqlSession database, SqlSession local, ImportParameters parameters, ImportFindings findings)
      throws SQLException {
    if (ImportCatalog.isTrue(local, MUST_BE_SUPERUSER)) {
      findings.blockUnlessTrusted(
          parameters,
          ImportCatalog.column(database, ROW_CODE),
          "Before PostgreSQL 15.11, the UnitSet would run the functions of these objects as its superuser: %s. Raise spec.version.");
    }
  }

  /**
   * Checks what only the copy shows for certain. Users may have changed the source since its check,
   * and roles lose attributes and memberships.
   */
  static void checkCopiedSchema(SqlSession target, ImportParameters parameters)
      throws SQLException {
    var findings = new ImportFindings();
    checkRowCode(target, target, parameters, findings);
    findings.blockFor(
        ImportCatalog.column(target, MISSING_SCHEMA_GRANTS),
        "The UnitSet copies each table as its owner, who may not use the table's schema there. Run these statements on the source, and start again: %s.");
    if (!findings.blockers().isEmpty()) {
      throw PluginException.user(String.join(" ", findings.blockers()));
    }
  }

  static void reportLimits(
      SqlSession source, SqlSession local, String database, ImportFindings findings)
      throws SQLException {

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
  public static String adviceOnFailure(SqlSession target, String name) throws SQLException {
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
  public static void restrict(SqlSession target, String name) throws SQLException {
    if (!ImportCatalog.isTrue(target, IS_RESTRICTED)) {
      LoadSettings.apply(target, target.value("SELECT current_user"));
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
