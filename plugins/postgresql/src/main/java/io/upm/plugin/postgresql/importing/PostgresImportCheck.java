package io.upm.plugin.postgresql.importing;

import static io.upm.plugin.postgresql.importing.ImportCatalog.REPLICATED;
import static io.upm.plugin.postgresql.importing.ImportCatalog.WRITABLE;
import static io.upm.plugin.postgresql.importing.ImportCatalog.column;
import static io.upm.plugin.postgresql.importing.ImportCatalog.isTrue;
import static io.upm.plugin.postgresql.importing.ImportCatalog.relations;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.kit.importing.ImportFindings;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.client.LockTable;
import io.upm.plugin.postgresql.client.OwnerCode;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.spi.capability.ImportParameters;
import io.upm.spi.instance.Instance;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Finds what prevents an import, and what logical replication would leave behind. It commits no
 * change.
 */
final class PostgresImportCheck {
  private static final int OLDEST_SOURCE = 12;
  private static final int MAX_NAME_BYTES = 63;

  /**
   * A restored child has the columns of each parent in turn, and then its own. Partitions keep
   * their order, because pg_dump attaches them afterwards.
   */
  private static final String REORDERED =
      """
      CASE WHEN NOT relispartition AND c.oid IN (SELECT inhrelid FROM pg_inherits) THEN
        ARRAY(SELECT attname FROM pg_attribute WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped ORDER BY attnum) <> ARRAY(
          WITH RECURSIVE ancestors(id, path) AS (SELECT c.oid, '{}'::int[]
            UNION ALL SELECT inhparent, path || inhseqno FROM ancestors JOIN pg_inherits ON inhrelid = id)
          SELECT attname FROM ancestors JOIN pg_attribute ON attrelid = id WHERE attnum > 0 AND NOT attisdropped
          GROUP BY attname ORDER BY min(path || ARRAY[2147483647, attnum])) END
      """;

  /** Amazon RDS grants replication through a role instead of the attribute. */
  private static final String MAY_REPLICATE =
      "EXISTS (SELECT FROM pg_roles WHERE rolname = current_user AND (rolsuper OR rolreplication)"
          + " OR rolname = 'rds_replication' AND pg_has_role(oid, 'USAGE'))";

  private static final String OWNERS_MISSING_GRANTS =
      """
      SELECT DISTINCT format('GRANT %%s TO %%s', privilege, relowner::regrole) FROM (SELECT c.* %s AND %s) c, LATERAL (VALUES
        (format('SELECT ON %%s', c.oid::regclass), has_table_privilege(relowner, c.oid, 'SELECT')),
        (format('USAGE ON SCHEMA %%s', relnamespace::regnamespace), has_schema_privilege(relowner, relnamespace, 'USAGE')),
        (format('TEMPORARY ON DATABASE %%I', current_database()),
          has_database_privilege(relowner, current_database(), 'TEMPORARY') OR current_setting('is_superuser')::bool)) p(privilege, is_granted)
      WHERE NOT is_granted ORDER BY 1
      """
          .formatted(ImportCatalog.RELATIONS, REPLICATED);

  private static final String MISSING_SET_OPTIONS =
      "SELECT DISTINCT format('GRANT %%s TO %%I WITH SET TRUE', relowner::regrole, current_user) %s AND %s AND NOT pg_has_role(relowner, 'SET') ORDER BY 1"
          .formatted(ImportCatalog.RELATIONS, WRITABLE);

  private final PostgresImportServers servers;
  private final SqlSession source;
  private final SqlSession local;
  private final ImportFindings findings = new ImportFindings();

  PostgresImportCheck(PostgresImportServers servers, SqlSession source, SqlSession local) {
    this.servers = servers;
    this.source = source;
    this.local = local;
  }

