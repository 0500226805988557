package io.upm.plugin.mysql.recovery;

import io.upm.plugin.kit.recovery.RecoveryEngine.Subject;
import io.upm.plugin.mysql.client.Sql;
import io.upm.plugin.mysql.event.EventRefresh;
import io.upm.plugin.mysql.recovery.StagingJournal.EntryKind;
import io.upm.records.recovery.RecoveredData;
import io.upm.records.recovery.TableName;
import io.upm.spi.PluginException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Loads a recovery's dump into the source.
 *
 * <ol>
 *   <li>The tables are created and filled in the staging database, without foreign keys and
 *       triggers.
 *   <li>They move to their database under their staging names, because a table with triggers can't
 *       change its database. There they get their triggers and foreign keys.
 *   <li>One atomic RENAME TABLE publishes all of them.
 *   <li>Views and other tables' foreign keys follow, because they need the final names.
 * </ol>
 *
 * <p>So a table is complete as soon as it has its name, also after a crash and on every replica.
 * Another attempt starts over if the tables aren't published, and otherwise repeats the last step.
 */
final class MysqlRecoveryLoad {
  private static final int TABLE_EXISTS = 1050;

  private final Subject subject;
  private final ExportedSchema schema;
  private final RecoverySession session;
  private final SchemaCatalog catalog;
  private final StagingJournal journal;
  private final String staging;

  MysqlRecoveryLoad(Subject subject, ExportedSchema schema, RecoverySession session) {
    this.subject = subject;
    this.schema = schema;
    this.session = session;
    this.catalog = session.catalog();
    this.journal = new StagingJournal(session);
    this.staging = session.staging().name();
  }

  /**
   * @param loadRows fills the tables in the staging database
   */
  RecoveredData run(Runnable loadRows, EventRefresh events) throws SQLException {
    if (!journal.isPublished()) {
      journal.discard();
      RecoveryDestination destination = RecoveryDestination.choose(subject, catalog);
      journal.create();
      for (ExportedSchema.Table table : schema.tables()) {
        createStagedTable(table, destination);
      }
      fillStagedTables(loadRows);
      moveStagedTables(destination);
      new RecoveredPrograms(schema, destination, session).createBeforePublishing(journal);
      if (!schema.programsOf("EVENT").isEmpty()) {
        // A failover enables the events that the source hasn't reported as disabled.
        events.awaitRefresh();
      }
      new RecoveredKeys(schema, destination, session).addToStagedTables(journal);
      publish(destination);
    }
    return finish(
        new RecoveryDestination(subject, journal.read(EntryKind.COPY).stream().findFirst()));
  }

  private void createStagedTable(ExportedSchema.Table table, RecoveryDestination destination)
      throws SQLException {
    String definition =
        ShownDefinitions.stagedTable(table.definition(), Sql.quoted(staging, table.stagedName()));
    Optional<String> tablespace = ShownDefinitions.generalTablespace(definition);
    if (tablespace.isPresent()
        && catalog
            .names(
                "SELECT name FROM information_schema.innodb_tablespaces WHERE name = ?",
                tablespace.get())
            .isEmpty()) {
      definition = ShownDefinitions.withOwnTablespace(definition);
      journal.add(
          EntryKind.NOTE,
          "Table %s has its own file, because tablespace %s no longer exists."
              .formatted(destination.nameOf(table), tablespace.get()));
    }
    session.runBytes(
        ShownDefinitions.renameChecks(definition, chooseCheckNames(definition, destination)));
  }

  /** These names are unique within a database, so a table's copy leaves them to the original. */
  private Map<String, String> chooseCheckNames(String definition, RecoveryDestination destination)
      throws SQLException {
    var names = new HashMap<String, String>();
    CopyNames.Lookup lookup =
        name ->
            names.containsValue(name)
                || catalog.has(SchemaCatalog.Namespace.CHECK, destination.database(), name);
    for (String check : ShownDefinitions.checks(definition)) {
      String name =
          destination.isTableCopy()
              ? CopyNames.firstFree(check, lookup)
              : CopyNames.ownOrFirstFree(check, lookup);
      names.put(check, name);
      if (!name.equals(check)) {
        journal.add(EntryKind.NOTE, CopyNames.describeRenaming("check constraint " + check, name));
      }
    }
    return names;
  }

