package io.upm.plugin.postgresql.importing;

import static io.upm.plugin.postgresql.importing.ImportCatalog.REPLICATED;
import static io.upm.plugin.postgresql.importing.ImportCatalog.relations;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.kit.importing.ImportFindings;
import io.upm.plugin.postgresql.client.PostgresFailure;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the tables of a database whose changes logical replication can't send or apply. */
public record ReplicableTables(SqlSession source, ImportFindings findings) {
  /** A deferrable primary key is not a replica identity. */
  private static final String NO_REPLICA_IDENTITY =
      """
       AND relreplident <> 'f' AND NOT EXISTS (SELECT FROM pg_index WHERE indrelid = c.oid AND indisvalid AND indimmediate
        AND (relreplident = 'd' AND indisprimary OR relreplident = 'i' AND indisreplident))
      """;

  /**
   * The expressions that a subscription evaluates for each row, as far as they call functions of
   * users.
   */
  private static final String EXPRESSIONS =
      """
      SELECT DISTINCT relation::regclass::text AS name, pg_get_expr(tree::pg_node_tree, relation) AS expression FROM (
        SELECT d.tableoid, d.oid, adrelid, adbin FROM pg_attrdef d JOIN pg_attribute ON (attrelid, attnum) = (adrelid, adnum) WHERE attgenerated = 's'
        UNION ALL SELECT tableoid, oid, conrelid, conbin FROM pg_constraint WHERE convalidated
        UNION ALL SELECT 'pg_class'::regclass, indexrelid, indrelid, coalesce(indpred, indexprs) FROM pg_index) e(class, object, relation, tree)
      WHERE tree IS NOT NULL AND relation <> 0 AND EXISTS (SELECT FROM pg_depend
        WHERE refclassid = 'pg_proc'::regclass AND ((classid, objid) = (class, object) OR classid = 'pg_class'::regclass AND objid = relation))
      """;

  /** The SQL states for an undefined function or operator, table, and type. */
  private static final List<String> UNDEFINED = List.of("42883", "42P01", "42704");

  public void checkIdentities() throws SQLException {
    findings.blockFor(
        relations(source, REPLICATED + NO_REPLICA_IDENTITY),
        "These tables have no replica identity, so publishing them would make their UPDATE and DELETE statements fail on the source: %s."
            + " Add a primary key, or run for each: ALTER TABLE … REPLICA IDENTITY FULL.");
  }

  /** Like a subscription, this session has no schema of users in its search_path. */
  public void checkRows() throws SQLException {
    var incomparable = new ArrayList<String>();
    for (String table :
        relations(
            source,
            REPLICATED
                + " AND relreplident = 'f' AND NOT EXISTS (SELECT FROM pg_index WHERE indrelid = c.oid AND indisprimary AND indimmediate)")) {
      findUndefined(table, "EXPLAIN SELECT DISTINCT 1, * FROM ONLY " + table)
          .ifPresent(error -> incomparable.add("%s (%s)".formatted(table, error)));
    }
    findings.blockFor(
        incomparable,
        "UPDATE and DELETE can't be replicated for these tables, because their rows can't be compared: %s. Add a primary key.");
    var failing = new ArrayList<String>();
    for (Map<String, String> row : source.rows(EXPRESSIONS)) {
      findUndefined(
              row.getOrDefault("name", ""),
              "SELECT md5(ROW(%s)::text) FROM ONLY %s LIMIT 100"
                  .formatted(row.get("expression"), row.get("name")))
          .ifPresent(error -> failing.add("%s (%s)".formatted(row.get("name"), error)));
    }
    findings.blockFor(
        failing,
        "A generated column, constraint or index of these tables calls a function that needs a search_path: %s. Run for it: ALTER FUNCTION … SET search_path = public.");
  }

  /**
   * Returns the error if a query needs an undefined object. Other checks report missing privileges.
   */
  private Optional<String> findUndefined(String table, String query) throws SQLException {
    try {
      OwnerQueries.attempt(source, table, query);
      return Optional.empty();
    } catch (SQLException e) {
      if (!PostgresFailure.isServerError(e)) {
        throw e;
      }
      return Optional.of(PostgresFailure.message(e))
          .filter(_ -> UNDEFINED.contains(e.getSQLState()));
    }
  }
}
