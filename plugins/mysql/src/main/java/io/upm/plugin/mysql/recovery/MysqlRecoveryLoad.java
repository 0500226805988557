package io.upm.plugin.mysql.recovery;

import io.upm.plugin.kit.importing.ImportFindings;
import io.upm.plugin.kit.recovery.RecoveryEngine.Subject;
import io.upm.plugin.mysql.client.Sql;
import io.upm.plugin.mysql.event.EventRefresh;
import io.upm.plugin.mysql.recovery.StagingJournal.EntryKind;
import io.upm.spi.PluginException;
import io.upm.spi.capability.RecoveredData;
import io.upm.spi.capability.TableName;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Loads a recovery's dump into the source.
 *
 * <ol>
 *   <li>The tables are created and filled in the staging database, without foreign keys and
 *       triggers.
 *   <li>They move to their database under their staging names, because a table with triggers can't
 *       change its database. There they get their triggers and foreign keys, unless they are
 *       copies.
 *   <li>One atomic RENAME TABLE publishes them. A large database needs further ones.
 *   <li>Views and other tables' foreign keys follow, because they need the final names.
 * </ol>
 *
 * <p>So a table is complete as soon as it has its name, also after a crash and on every replica.
 * Another attempt starts over if the tables aren't published, and otherwise repeats the last step.
 */
final class MysqlRecoveryLoad {

  private final Subject subject;
  private final ExportedSchema schema;
  private final RecoverySession session;
  private final SchemaCatalog catalog;
  private final StagingJournal journal;
  private final String staging;

  /** The check constraints of all staged tables, which share one namespace. */
  private final Set<String> checkNames = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

  /** The notes of this attempt, until the journal has them. */
  private final List<MysqlRecoveryNote> newNotes = new ArrayList<>();

  MysqlRecoveryLoad(
      Subject subject, ExportedSchema schema, RecoverySession session, int tablesPerStatement) {
    this.subject = subject;
    this.schema = schema;
    this.session = session;
    this.catalog = session.catalog();
    this.journal = new StagingJournal(session, tablesPerStatement);
    this.staging = session.staging().name();
  }