  ImportFindings run(Instance instance, ImportParameters parameters) throws SQLException {
    int major = Integer.parseInt(source.value("SHOW server_version_num")) / 10_000;
    int targetMajor = PostgresEngine.majorVersion(instance);
    findings.blockIf(
        major < OLDEST_SOURCE || major > targetMajor,
        "The source runs PostgreSQL %d, but this UnitSet imports only from versions %d to %d."
            .formatted(major, OLDEST_SOURCE, targetMajor));
    if (major < OLDEST_SOURCE) {
      return findings;
    }
    checkServer();
    checkTables();
    checkLocks(source, "source");
    checkLocks(local, "UnitSet");
    checkOwners(major);
    SubscriptionOwner.reportLimits(source, local, servers.targetDatabase(), findings);
    SubscriptionOwner.checkRowCode(source, local, parameters, findings);
    int earlierBlockers = findings.blockers().size();
    checkEventTriggers(targetMajor, parameters);
    // This check creates temporary functions, which fires the event triggers.
    if (findings.blockers().size() == earlierBlockers) {
      new ReplicableTables(source, findings).checkRows();
    }
    checkImage();
    checkTargetDatabase();
    findings.blockUnlessAccepted(parameters, new UnreplicatedData(source).find());
    listOmissions();
    long bytes =
        Long.parseLong(
            source.value(
                "SELECT coalesce(sum(pg_total_relation_size(c.oid)), 0)"
                    + ImportCatalog.RELATIONS
                    + "AND relkind IN ('r', 'm')"));
    findings.requireSpace(instance, bytes);
    findings.summarize(
        "database " + servers.sourceDatabase(), relations(source, REPLICATED).size(), bytes);
    return findings;
  }

  private void checkServer() throws SQLException {
    String user = source.value("SELECT quote_ident(current_user)");
    findings.blockIf(
        isTrue(source, "pg_is_in_recovery()"), "The source is a standby. Import from its primary.");
    String walLevel = source.value("SHOW wal_level");
    findings.blockIf(
        !walLevel.equals("logical"),
        "The source has wal_level %s. Set it to logical, and restart the source."
            .formatted(walLevel));
    findings.blockIf(
        !isTrue(source, MAY_REPLICATE),
        "User %1$s may not replicate. Run on the source: ALTER ROLE %1$s REPLICATION (on Amazon RDS: GRANT rds_replication TO %1$s)."
            .formatted(user));
    findings.blockIf(
        !isTrue(source, "has_database_privilege(current_database(), 'CREATE')"),
        "User %1$s may not create a publication. Run on the source: GRANT CREATE ON DATABASE %2$s TO %1$s."
            .formatted(user, Quoted.identifier(servers.sourceDatabase())));
    findings.blockIf(
        isTrue(
            source,
            "current_setting('max_replication_slots')::int - (SELECT count(*) FROM pg_replication_slots) < 2"
                + " OR current_setting('max_wal_senders')::int - (SELECT count(*) FROM pg_stat_replication) < 2"),
        "The source needs two free replication slots and WAL senders. Raise its max_replication_slots and max_wal_senders.");
    findings.blockFor(
        column(
            source,
            "SELECT subname FROM pg_subscription WHERE subenabled AND subdbid = (SELECT oid FROM pg_database WHERE datname = current_database())"),
        "The source has subscriptions, whose writes the cutover can't stop: %s. Disable them.");
    findings.blockIf(
        isTrue(local, "current_setting('max_logical_replication_workers')::int < 2"),
        "The UnitSet needs two logical replication workers. Raise max_logical_replication_workers in spec.parameters.");
  }

  /** The dump and the publication lock all tables, and clients fail while no lock is left. */
  private void checkLocks(SqlSession server, String name) throws SQLException {
    long tables =
        Long.parseLong(
            source.value(
                "SELECT count(*)" + ImportCatalog.RELATIONS + "AND relkind IN ('r', 'p')"));
    LockTable locks = LockTable.read(server);
    findings.blockIf(
        tables > locks.capacity(),
        "The %d tables need a lock each, but all sessions of the %s share %d locks. %s."
            .formatted(tables, name, locks.capacity(), locks.remedyFor(tables)));
  }

