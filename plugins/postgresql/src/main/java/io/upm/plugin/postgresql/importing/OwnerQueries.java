package io.upm.plugin.postgresql.importing;

import io.upm.plugin.kit.client.SqlSession;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/**
 * Runs a statement on a table with the privileges of the table's owner. Even planning a query can
 * call the owner's functions, such as those of an index.
 *
 * <p>The statement runs in a temporary SECURITY DEFINER function, where the role can't be changed
 * back. The caller must roll back its transaction, which discards the settings and deferred
 * triggers that the owner's code may have left.
 */
record OwnerQueries(SqlSession session, String function) {
  static final String FUNCTION_PREFIX = "pg_temp.upm_import_as_";

  /** Creates the owner's function, unless this session has it. */
  static OwnerQueries forTable(SqlSession session, String table) throws SQLException {
    Map<String, String> owner =
        session
            .rows(
                "SELECT relowner AS id, relowner::regrole AS name FROM pg_class WHERE oid = ?::regclass",
                table)
            .getFirst();
    String function = FUNCTION_PREFIX + owner.get("id");
    if (ImportCatalog.isTrue(session, "to_regproc('%s') IS NULL".formatted(function))) {
      session.run(
          "CREATE FUNCTION %1$s(text) RETURNS SETOF record SECURITY DEFINER LANGUAGE plpgsql AS 'BEGIN RETURN QUERY EXECUTE $1; END'; ALTER FUNCTION %1$s OWNER TO %2$s"
              .formatted(function, owner.get("name")));
    }
    return new OwnerQueries(session, function);
  }

  /**
   * Returns the statement's rows.
   *
   * @param columns the names and types of its columns
   */
  List<Map<String, String>> rows(String statement, String columns) throws SQLException {
    return session.rows(
        "SELECT * FROM %s(?) AS result(%s)".formatted(function, columns), statement);
  }

  /**
   * Runs a statement that returns one text column, only to see whether it fails. It changes
   * nothing.
   */
  static void attempt(SqlSession session, String table, String statement) throws SQLException {
    session.run("BEGIN");
    try {
      forTable(session, table).rows(statement, "line text");
    } finally {
      session.run("ROLLBACK");
    }
  }
}
