package io.upm.plugin.postgresql.importing;

import io.upm.plugin.kit.client.SqlSession;
import java.sql.SQLException;

/**
 * Old rows may violate a constraint that is NOT VALID, so the target gets those only at the
 * cutover.
 */
final class UnvalidatedConstraints {
  private static final String SAVE =
      """
      CREATE TABLE %s.constraints AS
      SELECT format('ALTER %%s DROP CONSTRAINT %%I', subject, conname) AS removal,
        format('ALTER %%1$s ADD CONSTRAINT %%2$I %%3$s; COMMENT ON CONSTRAINT %%2$I ON %%4$s IS %%5$L;',
          subject, conname, pg_get_constraintdef(oid), regexp_replace(subject, '^TABLE', ''), obj_description(oid, 'pg_constraint')) AS creation
      FROM pg_constraint, LATERAL (SELECT CASE conrelid WHEN 0 THEN 'DOMAIN ' || contypid::regtype ELSE 'TABLE ' || conrelid::regclass END) s(subject)
      WHERE NOT convalidated AND contype IN ('c', 'n') AND coninhcount = 0
      """;

  private UnvalidatedConstraints() {}

  static void remove(SqlSession target, String name) throws SQLException {
    target.run(SAVE.formatted(name));
    target.run(forEach("removal", name));
  }

  /** Returns the statement that adds them again. It reads no rows. */
  static String restoreStatement(String name) {
    return forEach("creation", name);
  }

  /**
   * The server runs the statements itself, because the driver would take an operator such as ? for
   * a parameter. An import of 0.2.0 has no such table.
   */
  private static String forEach(String column, String name) {
    return "DO $$ DECLARE s text; BEGIN IF to_regclass('%2$s.constraints') IS NOT NULL THEN FOR s IN SELECT %1$s FROM %2$s.constraints LOOP EXECUTE s; END LOOP; END IF; END $$"
        .formatted(column, name);
  }
}
