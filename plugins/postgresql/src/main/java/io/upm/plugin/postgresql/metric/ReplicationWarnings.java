package io.upm.plugin.postgresql.metric;

import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.spi.instance.Instance;
import java.sql.SQLException;
import java.util.Map;
import java.util.TreeMap;

/** Finds the objects on a primary that replication doesn't protect, for the Unit's health. */
public final class ReplicationWarnings {

  /** The values of synchronous_commit, in all spellings, that wait for a standby's disk. */
  public static final String WAITS_FOR_FLUSH = "('on', 'true', 'yes', '1', 'remote_apply')";

  /** Selects the tablespaces with their own directory, as {@code name} and {@code location}. */
  public static final String TABLESPACES =
      "SELECT spcname AS name, pg_tablespace_location(oid) AS location FROM pg_tablespace"
          + " WHERE starts_with(pg_tablespace_location(oid), '/') ORDER BY 1";

  /** A subscription has a synchronous_commit of its own, which is off by default. */
  private static final String SUBSCRIPTIONS =
      """
      SELECT subname AS name, datname AS database, subsynccommit AS value
      FROM pg_subscription JOIN pg_database d ON d.oid = subdbid
      WHERE subenabled AND lower(subsynccommit) NOT IN %s ORDER BY 2, 1 LIMIT 1
      """
          .formatted(WAITS_FOR_FLUSH);

  private static final String OVERRIDES =
      """
      SELECT rolname AS role, datname AS database, split_part(setting, '=', 2) AS value
      FROM pg_db_role_setting CROSS JOIN unnest(setconfig) setting
        LEFT JOIN pg_roles r ON r.oid = setrole LEFT JOIN pg_database d ON d.oid = setdatabase
      WHERE starts_with(setting, 'synchronous_commit=') AND lower(split_part(setting, '=', 2)) NOT IN %s
      ORDER BY 2, 1 LIMIT 1
      """
          .formatted(WAITS_FOR_FLUSH);

  private ReplicationWarnings() {}

  /**
   * Returns messages by topic. Each names the first object of its kind; the next one follows once
   * that is fixed.
   */
  static Map<String, String> find(Instance instance, PostgresSession session) throws SQLException {
    var found = new TreeMap<String, String>();
    if (!PostgresEngine.isReplicated(instance.mode()) || session.inRecovery()) {
      return found;
    }
    session.row(TABLESPACES).ifPresent(row -> found.put("tablespace", tablespace(row)));
    if (instance.mode().equals(PostgresEngine.SYNC)) {
      session.row(SUBSCRIPTIONS).ifPresent(row -> found.put("subscription", subscription(row)));
      session.row(OVERRIDES).ifPresent(row -> found.put("synchronousCommit", override(row)));
    }
    return found;
  }

  private static String tablespace(Map<String, String> row) {
    return ("tablespace %1$s in %2$s is not supported in a replicated set: a standby without that directory stops,"
            + " and one with it can't be re-cloned. Move its tables to pg_default, then run DROP TABLESPACE %1$s")
        .formatted(quoted(row, "name"), row.get("location"));
  }

  private static String subscription(Map<String, String> row) {
    return ("subscription %1$s has synchronous_commit = %2$s, so a failover can lose rows that its publisher never"
            + " sends again. In database %3$s, run ALTER SUBSCRIPTION %1$s SET (synchronous_commit = on)")
        .formatted(quoted(row, "name"), row.get("value"), quoted(row, "database"));
  }

  private static String override(Map<String, String> row) {
    boolean ofRole = !row.getOrDefault("role", "").isEmpty();
    boolean ofDatabase = !row.getOrDefault("database", "").isEmpty();
    String role = "ROLE " + (ofRole ? quoted(row, "role") : "ALL");
    String database = "DATABASE " + quoted(row, "database");
    String target = !ofDatabase ? role : ofRole ? role + " IN " + database : database;
    return ("synchronous_commit is %1$s for %2$s, so a failover can lose acknowledged commits."
            + " Run ALTER %2$s RESET synchronous_commit")
        .formatted(row.get("value"), target);
  }

  private static String quoted(Map<String, String> row, String column) {
    return Quoted.identifier(row.getOrDefault(column, ""));
  }
}
