package io.upm.plugin.postgresql.recovery;

import io.upm.plugin.postgresql.client.Quoted;
import java.sql.SQLException;
import java.util.List;

/**
 * Recreates dropped roles without a login or memberships. Giving their objects to another role
 * would run their code with that role's privileges. A comment marks them until the recovery is
 * discarded.
 */
record MissingRoles(RecoveryStaging staging) {
  private static final String MARKED =
      "SELECT quote_ident(rolname) FROM pg_roles r WHERE shobj_description(oid, 'pg_authid') = ?";
  private static final String IS_USED =
      "(rolcanlogin OR EXISTS (SELECT FROM pg_shdepend WHERE refobjid = r.oid))";

  void create(List<String> roles) throws SQLException {
    for (String role : roles) {
      if (!staging.session().hasRow("SELECT 1 FROM pg_roles WHERE rolname = ?::name", role)) {
        staging
            .session()
            .run(
                "CREATE ROLE %1$s; COMMENT ON ROLE %1$s IS '%2$s'"
                    .formatted(Quoted.identifier(role), staging.schema()));
      }
    }
  }

  List<RecoveryNote> notes() throws SQLException {
    return staging
        .session()
        .column(MARKED + " AND " + IS_USED + " ORDER BY 1", staging.schema())
        .stream()
        .map(role ->
            new RecoveryNote(
                "These roles were recreated too",
                role,
                "Role %s was missing, and was recreated without its login, password and memberships."
                    .formatted(role)))
        .toList();
  }

  /** Drops those that no recovered object needs, and unmarks the others. */
  void release() throws SQLException {
    PostgresRecoverySession session = staging.session();
    for (String role : session.column(MARKED + " AND NOT " + IS_USED, staging.schema())) {
      session.run("DROP ROLE " + role);
    }
    for (String role : session.column(MARKED, staging.schema())) {
      session.run("COMMENT ON ROLE %s IS NULL".formatted(role));
    }
  }
}