  /**
   * @param loadRows fills the tables in the staging database
   */
  RecoveredData run(Runnable loadRows, EventRefresh events) throws SQLException {
    if (!journal.isPublished()) {
      journal.discard();
      RecoveryDestination destination = RecoveryDestination.choose(subject, schema, catalog);
      journal.create();
      session
          .progress()
          .forEach(
              "creating tables", schema.tables(), table -> createStagedTable(table, destination));
      fillStagedTables(loadRows);
      moveStagedTables(destination);
      newNotes.addAll(
          new RecoveredPrograms(schema, destination, session).createBeforePublishing(journal));
      if (!schema.programsOf("EVENT").isEmpty()) {
        // A failover enables the events that the source hasn't reported as disabled.
        events.awaitRefresh();
      }
      newNotes.addAll(new RecoveredKeys(schema, destination, session).addToStagedTables());
      publish(destination);
    }
    journal.publishRemaining();
    return finish(new RecoveryDestination(subject, journal.readCopies()));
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
      newNotes.add(
          new MysqlRecoveryNote(
              MysqlRecoveryNote.Topic.OWN_FILE,
              destination.nameOf(table),
              "Table %s has its own file, because tablespace %s no longer exists."
                  .formatted(destination.nameOf(table), tablespace.get())));
    }
    session.runBytes(
        ShownDefinitions.renameChecks(definition, chooseCheckNames(table, destination)));
  }

  /** These names are unique within a database, so a table's copy leaves them to the original. */
  private Map<String, String> chooseCheckNames(
      ExportedSchema.Table table, RecoveryDestination destination) throws SQLException {
    var names = new HashMap<String, String>();
    CopyNames.Lookup lookup =
        name ->
            checkNames.contains(name)
                || destination.isTaken(SchemaCatalog.Namespace.CHECK, name, catalog);
    for (String check : ShownDefinitions.checks(table.definition())) {
      String name =
          destination.isTableCopy(table.name())
              ? CopyNames.firstFree(check, lookup)
              : CopyNames.ownOrFirstFree(check, lookup);
      names.put(check, name);
      checkNames.add(name);
      if (!name.equals(check)) {
        newNotes.add(MysqlRecoveryNote.ofRenaming("check constraint " + check, name));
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
    session.progress().forEach("counting rows", schema.tables(), this::requireAllRows);
    runForAllTables(
        "analyzing tables", "ANALYZE TABLE", table -> Sql.quoted(staging, table.stagedName()));
  }

  private void requireAllRows(ExportedSchema.Table table) throws SQLException {
    long rows = catalog.countRows(staging, table.stagedName());
    if (rows != table.rows()) {
      throw PluginException.user(
          "Table %s had %d rows, but %d were loaded. Nothing was recovered."
              .formatted(table.name(), table.rows(), rows));
    }
  }

  /** One statement waits for the disk and the replicas only once. */
  private void runForAllTables(
      String activity, String statement, Function<ExportedSchema.Table, String> clause)
      throws SQLException {
    session
        .progress()
        .forEach(
            activity,
            schema.tables().map(clause).batches(journal.tablesPerStatement()),
            clauses -> session.run(statement + " " + String.join(", ", clauses)));
  }

  private void moveStagedTables(RecoveryDestination destination) throws SQLException {
    if (!RecoveryDestination.choose(subject, schema, catalog).equals(destination)) {
      throw nameChanged();
    }
    String database = destination.database();
    journal.add(EntryKind.DATABASE, database);
    if (destination.isWholeDatabase()) {
      if (destination.isDatabaseCopy()) {
        journal.add(EntryKind.CREATED_DATABASE, database);
      }
      journal.add(EntryKind.COLLATION, catalog.collation(database).orElse(schema.collation()));
      session.run(
          "CREATE DATABASE IF NOT EXISTS %s COLLATE %s"
              .formatted(Sql.quoted(database), Sql.quoted(schema.collation())));
    }
    runForAllTables(
        "moving tables",
        "RENAME TABLE",
        table ->
            Sql.quoted(staging, table.stagedName())
                + " TO "
                + Sql.quoted(database, table.stagedName()));
  }

  private void publish(RecoveryDestination destination) throws SQLException {
    journal.addNotes(newNotes);
    journal.addCopies(destination.copies());
    String database = destination.database();
    try {
      journal.publish(
          database,
          schema
              .tables()
              .map(table ->
                  new StagingJournal.Rename(table.stagedName(), destination.nameOf(table))));
    } catch (SQLException e) {
      if (e.getErrorCode() == StagingJournal.TABLE_EXISTS) {
        journal.discard();
        throw nameChanged();
      }
      throw e;
    }
  }

  private static PluginException nameChanged() {
    return PluginException.retryable(
        "Another session has taken or freed a name during the load, which must start again.", null);
  }

  private RecoveredData finish(RecoveryDestination destination) throws SQLException {
    var ofObjects = new ArrayList<>(journal.readNotes());
    var programs = new RecoveredPrograms(schema, destination, session);
    ofObjects.addAll(programs.finish());
    ofObjects.addAll(new RecoveredKeys(schema, destination, session).finish());
    var notes = new ArrayList<>(new MysqlCopyNotes(schema, destination, catalog).describe());
    notes.addAll(MysqlRecoveryNote.condense(ofObjects));
    programs.describeStaleReferences().ifPresent(notes::add);
    if (destination.copies().isEmpty()
        || !schema.tables().stream()
            .map(ExportedSchema.Table::name)
            .allMatch(destination::isCopy)) {
      describeRevokedPrivileges().ifPresent(notes::add);
    }
    notes.addAll(schema.notes());
    Map<String, String> displaced = journal.readDisplaced();
    return new RecoveredData(
        destination.database(),
        schema
            .tables()
            .map(table ->
                new RecoveredData.Table(
                    new TableName(
                        "", displaced.getOrDefault(table.name(), destination.nameOf(table))),
                    table.rows())),
        notes);
  }

  /**
   * MySQL keeps the privileges on a dropped table or database, so a missing one was revoked on
   * purpose.
   */
  private Optional<String> describeRevokedPrivileges() throws SQLException {
    var current = new HashSet<>(catalog.privileges(subject.database(), _ -> true));
    List<String> revoked =
        schema.privileges().stream()
            .filter(one -> !current.contains(one))
            .distinct()
            .sorted()
            .toList();
    return revoked.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "These privileges have been revoked since, and are not granted again: %s."
                .formatted(ImportFindings.list(revoked)));
  }
}
