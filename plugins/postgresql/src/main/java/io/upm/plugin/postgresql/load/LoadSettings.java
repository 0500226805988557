package io.upm.plugin.postgresql.load;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.client.Quoted;
import java.sql.SQLException;

/**
 * Overrides the settings with which a server would change or refuse what the original has accepted.
 * A role's settings in a database win over those of the server and the database, and they also
 * reach a subscription's workers.
 */
public final class LoadSettings {
  /**
   * With array_nulls off, a null element silently becomes the text NULL. Older versions lack some
   * names.
   */
  private static final String EACH_SETTING =
      """
      SELECT format('ALTER ROLE %%I IN DATABASE %%I %s', %s, current_database(), name, value) FROM (VALUES
        ('array_nulls', 'on'), ('xmloption', 'content'), ('temp_file_limit', '-1'), ('lock_timeout', '0'), ('transaction_timeout', '0'),
        ('icu_validation_level', 'warning'), ('restrict_nonsystem_relation_kind', ''), ('default_tablespace', '')) s(name, value)
      WHERE current_setting(name, true) IS NOT NULL
      """;

  private LoadSettings() {}

  /** Applies to the role's new sessions in the database of this superuser's session. */
  public static void apply(SqlSession session, String role) throws SQLException {
    session.run(
        PostgresSession.executeEach(EACH_SETTING.formatted("SET %I = %L", Quoted.literal(role))));
  }

  /** Lets this session create a database with the ICU locale of the original, even if unknown. */
  public static void acceptAnyIcuLocale(SqlSession session) throws SQLException {
    session.run(
        "SELECT set_config(name, 'warning', false) FROM pg_settings WHERE name = 'icu_validation_level'");
  }

  public static void reset(SqlSession session, String role) throws SQLException {
    session.run(
        PostgresSession.executeEach(EACH_SETTING.formatted("RESET %I", Quoted.literal(role))));
  }
}