  private void checkTables() throws SQLException {
    findings.blockIf(
        relations(source, REPLICATED).isEmpty(),
        "Database %s has no tables on the source. Check its name."
            .formatted(servers.sourceDatabase()));
    new ReplicableTables(source, findings).checkIdentities();
    findings.blockFor(
        column(
            source,
            "SELECT DISTINCT relowner::regrole::text"
                + ImportCatalog.RELATIONS
                + "AND "
                + WRITABLE
                + " AND NOT pg_has_role(relowner, 'USAGE')"),
        "Only a table's owner may publish it. Grant these roles to the import's user on the source: %s.");
    findings.blockFor(
        relations(
            source,
            "relkind IN ('r', 'p', 'S') AND NOT (has_table_privilege(c.oid, 'SELECT') AND has_schema_privilege(relnamespace, 'USAGE'))"),
        "The import's user may not read these tables and sequences: %s. Grant it SELECT on them, and USAGE on their schemas.");
    findings.blockFor(
        relations(source, REPLICATED + " AND relrowsecurity AND relforcerowsecurity"),
        "These tables force row-level security, which would hide rows from the import: %s."
            + " Run for each: ALTER TABLE … NO FORCE ROW LEVEL SECURITY, and restore it on the target after the cutover.");
  }

  /** Finds what {@link OwnerQueries} would lack. */
  private void checkOwners(int sourceMajor) throws SQLException {
    findings.blockFor(
        column(source, OWNERS_MISSING_GRANTS),
        "The import reads each table as its owner, through a temporary function. Run these statements on the source: %s.");
    if (sourceMajor >= 16) {
      findings.blockFor(
          column(source, MISSING_SET_OPTIONS),
          "The import's user may not switch to the roles that own the tables. Run these statements on the source: %s.");
    }
  }

  private void checkEventTriggers(int targetMajor, ImportParameters parameters)
      throws SQLException {
    findings.blockUnlessTrusted(
        parameters,
        column(
            source,
            "SELECT evtname"
                + OwnerCode.EVENT_TRIGGERS
                + " AND evtenabled IN ('O', 'A') AND rolname <> current_user"),
        "These event triggers would run another user's function as the import's user on the source: %s. Run for each: ALTER EVENT TRIGGER … DISABLE.");
    if (targetMajor < 17) {
      List<String> superusers = column(local, "SELECT rolname FROM pg_roles WHERE rolsuper");
      findings.blockFor(
          source
              .rows(
                  "SELECT evtname, pg_get_userbyid(proowner) AS owner FROM pg_event_trigger JOIN pg_proc p ON p.oid = evtfoid WHERE evtenabled IN ('A', 'R')")
              .stream()
              .filter(row -> !superusers.contains(row.get("owner")))
              .map(row -> row.getOrDefault("evtname", ""))
              .toList(),
          "Before PostgreSQL 17, these event triggers would run a user's function as the UnitSet's superuser: %s. Run for each: ALTER EVENT TRIGGER … ENABLE, without ALWAYS or REPLICA.");
    }
  }

  private void checkImage() throws SQLException {
    var extensions = new ArrayList<>(column(source, "SELECT extname FROM pg_extension ORDER BY 1"));
    extensions.removeAll(column(local, "SELECT name FROM pg_available_extensions"));
    findings.blockFor(
        extensions,
        "The UnitSet's image lacks these extensions: %s. Set spec.image to one that has them, or drop them on the source.");
    Map<String, String> options = ImportCatalog.databaseOptions(source);
    List<String> available =
        column(local, "SELECT collcollate FROM pg_collation WHERE collprovider = 'c'").stream()
            .map(PostgresImportCheck::normalizeLocale)
            .toList();
    findings.blockFor(
        Stream.of("lc_collate", "lc_ctype")
            .map(option -> options.getOrDefault(option, "C"))
            .distinct()
            .filter(locale -> !available.contains(normalizeLocale(locale)))
            .toList(),
        "The UnitSet's image lacks the database's locale %s. Create the UnitSet with a spec.image that has it.");
  }

