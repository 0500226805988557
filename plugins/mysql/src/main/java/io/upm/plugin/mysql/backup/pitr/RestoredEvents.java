package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.mysql.backup.PrivateServer;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.event.DisabledEvents;
import io.upm.plugin.mysql.event.ScheduledEvent;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Enables or disables the scheduled events of a restored backup. A backup of a replica has all
 * events disabled, as the replica had.
 */
public final class RestoredEvents {
  private static final String DISABLED_ON_REPLICA =
      "information_schema.events WHERE %s ORDER BY event_schema, event_name"
          .formatted(ScheduledEvent.REPLICA_SIDE_DISABLED);

  private RestoredEvents() {}

  /**
   * Enables the events that were disabled only because the server was a replica.
   *
   * @param disabled the events that stay disabled
   * @return the qualified names of the enabled events
   */
  public static List<String> enable(PrivateServer server, DisabledEvents disabled) {
    List<String> databases = server.queryStrings("event_schema", DISABLED_ON_REPLICA);
    if (databases.isEmpty()) {
      return List.of();
    }
    List<String> names = server.queryStrings("event_name", DISABLED_ON_REPLICA);
    List<String> enabling =
        server.queryStrings(ScheduledEvent.alterExpression("'ENABLE'"), DISABLED_ON_REPLICA);
    List<String> disabling =
        server.queryStrings(ScheduledEvent.alterExpression("'DISABLE'"), DISABLED_ON_REPLICA);
    var statements = new StringBuilder("SET NAMES utf8mb4;\n");
    var running = new ArrayList<String>();
    for (int event = 0; event < databases.size(); event++) {
      if (disabled.contains(databases.get(event), names.get(event))) {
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
}
