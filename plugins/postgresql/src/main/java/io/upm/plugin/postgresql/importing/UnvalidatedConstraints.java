package io.upm.plugin.postgresql.importing;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.spi.PluginException;
import java.sql.SQLException;

/**
 * Old rows may violate a constraint that is NOT VALID, so the target gets those only at the
 * cutover.
 */
public final class UnvalidatedConstraints {
  private static final String SAVE =
      """
      CREATE TABLE %s.constraints AS
      SELECT format('ALTER %%s DROP CONSTRAINT %%I', subject, conname) AS removal,
        format('ALTER %%1$s ADD CONSTRAINT %%2$I %%3$s; COMMENT ON CONSTRAINT %%2$I ON %%4$s IS %%5$L;',
          subject, conname, pg_get_constraintdef(oid), regexp_replace(subject, '^TABLE', ''), obj_description(oid, 'pg_constraint')) AS creation,
        EXISTS (SELECT FROM regexp_matches(conbin::text, ':consttype ([0-9]{5,})', 'g') literal(type)
          WHERE NOT EXISTS (SELECT FROM pg_type t WHERE typtype = 'e' AND literal.type[1]::oid IN (t.oid, typarray))) AS has_custom_literal,
        coalesce((SELECT relowner FROM pg_class WHERE oid = conrelid), (SELECT typowner FROM pg_type WHERE oid = contypid)) AS owner
      FROM pg_constraint, LATERAL (SELECT CASE conrelid WHEN 0 THEN 'DOMAIN ' || contypid::regtype ELSE 'TABLE ' || conrelid::regclass END) s(subject)
      WHERE NOT convalidated AND contype IN ('c', 'n') AND coninhcount = 0
      """;

  /**
   * Parsing a literal of a user's type other than an enum may evaluate a domain's checks, so the
   * owner adds such a constraint. REFRESH runs a view's query as its owner, and lets no setting or
   * deferred trigger outlast it.
   */
  private static final String ADD_AS_OWNER =
      """
      CREATE FUNCTION %1$s.run(text) RETURNS boolean LANGUAGE plpgsql AS 'BEGIN EXECUTE $1; RETURN true; END';
      GRANT EXECUTE ON FUNCTION %1$s.run TO PUBLIC;
      UPDATE %1$s.constraints SET creation = format('CREATE MATERIALIZED VIEW %1$s.step AS SELECT %1$s.run(%%L) WITH NO DATA;
        ALTER MATERIALIZED VIEW %1$s.step OWNER TO %%s; REFRESH MATERIALIZED VIEW %1$s.step; DROP MATERIALIZED VIEW %1$s.step', creation, owner::regrole)
      WHERE has_custom_literal
      """;

  private UnvalidatedConstraints() {}

  public static void remove(SqlSession target, String name) throws SQLException {
    target.run(SAVE.formatted(name));
    target.run(ADD_AS_OWNER.formatted(name));
    target.run(forEach("removal", name));
    rehearseRestore(target, name);
  }

  /** Whether the constraints are saved in that schema, and missing from their tables. */
  public static boolean areRemoved(SqlSession target, String name) throws SQLException {
    return ImportCatalog.isTrue(
        target, "to_regclass('%s.constraints') IS NOT NULL".formatted(name));
  }

  /** Adds them again, and forgets them. */
  public static void restore(SqlSession target, String name) throws SQLException {
    target.run(
        "BEGIN; %s; DROP TABLE %s.constraints; DROP FUNCTION %2$s.run; COMMIT"
            .formatted(restoreStatement(name), name));
  }

  /** In the cutover, a failure would leave the source read-only. */
  private static void rehearseRestore(SqlSession target, String name) throws SQLException {
    target.run("BEGIN");
    try {
      target.run(restoreStatement(name));
    } catch (SQLException e) {
      if (!PostgresFailure.isServerError(e)) {
        throw e;
      }
      throw PluginException.user(
          "The import can't start, because the owner of a table or domain can't add its NOT VALID check on the UnitSet: %s. On the source, give that owner USAGE on the schemas that the check uses, and the ownership of all partitions. Or validate or drop the check."
              .formatted(PostgresFailure.message(e)),
          e);
    } finally {
      target.run("ROLLBACK");
    }
  }

  /** Returns the statement that adds them again. It reads no rows. */
  static String restoreStatement(String name) {
    return forEach("creation", name);
  }

  /**
   * The server runs the statements itself, because the driver would take an operator such as ? for
   * a parameter.
   */
  private static String forEach(String column, String name) {
    return "DO $$ DECLARE s text; BEGIN FOR s IN SELECT %1$s FROM %2$s.constraints LOOP EXECUTE s; END LOOP; END $$"
        .formatted(column, name);
  }
}
