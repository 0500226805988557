package io.upm.plugin.postgresql.client;

import java.util.ArrayList;
import java.util.List;

/**
 * Keeps statements with a password or a verifier out of the log and the statistics. The session's
 * other statements are logged and audited as usual.
 */
public final class Unlogged {
  /** The session must run this first, because the server samples a transaction when it begins. */
  public static final String NO_SAMPLING = "SET log_transaction_sample_rate = 0";

  private static final List<String> SETTINGS =
      List.of(
          "log_statement = none",
          "log_min_error_statement = panic",
          "log_min_duration_statement = -1",
          "log_min_duration_sample = -1",
          "track_activities = off",
          "pg_stat_statements.track_utility = off",
          "pgaudit.log = none");

  private Unlogged() {}

  /**
   * Returns SQL for a superuser's {@link PostgresSession}, which sends each statement separately.
   */
  public static String statements(String secret) {
    var all = new ArrayList<String>();
    SETTINGS.forEach(setting -> all.add("SET " + setting));
    all.add(secret);
    SETTINGS.forEach(setting -> all.add("RESET " + setting.substring(0, setting.indexOf(' '))));
    return String.join("; ", all);
  }
}
