package io.upm.plugin.postgresql.importing;

import io.upm.plugin.kit.client.SqlSession;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/**
 * Catalog queries about the objects that an import or an online upgrade replicates. They work from
 * PostgreSQL 12 on.
 */
public final class ImportCatalog {
  /** The schemas of users. */
  static final String SCHEMAS =
      "(SELECT oid FROM pg_namespace WHERE nspname !~ '^(pg_|upm_import_|upm_upgrade_|information_schema$)')";

  /** The relations of users as {@code c}, without those of extensions. A condition may follow. */
  public static final String RELATIONS =
      " FROM pg_class c WHERE relnamespace IN "
          + SCHEMAS
          + " AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = c.tableoid AND objid = c.oid AND deptype = 'e') ";

  /** The condition for tables whose rows are replicated. */
  public static final String REPLICATED = "relkind = 'r' AND relpersistence = 'p'";

  /**
   * The condition for tables that a subscription can't truncate. It would have to truncate the
   * partitioned table that refers to them too, but the source publishes only partitions.
   */
  static final String REFERENCED_BY_PARTITIONED =
      "c.oid IN (SELECT confrelid FROM pg_constraint JOIN pg_partitioned_table ON partrelid = conrelid)";

  /** The condition for all tables that clients can write to. */
  public static final String WRITABLE = "relkind IN ('r', 'p')";

  /**
   * Changes with any DDL that the target would miss. A column's xmin also reveals {@code ALTER
   * COLUMN … USING}, which rewrites rows without replicating them. The parameter is an additional
   * line, or empty.
   */
  private static final String FINGERPRINT =
      """
      WITH r AS (SELECT c.* %1$s AND relkind IN ('r', 'p', 'v', 'm', 'S', 'f', 'c'))
      SELECT md5(coalesce(string_agg(md5(line), '' ORDER BY line COLLATE "C"), '')) FROM (
        SELECT concat_ws(' ', oid, oid::regclass, relpersistence, relrowsecurity, relispartition, relowner, relacl) FROM r
        UNION ALL SELECT concat_ws(' ', attrelid, attnum, xmin) FROM pg_attribute WHERE attrelid IN (SELECT oid FROM r) AND attnum > 0
        UNION ALL SELECT indexrelid::regclass::text FROM pg_index WHERE indrelid IN (SELECT oid FROM r)
        UNION ALL SELECT concat_ws(' ', conrelid, contypid, conname, conkey, md5(conbin::text)) FROM pg_constraint WHERE connamespace IN %2$s
        UNION ALL SELECT concat_ws(' ', oid, xmin) FROM pg_proc WHERE pronamespace IN %2$s
        UNION ALL SELECT concat_ws(' ', oid, xmin) FROM pg_rewrite WHERE ev_class IN (SELECT oid FROM r)
        UNION ALL SELECT concat_ws(' ', oid, tgenabled) FROM pg_trigger WHERE NOT tgisinternal AND tgname !~ '^upm_import_'
        UNION ALL SELECT concat_ws(' ', seqrelid, seqincrement, seqmin, seqmax, seqcycle) FROM pg_sequence WHERE seqrelid IN (SELECT oid FROM r)
        UNION ALL SELECT concat_ws(' ', oid, xmin) FROM pg_policy
        UNION ALL SELECT concat_ws(' ', oid, enumlabel) FROM pg_enum
        UNION ALL SELECT setconfig::text FROM pg_db_role_setting
          WHERE setrole = 0 AND setdatabase = (SELECT oid FROM pg_database WHERE datname = current_database())
        UNION ALL SELECT nullif(?::text, '')
        UNION ALL SELECT extname::text FROM pg_extension) lines(line)
      """
          .formatted(RELATIONS, SCHEMAS);