  private void fillStagedTables(Runnable loadRows) throws SQLException {
    try {
      loadRows.run();
    } catch (PluginException e) {
      // If all sessions were ended, as for a switchover, this fails as an interruption.
      session.run("DO 0");
      throw e;
    }
    for (ExportedSchema.Table table : schema.tables()) {
      long rows = catalog.countRows(staging, table.stagedName());
      if (rows != table.rows()) {
        throw PluginException.user(
            "Table %s had %d rows, but %d were loaded. Nothing was recovered."
                .formatted(table.name(), table.rows(), rows));
      }
      session.run("ANALYZE TABLE " + Sql.quoted(staging, table.stagedName()));
    }
  }

  private void moveStagedTables(RecoveryDestination destination) throws SQLException {
    if (!RecoveryDestination.choose(subject, catalog).equals(destination)) {
      throw nameChanged();
    }
    String database = destination.database();
    journal.add(EntryKind.DATABASE, database);
    if (destination.isWholeDatabase()) {
      if (destination.isCopy()) {
        journal.add(EntryKind.CREATED_DATABASE, database);
      }
      journal.add(EntryKind.COLLATION, catalog.collation(database).orElse(schema.collation()));
      session.run(
          "CREATE DATABASE IF NOT EXISTS %s COLLATE %s"
              .formatted(Sql.quoted(database), Sql.quoted(schema.collation())));
    }
    for (ExportedSchema.Table table : schema.tables()) {
      session.run(
          "RENAME TABLE %s TO %s"
              .formatted(
                  Sql.quoted(staging, table.stagedName()),
                  Sql.quoted(database, table.stagedName())));
    }
  }

  private void publish(RecoveryDestination destination) throws SQLException {
    if (destination.isCopy()) {
      journal.add(EntryKind.COPY, destination.copy().orElseThrow());
    }
    String database = destination.database();
    try {
      journal.publish(
          schema.tables().stream()
              .map(table ->
                  Sql.quoted(database, table.stagedName())
                      + " TO "
                      + Sql.quoted(database, destination.nameOf(table)))
              .toList());
    } catch (SQLException e) {
      if (e.getErrorCode() == TABLE_EXISTS) {
        journal.discard();
        throw nameChanged();
      }
      throw e;
    }
  }

  private static PluginException nameChanged() {
    return PluginException.retryable(
        "Another session has taken or freed the name during the load, which must start again.",
        null);
  }

  private RecoveredData finish(RecoveryDestination destination) throws SQLException {
    var notes = new ArrayList<String>();
    destination
        .copy()
        .ifPresent(copy ->
            notes.add(
                "The name %s is taken, so the copy is called %s. No trigger or foreign key connects it to live tables, and privileges on the original name don't apply to it."
                    .formatted(
                        subject.table().map(TableName::name).orElse(subject.database()), copy)));
    if (destination.isTableCopy()) {
      describeInsertTriggers(subject.table().orElseThrow().name()).ifPresent(notes::add);
    }
    notes.addAll(journal.read(EntryKind.NOTE));
    notes.addAll(new RecoveredPrograms(schema, destination, session).finish());
    notes.addAll(new RecoveredKeys(schema, destination, session).finish());
    if (!destination.isCopy()) {
      describeRevokedPrivileges().ifPresent(notes::add);
    }
    notes.addAll(schema.notes());
    return new RecoveredData(
        destination.database(),
        schema.tables().stream()
            .map(table ->
                new RecoveredData.Table(new TableName("", destination.nameOf(table)), table.rows()))
            .toList(),
        notes);
  }

  /** The next step is usually INSERT ... SELECT, in which a trigger may replace the old values. */
  private Optional<String> describeInsertTriggers(String liveTable) throws SQLException {
    List<String> triggers =
        catalog.names(
            "SELECT trigger_name AS name FROM information_schema.triggers WHERE event_object_schema = ? AND event_object_table = ? AND event_manipulation = 'INSERT' ORDER BY 1",
            subject.database(),
            liveTable);
    return triggers.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "If you insert the rows into %s, these triggers can change them or other tables: %s."
                .formatted(liveTable, String.join(", ", triggers)));
  }

  /**
   * MySQL keeps the privileges on a dropped table or database, so a missing one was revoked on
   * purpose.
   */
  private Optional<String> describeRevokedPrivileges() throws SQLException {
    var revoked = new TreeSet<>(schema.privileges());
    catalog.privileges(subject.database(), _ -> true).forEach(revoked::remove);
    return revoked.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "These privileges have been revoked since, and are not granted again: %s."
                .formatted(String.join(", ", revoked)));
  }
}
