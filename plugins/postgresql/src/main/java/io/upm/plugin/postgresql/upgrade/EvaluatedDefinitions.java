package io.upm.plugin.postgresql.upgrade;

import io.upm.plugin.postgresql.client.OwnerCode;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.spi.PluginException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Finds the definitions for which pg_upgrade may run an ordinary user's code as the superuser. It
 * reads only the catalogs.
 *
 * <p>pg_upgrade recreates the schema without rows, so code runs in two ways. The parser checks the
 * domains within a literal. The planner calls immutable functions whose arguments are constant,
 * also in the bodies of SQL functions that it inlines.
 */
final class EvaluatedDefinitions {
  /** The key of the user's consent in an {@link UpgradePreparation}. */
  static final String CONSENT = "trust_owners";

  /**
   * Selects four fields, separated by semicolons: the arguments of {@link ExpressionTree#mayCall},
   * and the object. The tree is empty if there is nothing left to decide.
   *
   * <p>{@code checked} has the types whose input runs code. {@code expanding} has the functions
   * that bring more code into their caller's expression. Without a search path, a body must name
   * both the schema and the object. A constant of 16 bytes is an empty array.
   */
  private static final String CANDIDATES =
      """
      WITH RECURSIVE ordinary AS (SELECT oid FROM pg_roles WHERE NOT rolsuper),
      owned AS (SELECT p.*, lanname = 'sql' AND NOT prosecdef AND proconfig IS NULL AS is_inlined
        FROM pg_proc p JOIN pg_language l ON l.oid = prolang WHERE proowner IN (TABLE ordinary)),
      planned(class, id, tree) AS (%1$s UNION ALL SELECT tableoid, oid, stxexprs::text FROM pg_statistic_ext),
      parsed(class, id, tree) AS (TABLE planned
        UNION ALL SELECT tableoid, oid, adbin::text FROM pg_attrdef
        UNION ALL SELECT tableoid, oid, relpartbound::text FROM pg_class
        UNION ALL SELECT tableoid, oid, concat(polqual, polwithcheck) FROM pg_policy
        UNION ALL SELECT tableoid, oid, concat(proargdefaults, prosqlbody) FROM pg_proc
        UNION ALL SELECT tableoid, oid, prqual::text FROM pg_publication_rel
        UNION ALL SELECT tableoid, oid, concat(ev_qual, ev_action) FROM pg_rewrite WHERE oid >= 16384
        UNION ALL SELECT tableoid, oid, tgqual::text FROM pg_trigger
        UNION ALL SELECT tableoid, oid, typdefaultbin::text FROM pg_type),
      operated AS (SELECT class, id FROM parsed, regexp_matches(tree, ':opno ([0-9]{5,})', 'g') used
        JOIN pg_operator o ON o.oid = used[1]::oid WHERE oprowner IN (TABLE ordinary)),
      holds(whole, part) AS (%4$s
        UNION ALL SELECT contypid, used[1]::oid FROM pg_constraint, regexp_matches(conbin::text, 'typ[a-z]* ([0-9]{5,})', 'gi') used WHERE contypid <> 0),
      checked(type) AS (
        SELECT contypid FROM pg_constraint c, concat(conbin) tree, %2$s
        WHERE contypid <> 0 AND (p.proowner IN (TABLE ordinary) OR %3$s)
        UNION SELECT whole FROM holds JOIN checked ON part = type WHERE whole <> 0),
      names(schema, name) AS (
        SELECT lower(split_part(nspname, '"', 1)), lower(split_part(name, '"', 1)) FROM (
          SELECT pronamespace, proname FROM pg_proc WHERE proowner IN (TABLE ordinary) OR proargtypes::oid[] && ARRAY(TABLE checked)
          UNION SELECT oprnamespace, 'operator' FROM pg_operator WHERE oprowner IN (TABLE ordinary)
          UNION SELECT typnamespace, typname FROM pg_type WHERE oid IN (TABLE checked)) o(id, name) JOIN pg_namespace n ON n.oid = id),
      calls AS (SELECT class, id, p.oid AS function FROM planned, %2$s WHERE p.proowner IN (TABLE ordinary)),
      expanding AS (SELECT oid FROM owned f WHERE oid IN (SELECT function FROM calls UNION SELECT castfunc FROM pg_cast) AND (
        EXISTS (SELECT FROM concat(f.proargdefaults, CASE WHEN is_inlined THEN f.prosqlbody END) tree, %2$s WHERE p.proowner IN (TABLE ordinary))
        OR ('pg_proc'::regclass::oid, oid) IN (TABLE operated)
        OR is_inlined AND (prosrc ~* 'u&"' OR (proargtypes::oid[] || prorettype) && ARRAY(TABLE checked)
          OR strpos(prosrc, '''') > 0 AND EXISTS (TABLE checked) AND EXISTS (SELECT FROM pg_type WHERE oid = ANY (proargtypes) AND typtype = 'p')
          OR EXISTS (SELECT FROM names WHERE strpos(lower(prosrc), schema) > 0 AND strpos(lower(prosrc), name) > 0)))),
      found(class, id, part) AS (
        SELECT class, id, 0 FROM parsed, regexp_matches(tree, ':consttype ([0-9]{5,}) [^{}]* :constvalue ([0-9]*)', 'g') literal
          JOIN pg_type t ON t.oid = literal[1]::oid
          WHERE t.oid IN (TABLE checked) AND (typtype = 'd' OR literal[2] <> '' AND NOT (typelem <> 0 AND literal[2] = '16'))
        UNION SELECT 'pg_class'::regclass, attrelid, attnum FROM pg_attribute WHERE atthasmissing AND atttypid IN (TABLE checked)
        UNION SELECT 'pg_proc'::regclass, aggfnoid, 0 FROM pg_aggregate
          WHERE agginitval IS NOT NULL AND aggtranstype IN (TABLE checked) OR aggminitval IS NOT NULL AND aggmtranstype IN (TABLE checked)
        UNION SELECT tableoid, oid, 0 FROM pg_cast WHERE castfunc IN (TABLE expanding UNION SELECT oid FROM owned WHERE provolatile = 'i')
        UNION SELECT class, id, 0 FROM planned JOIN operated USING (class, id)
        UNION SELECT class, id, 0 FROM calls WHERE function IN (TABLE expanding))
      SELECT ';;;' || pg_describe_object(class, id, part) AS name FROM found
      UNION SELECT format('%%s;%%s;%%s;%%s', translate(tree, ';', '_'), string_agg(function::text, ',') FILTER (WHERE provolatile = 'i'),
          string_agg(function::text, ',') FILTER (WHERE is_inlined), pg_describe_object(class, id, 0))
        FROM planned JOIN calls USING (class, id) JOIN owned ON oid = function GROUP BY class, id, tree
      """
          .formatted(
              OwnerCode.TABLE_EXPRESSIONS,
              OwnerCode.CALLS,
              OwnerCode.HAS_EFFECTS,
              UpgradeChecks.CONTAINED_TYPES);