  /**
   * Changes with the DDL that {@link #FINGERPRINT} misses, and also with some that has no effect.
   * It covers the seconds between the last schema dump and the fence.
   */
  static final String ROW_VERSIONS =
      """
      WITH r AS (SELECT c.* %1$s)
      SELECT sum(hashtext(version)) FROM (
        SELECT concat(oid, reloptions, relforcerowsecurity, relreplident) FROM r
        UNION ALL SELECT concat(datdba, datacl) FROM pg_database WHERE datname = current_database()
        UNION ALL SELECT xmin::text FROM pg_namespace WHERE oid IN %2$s
        UNION ALL SELECT xmin::text FROM pg_constraint WHERE connamespace IN %2$s
        UNION ALL SELECT xmin::text FROM pg_type WHERE typnamespace IN %2$s
        UNION ALL SELECT xmin::text FROM pg_trigger WHERE tgrelid IN (SELECT oid FROM r)
        UNION ALL SELECT xmin::text FROM pg_inherits WHERE inhrelid IN (SELECT oid FROM r)
        UNION ALL SELECT xmin::text FROM pg_default_acl
        UNION ALL SELECT xmin::text FROM pg_auth_members) versions(version)
      """
          .formatted(RELATIONS, SCHEMAS);

  private ImportCatalog() {}

  /** Returns the quoted and qualified names of the relations that meet a condition on {@code c}. */
  public static List<String> relations(SqlSession session, String condition) throws SQLException {
    return column(
        session,
        "SELECT c.oid::regclass::text" + RELATIONS + "AND " + condition + " ORDER BY c.oid");
  }

  /** Returns the first column of all rows. */
  public static List<String> column(SqlSession session, String query) throws SQLException {
    return session.rows(query).stream().map(row -> row.values().iterator().next()).toList();
  }

  public static boolean isTrue(SqlSession session, String condition) throws SQLException {
    return session.value("SELECT " + condition).equals("t");
  }

  static boolean hasDatabase(SqlSession session, String database) throws SQLException {
    return !session.rows("SELECT 1 FROM pg_database WHERE datname::text = ?", database).isEmpty();
  }

  /** Returns the names of the relations, routines and types that users have created. */
  static List<String> userObjects(SqlSession session) throws SQLException {
    return column(
        session,
        """
        SELECT pg_describe_object(class, oid, 0) FROM (
          SELECT tableoid, oid, relnamespace FROM pg_class WHERE relkind NOT IN ('i', 'I', 'c')
          UNION ALL SELECT tableoid, oid, pronamespace FROM pg_proc
          UNION ALL SELECT tableoid, oid, typnamespace FROM pg_type WHERE typtype IN ('e', 'd')) o(class, oid, namespace)
        WHERE namespace IN %s AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = class AND objid = o.oid AND deptype IN ('e', 'i'))
        UNION ALL SELECT 'large objects' WHERE EXISTS (SELECT FROM pg_largeobject_metadata)
        """
            .formatted(SCHEMAS));
  }

  static String fingerprint(SqlSession session) throws SQLException {
    return fingerprint(session, "");
  }

  private static String fingerprint(SqlSession session, String extraLine) throws SQLException {
    return session.rows(FINGERPRINT, extraLine).getFirst().values().iterator().next();
  }

  /** UPM 0.4.0 has stored a fingerprint with one more line for a source with large objects. */
  static boolean hasFingerprint(SqlSession session, String stored) throws SQLException {
    return fingerprint(session).equals(stored)
        || fingerprint(session, "large objects").equals(stored);
  }

  /** Returns the options of the current database. Their columns differ between versions. */
  static Map<String, String> databaseOptions(SqlSession session) throws SQLException {
    return session
        .row(
            """
            SELECT pg_get_userbyid(datdba) AS owner, pg_encoding_to_char(encoding) AS encoding, datcollate AS lc_collate,
              datctype AS lc_ctype, to_jsonb(d) ->> 'daticurules' AS icu_rules,
              CASE to_jsonb(d) ->> 'datlocprovider' WHEN 'i' THEN 'icu' WHEN 'b' THEN 'builtin' ELSE 'libc' END AS locale_provider,
              coalesce(to_jsonb(d) ->> 'datlocale', to_jsonb(d) ->> 'daticulocale') AS locale
            FROM pg_database d WHERE datname = current_database()
            """)
        .orElseThrow();
  }
}
