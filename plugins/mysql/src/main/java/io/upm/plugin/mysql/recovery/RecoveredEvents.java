package io.upm.plugin.mysql.recovery;

import io.upm.plugin.kit.recovery.RecoveryEngine;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.Sql;
import io.upm.plugin.mysql.event.ScheduledEvent;
import io.upm.plugin.mysql.recovery.StagingJournal.EntryKind;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Finds the events that a recovery has created disabled on a previous source. On a replica they
 * look like enabled ones, and that source may have failed before it reported them.
 */
public final class RecoveredEvents {
  private static final String JOURNALS =
      "SELECT table_schema AS db, table_name AS name FROM information_schema.tables WHERE table_type = 'BASE TABLE' AND LOCATE(?, table_schema) = 1 AND table_name IN (?, ?)";

  private RecoveredEvents() {}

  /** Returns those of all recoveries that are not cleaned up yet. */
  public static List<ScheduledEvent> findReplicated(MysqlSession server) throws SQLException {
    var events = new ArrayList<ScheduledEvent>();
    for (Map<String, String> row :
        server.rows(
            JOURNALS,
            RecoveryEngine.STAGING_PREFIX,
            StagingJournal.PENDING,
            StagingJournal.PUBLISHED)) {
      String journal = Sql.quoted(row.getOrDefault("db", ""), row.getOrDefault("name", ""));
      events.addAll(findInJournal(journal, new SchemaCatalog(server)));
    }
    return events;
  }

  /**
   * @param journal the quoted name of a {@link StagingJournal}'s table
   */
  static List<ScheduledEvent> findInJournal(String journal, SchemaCatalog catalog)
      throws SQLException {
    List<String> names = StagingJournal.read(EntryKind.EVENT, journal, catalog);
    var events = new ArrayList<ScheduledEvent>();
    for (String database : StagingJournal.read(EntryKind.DATABASE, journal, catalog)) {
      ScheduledEvent.of(database, ScheduledEvent.REPLICA_SIDE_DISABLED, catalog.server()).stream()
          .filter(event -> names.contains(event.name()))
          .forEach(events::add);
    }
    return events;
  }
}
