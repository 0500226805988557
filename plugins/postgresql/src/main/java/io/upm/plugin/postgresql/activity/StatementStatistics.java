package io.upm.plugin.postgresql.activity;

import io.upm.plugin.postgresql.client.PostgresSession;
import java.sql.SQLException;
import java.util.Optional;

/** Installs pg_stat_statements in the maintenance database, whose view covers all databases. */
final class StatementStatistics {
  private static final String NAME = "pg_stat_statements";
  private static final String CREATE = "CREATE EXTENSION IF NOT EXISTS " + NAME + " SCHEMA public";
  private static final String SCHEMA =
      "SELECT extnamespace::regnamespace FROM pg_extension WHERE extname = '" + NAME + "'";

  private StatementStatistics() {}

  /** The library defines this setting only if it was preloaded. */
  static boolean isLoaded(PostgresSession session) throws SQLException {
    return !session
        .rows("SELECT 1 FROM pg_settings WHERE name = 'pg_stat_statements.max'")
        .isEmpty();
  }

  /**
   * Returns the extension's schema, or empty on a standby that lacks it. The library has collected
   * statistics without the extension. It must not be created before a new server's first start: it
   * would get the OID of a built-in object, and pg_upgrade would fail.
   */
  static Optional<String> findOrInstall(PostgresSession session) throws SQLException {
    if (session.value(SCHEMA).isEmpty() && !session.inRecovery()) {
      session.prepareForDdl();
      // The incident under investigation may be that no standby acknowledges commits.
      session.run("SET synchronous_commit = local; SET lock_timeout = '1s'; " + CREATE);
    }
    return Optional.of(session.value(SCHEMA)).filter(schema -> !schema.isEmpty());
  }
}
