package io.upm.plugin.postgresql.recovery;

import io.upm.plugin.postgresql.recovery.PostgresRecoveryPlan.NamedPart;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;

/**
 * Loads old rows that may violate a domain's NOT VALID check, which COPY would enforce. Such
 * columns are loaded as text. One transaction then suspends the checks, converts the rows, and
 * resumes the checks, so no other session ever sees a domain without them.
 *
 * @param checks their OIDs, separated by commas
 * @param insertion the part of the INSERT statement between its two tables
 */
record UncheckedDomains(RecoveryStaging staging, NamedPart table, String checks, String insertion) {
  /** A domain may be inside an array, a composite type, a range or another domain. */
  private static final String FIND =
      """
      WITH RECURSIVE col AS (SELECT attnum, attname, atttypid, attgenerated FROM pg_attribute WHERE attrelid = ?::regclass AND attnum > 0),
      used(attnum, type) AS (SELECT attnum, atttypid FROM col
        UNION SELECT used.attnum, inside FROM used JOIN pg_type t ON t.oid = type, LATERAL (VALUES (typbasetype), (typelem)
          UNION ALL SELECT atttypid FROM pg_attribute WHERE attrelid = typrelid
          UNION ALL SELECT rngsubtype FROM pg_range WHERE type IN (rngtypid, rngmultitypid)) i(inside)),
      unchecked AS (SELECT attnum, oid FROM used JOIN pg_constraint ON contypid = type WHERE type <> 0 AND contype = 'c' AND NOT convalidated)
      SELECT (SELECT string_agg(oid::text, ',') FROM unchecked) AS checks,
        string_agg(format(CASE WHEN is_text THEN 'NULL::text AS %I' ELSE '%I' END, attname), ', ' ORDER BY attnum) AS columns,
        format('(%s) SELECT %s', string_agg(quote_ident(attname), ', ' ORDER BY attnum),
          string_agg(format(CASE WHEN is_text THEN '%I::%s' ELSE '%I' END, attname, atttypid::regtype), ', ' ORDER BY attnum)) AS insertion
      FROM col, LATERAL (SELECT attnum IN (SELECT attnum FROM unchecked)) t(is_text) WHERE attgenerated = ''
      """;

  /**
   * The server enforces only constraints of type c. Dropping and adding one would parse it again,
   * which can change it or run its owner's code.
   */
  private static final String SET_TYPE =
      "UPDATE pg_constraint SET contype = '%s' WHERE oid IN (%s)";

  static boolean exist(PostgresRecoverySession session) throws SQLException {
    return session.hasRow(
        "SELECT 1 FROM pg_constraint WHERE contypid <> 0 AND NOT convalidated LIMIT 1");
  }

  /** Puts a table with text columns in the place of one that has such domains. */
  static Optional<UncheckedDomains> divertRows(
      NamedPart table, RecoveryStaging staging, TableLoaders loaders) throws SQLException {
    Map<String, String> found =
        staging.session().sql().rows(FIND, staging.tableSchema() + "." + table.staged()).getFirst();
    String checks = found.getOrDefault("checks", "");
    if (checks.isEmpty()) {
      return Optional.empty();
    }
    loaders
        .session(table.loader())
        .run(
            "ALTER TABLE %1$s.%2$s RENAME TO %2$s_typed; CREATE UNLOGGED TABLE %1$s.%2$s AS SELECT %3$s FROM %1$s.%2$s_typed WITH NO DATA; ALTER TABLE %1$s.%2$s ENABLE ROW LEVEL SECURITY"
                .formatted(staging.tableSchema(), table.staged(), found.get("columns")));
    return Optional.of(
        new UncheckedDomains(staging, table, checks, found.getOrDefault("insertion", "")));
  }

  void convertRows() throws SQLException {
    PostgresRecoverySession session = staging.session();
    session.commit(() -> {
      session.run(SET_TYPE.formatted("t", checks));
      staging.runAs(
          staging.loader(table.loader()).name(),
          session.usersSearchPath(),
          "INSERT INTO %1$s.%2$s_typed %3$s FROM %1$s.%2$s"
              .formatted(staging.tableSchema(), table.staged(), insertion));
      session.run(SET_TYPE.formatted("c", checks));
      session.run(
          "DROP TABLE %1$s.%2$s; ALTER TABLE %1$s.%2$s_typed RENAME TO %2$s"
              .formatted(staging.tableSchema(), table.staged()));
    });
  }
}