  private static String normalizeLocale(String locale) {
    return locale.toLowerCase(Locale.ROOT).replace("-", "");
  }

  private void checkTargetDatabase() throws SQLException {
    String database = servers.targetDatabase();
    if (database.matches("postgres|template[01]|")
        || database.getBytes(StandardCharsets.UTF_8).length > MAX_NAME_BYTES) {
      findings.blockIf(
          true,
          "The imported database can't be named \"%s\". Choose a name of at most 63 bytes with --into."
              .formatted(database));
    } else if (ImportCatalog.hasDatabase(local, database)) {
      try (SqlSession target = servers.openTarget()) {
        findings.blockFor(
            ImportCatalog.userObjects(target),
            "Database "
                + database
                + " of the UnitSet is not empty: it has %s. Drop it, or choose another name with --into.");
      }
    }
  }

  private void listOmissions() throws SQLException {
    DeclaredOwner.find(source, local, servers.targetDatabase())
        .ifPresent(owner -> owner.report(findings));
    findings.omitFor(
        ImportedRoles.names(source),
        "Roles come without their passwords, settings, and attributes other than NOINHERIT: %s. Declare a DatabaseUser for each one that logs in.");
    findings.omitFor(
        new ImportedRoles(source, local).omittedMemberships(),
        "These memberships are not copied: %s. Grant those that you need on the UnitSet.");
    findings.omitFor(
        column(
            source,
            "SELECT tgname FROM pg_trigger WHERE tgenabled IN ('A', 'R') AND tgname !~ '^upm_import_'"),
        "These triggers also fire for the imported rows. If they change data, the cutover is refused: %s.");
    findings.omitFor(
        column(source, "SELECT evtname FROM pg_event_trigger WHERE evtenabled <> 'D'"),
        "These event triggers fire for the import's own DDL on the source, and on the target if they are enabled ALWAYS or REPLICA: %s.");
    findings.omitFor(
        relations(source, "relkind = 'r' AND relpersistence = 'u' AND pg_relation_size(c.oid) = 0"),
        "Rows that are added to these unlogged tables would prevent the cutover: %s.");
    findings.omitFor(
        relations(source, ImportCatalog.REFERENCED_BY_PARTITIONED),
        "TRUNCATE of these tables would stall the import, because a partitioned table refers to them: %s. Use DELETE until the cutover.");
    findings.omitFor(
        relations(source, "relkind = 'm'"),
        "These materialized views are refreshed before the cutover instead of being copied: %s.");
    findings.omitFor(
        column(source, "SELECT srvname FROM pg_foreign_server"),
        "User mappings for these foreign servers may lose their passwords: %s.");
    findings.omitFor(
        column(source, "SELECT pubname FROM pg_publication WHERE pubname !~ '^upm_import_'"),
        "These publications and their slots are not copied: %s.");
    findings.omitFor(
        column(
            source,
            "SELECT DISTINCT spcname FROM pg_tablespace t JOIN pg_class ON reltablespace = t.oid WHERE spcname !~ '^pg_'"),
        "These tablespaces are not created, and their tables go to the data volume: %s.");
    findings.omitFor(
        column(
            source,
            "SELECT datname FROM pg_database WHERE NOT datistemplate AND datname NOT IN ('postgres', current_database())"),
        "Each other database needs an import of its own: %s.");
    findings.omitFor(
        relations(source, REORDERED),
        "These tables get their inherited columns first, in their parents' order, which changes the result of SELECT *: %s.");
    findings.omit("The server's settings and pg_hba.conf are not copied.");
    findings.omit(
        "The database's comment and connection limit, and privileges on parameters, are not copied. pg_monitor gets CONNECT.");
    findings.omit(
        "Schema changes are not replicated. After one, the import must be aborted and started again.");
  }
}