  private EvaluatedDefinitions() {}

  /** Checks a running server. */
  static void requireNone(PostgresLogin login) throws SQLException {
    refuseEvaluated(UpgradeChecks.queryAllDatabases(login, CANDIDATES));
  }

  /** Checks one database, as the session's transaction sees it. */
  static void requireNone(PostgresSession session, String database) throws SQLException {
    refuseEvaluated(
        UpgradeChecks.names(session, CANDIDATES).stream()
            .map(row -> row + " in " + database)
            .toList());
  }

  /** Checks a stopped server, whose users may have added definitions since the preparation. */
  static void requireNone(ImageTools tools, ImageTools.Server server) throws IOException {
    var candidates = new ArrayList<String>();
    String query =
        "SELECT textsend(name || ' in ' || current_database()) FROM (%s) c".formatted(CANDIDATES);
    for (byte[] database : CollationVersions.databases(tools, server)) {
      tools
          .querySingleUser(server, database, query)
          .forEach(row -> candidates.add(new String(row, StandardCharsets.UTF_8)));
    }
    refuseEvaluated(candidates);
  }

  private static void refuseEvaluated(List<String> candidates) {
    List<String> objects =
        candidates.stream()
            .map(row -> row.split(";", 4))
            .filter(row ->
                row[0].isEmpty() || ExpressionTree.mayCall(row[0], oids(row[1]), oids(row[2])))
            .map(row -> row[3].replaceAll("\\s+", " "))
            .distinct()
            .sorted()
            .toList();
    if (!objects.isEmpty()) {
      throw PluginException.user(
          ("pg_upgrade could run a user's code as the superuser, to evaluate the constants in these definitions: %s."
                  + " Drop them until after the upgrade, or import the database into a new UnitSet."
                  + " If you trust their owners, run prepare-upgrade with the parameter trustOwners: true")
              .formatted(UpgradeChecks.abbreviate(objects)));
    }
  }

  private static Set<String> oids(String list) {
    return list.isEmpty() ? Set.of() : Set.copyOf(List.of(list.split(",", -1)));
  }
}
