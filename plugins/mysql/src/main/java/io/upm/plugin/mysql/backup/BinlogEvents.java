package io.upm.plugin.mysql.backup;

import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.event.IdleEvents;
import io.upm.plugin.mysql.event.ScheduledEvent;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Enables or disables the scheduled events of a restored backup. A backup of a replica has all
 * events disabled, as the replica had.
 */
final class BinlogEvents {
  private static final String FOUND =
      "information_schema.events WHERE %s ORDER BY event_schema, event_name"
          .formatted(ScheduledEvent.OF_A_REPLICA);

  private BinlogEvents() {}

  /**
   * Enables the events that were disabled only because the server was a replica.
   *
   * @param idle the events that stay disabled
   * @return the qualified names of the enabled events
   */
  static List<String> enable(PrivateServer server, IdleEvents idle) {
    List<String> databases = server.texts("event_schema", FOUND);
    if (databases.isEmpty()) {
      return List.of();
    }
    List<String> names = server.texts("event_name", FOUND);
    List<String> enabling = server.texts(ScheduledEvent.altering("'ENABLE'"), FOUND);
    List<String> disabling = server.texts(ScheduledEvent.altering("'DISABLE'"), FOUND);
    var statements = new StringBuilder("SET NAMES utf8mb4;\n");
    var running = new ArrayList<String>();
    for (int event = 0; event < databases.size(); event++) {
      if (idle.contains(databases.get(event), names.get(event))) {
        statements.append(disabling.get(event));
      } else {
        statements.append(enabling.get(event));
        running.add(databases.get(event) + "." + names.get(event));
      }
    }
    server.execute(statements.toString(), "the restored events can't be enabled");
    return running;
  }

  /**
   * Enables the events of one database that were disabled only because the server was a replica.
   *
   * @param database the database
   * @param idle the events that stay disabled
   */
  static void enable(String database, IdleEvents idle, MysqlSession server) throws SQLException {
    for (ScheduledEvent event : ScheduledEvent.of(database, ScheduledEvent.OF_A_REPLICA, server)) {
      if (idle.contains(database, event.name())) {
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
  static List<String> disable(String database, MysqlSession server) throws SQLException {
    List<ScheduledEvent> events = ScheduledEvent.of(database, "status <> 'DISABLED'", server);
    for (ScheduledEvent event : events) {
      event.disable(server);
    }
    return events.stream().map(ScheduledEvent::name).toList();
  }
}
