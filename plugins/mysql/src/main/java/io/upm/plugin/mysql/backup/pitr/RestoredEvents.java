package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.Sql;
import io.upm.plugin.mysql.engine.PrivateServer;
import io.upm.plugin.mysql.event.DisabledEvents;
import io.upm.plugin.mysql.event.EventStates;
import io.upm.plugin.mysql.event.ScheduledEvent;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Enables or disables the scheduled events of a restored backup. A backup of a replica has all
 * events disabled, as the replica had. A replay disables those that it creates or alters.
 */
public final class RestoredEvents {
  /** Only the last 64 KiB of a client's output are kept, so events are read in pages. */
  private static final int PAGE_ROWS = 20;

  private static final String READ_ONLY_DATABASES =
      "information_schema.schemata_extensions WHERE options LIKE '%READ ONLY=1%'"
          + " AND schema_name IN (SELECT event_schema FROM information_schema.events)";

  /** An event's times are shown in its own time zone. */
  private static final String COMPLETED =
      "status <> 'DISABLED' AND CONVERT_TZ(COALESCE(execute_at, ends), time_zone, '+00:00')"
          + " <= TIMESTAMP '1970-01-01 00:00:00' + INTERVAL %d SECOND";

  /** An event, with the value of one expression. */
  private record EventRow(String database, String name, String value) {}

  private RestoredEvents() {}

  /**
   * Returns the states that a loaded backup's events had on the source.
   *
   * @param disabled the events that were disabled there, for the backup of a replica
   */
  public static EventStates read(PrivateServer server, DisabledEvents disabled) {
    boolean lowerCaseDatabases =
        !server.queryStrings("CONCAT(@@lower_case_table_names)", "DUAL").contains("0");
    var states = new EventStates(lowerCaseDatabases);
    for (EventRow event : query(server, "status", "TRUE")) {
      boolean isEnabled =
          switch (event.value()) {
            case "ENABLED" -> true;
            case "DISABLED" -> false;
            default -> !disabled.contains(event.database(), event.name());
          };
      states.add(event.database(), event.name(), isEnabled);
    }
    return states;
  }

  /**
   * Gives the events that replication has disabled the state that they had on the source. The
   * scheduler disables a completed event without logging that, so this does it too. Otherwise the
   * event would run a second time.
   *
   * @param lastCommit the time of the last replayed transaction, or the epoch without one
   * @return the qualified names of the enabled events
   */
  public static List<String> enable(PrivateServer server, EventStates states, Instant lastCommit) {
    String completed = COMPLETED.formatted(lastCommit.getEpochSecond());
    for (EventRow event : query(server, "status", completed)) {
      states.add(event.database(), event.name(), /* isEnabled= */ false);
    }
    List<EventRow> events =
        query(
            server,
            ScheduledEvent.ALTER_SCRIPT_START,
            "(%s) OR (%s)".formatted(ScheduledEvent.REPLICA_SIDE_DISABLED, completed));
    if (events.isEmpty()) {
      return List.of();
    }
    List<String> readOnly = server.queryStrings("schema_name", READ_ONLY_DATABASES);
    var statements = new StringBuilder("SET NAMES utf8mb4;\n");
    readOnly.forEach(database -> statements.append(alterDatabase(database, "READ ONLY = 0")));
    var running = new ArrayList<String>();
    for (EventRow event : events) {
      boolean isEnabled = states.isEnabled(event.database(), event.name());
      statements
          .append(event.value())
          .append(isEnabled ? "ENABLE" : "DISABLE")
          .append(ScheduledEvent.ALTER_SCRIPT_END);
      if (isEnabled) {
        running.add(event.database() + "." + event.name());
      }
    }
    readOnly.forEach(database -> statements.append(alterDatabase(database, "READ ONLY = 1")));
    server.execute(statements.toString(), "the restored events can't be enabled");
    return running;
  }

  /**
   * Enables the events of one database that were disabled only because the server was a replica.
   *
   * @param database the database
   * @param disabled the events that stay disabled
   */
  public static void enable(String database, DisabledEvents disabled, MysqlSession server)
      throws SQLException {
    for (ScheduledEvent event :
        ScheduledEvent.of(database, ScheduledEvent.REPLICA_SIDE_DISABLED, server)) {
      if (disabled.contains(database, event.name())) {
        event.disable(server);
      } else {
        event.enable(server);
      }
    }
  }

  /**
   * Disables all events of one database.
   *
   * @return their names
   */
  public static List<String> disable(String database, MysqlSession server) throws SQLException {
    List<ScheduledEvent> events = ScheduledEvent.of(database, "status <> 'DISABLED'", server);
    for (ScheduledEvent event : events) {
      event.disable(server);
    }
    return events.stream().map(ScheduledEvent::name).toList();
  }

  private static String alterDatabase(String database, String option) {
    return "ALTER DATABASE %s %s;\n".formatted(Sql.quoted(database), option);
  }

  private static List<EventRow> query(PrivateServer server, String expression, String condition) {
    var events = new ArrayList<EventRow>();
    List<String> page;
    do {
      page =
          server.queryStrings(
              "CONCAT_WS(CHAR(0), event_schema, event_name, %s)".formatted(expression),
              "information_schema.events WHERE %s ORDER BY event_schema, event_name LIMIT %d, %d"
                  .formatted(condition, events.size(), PAGE_ROWS));
      for (String row : page) {
        String[] columns = row.split("\0", 3);
        events.add(new EventRow(columns[0], columns[1], columns[2]));
      }
    } while (page.size() == PAGE_ROWS);
    return events;
  }
}
