package io.upm.plugin.mysql.event;

import io.upm.plugin.mysql.client.MysqlSession;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/**
 * Enables or disables an event without changing anything else. {@code ALTER EVENT} would otherwise
 * make the current user the definer, and may apply the session's SQL mode and character set
 * (manual, 15.1.3).
 *
 * @param database the event's database
 * @param name its name
 * @param session the statement that restores the session settings that the event was created with
 * @param statement the start of the ALTER statement, without ENABLE or DISABLE
 */
public record ScheduledEvent(String database, String name, String session, String statement) {
  /**
   * The condition for events that are disabled on a replica, in the terms of 8.0 and of later
   * versions (manual, 19.5.1.16).
   */
  public static final String REPLICA_SIDE_DISABLED =
      "status IN ('SLAVESIDE_DISABLED', 'REPLICA_SIDE_DISABLED')";

  /**
   * Like {@link #REPLICA_SIDE_DISABLED}, without events that were given that status on this server.
   */
  static final String DISABLED_BY_REPLICATION =
      REPLICA_SIDE_DISABLED + " AND originator <> @@GLOBAL.server_id";

  /** Quotes an identifier in a way that works in any SQL mode. */
  private static final String QUOTED = "CONCAT('`', REPLACE(%s, '`', '``'), '`')";

  private static final String HOST = "SUBSTRING_INDEX(definer, '@', -1)";
  private static final String USER =
      "LEFT(definer, CHAR_LENGTH(definer) - CHAR_LENGTH(%s) - 1)".formatted(HOST);

  /** The event's own client character set, unless that may not represent its non-ASCII names. */
  private static final String CLIENT =
      "IF(character_set_client LIKE 'utf8%' OR LENGTH(CONCAT(definer, event_schema, event_name))"
          + " = CHAR_LENGTH(CONCAT(definer, event_schema, event_name)), character_set_client,"
          + " 'utf8mb4')";

  private static final String EVENT_SESSION_SETTINGS =
      "CONCAT('SET SESSION sql_mode = ', QUOTE(sql_mode), ', character_set_client = ', "
          + CLIENT
          + ", ', collation_connection = ', collation_connection)";

  private static final String ALTERING =
      "CONCAT('ALTER DEFINER = ', %s, '@', %s, ' EVENT ', %s, '.', %s, ' ')"
          .formatted(
              QUOTED.formatted(USER),
              QUOTED.formatted(HOST),
              QUOTED.formatted("event_schema"),
              QUOTED.formatted("event_name"));

  private static final String RESET_SESSION = "SET NAMES utf8mb4, SESSION sql_mode = ''";

  private static final String SELECT_EVENTS =
      "SELECT event_schema AS db, event_name AS name, "
          + EVENT_SESSION_SETTINGS
          + " AS session, "
          + ALTERING
          + " AS statement FROM information_schema.events WHERE ";

  /** An expression for a client's script that alters an event, up to ENABLE or DISABLE. */
  public static final String ALTER_SCRIPT_START =
      "CONCAT(%s, ';\\n', %s)".formatted(EVENT_SESSION_SETTINGS, ALTERING);

  /** The rest of that script. */
  public static final String ALTER_SCRIPT_END = ";\n" + RESET_SESSION + ";\n";

  /**
   * Finds the matching events of one database.
   *
   * @param condition a condition on {@code information_schema.events}
   */
  public static List<ScheduledEvent> of(String database, String condition, MysqlSession server)
      throws SQLException {
    return events(
        server.rows(
            SELECT_EVENTS + condition + " AND event_schema = ? ORDER BY event_name", database));
  }

  /** Finds the matching events of all databases. */
  static List<ScheduledEvent> all(String condition, MysqlSession server) throws SQLException {
    return events(server.rows(SELECT_EVENTS + condition + " ORDER BY event_schema, event_name"));
  }

  private static List<ScheduledEvent> events(List<Map<String, String>> rows) {
    return rows.stream()
        .map(row ->
            new ScheduledEvent(
                row.getOrDefault("db", ""),
                row.getOrDefault("name", ""),
                row.getOrDefault("session", ""),
                row.getOrDefault("statement", "")))
        .toList();
  }

  public void enable(MysqlSession server) throws SQLException {
    alter("ENABLE", server);
  }

  public void disable(MysqlSession server) throws SQLException {
    alter("DISABLE", server);
  }

  private void alter(String verb, MysqlSession server) throws SQLException {
    server.run(session);
    try {
      server.run(statement + verb);
    } finally {
      server.run(RESET_SESSION);
    }
  }
}
