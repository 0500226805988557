package io.upm.plugin.mysql.recovery;

import io.upm.plugin.kit.recovery.LazyList;
import io.upm.plugin.mysql.client.Sql;
import io.upm.plugin.mysql.event.ScheduledEvent;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Records a load's decisions in the staging database, from where they replicate. Each entry
 * precedes the change that it describes. The statement that publishes the tables renames the
 * journal too, so any server knows whether a load must be undone or finished.
 */
final class StagingJournal {

  static final int TABLE_EXISTS = 1050;

  static final String PENDING = "pending";
  static final String PUBLISHED = "published";

  /** No identifier has this character. */
  private static final String NAME_SEPARATOR = "\0";

  /** The kinds of entries. The last four name the programs that the load has created. */
  enum EntryKind {
    /** The database that gets the tables. */
    DATABASE,
    /** A table's or the database's name that is taken, and the name of its copy. */
    COPY,
    /** A database that was created for a copy. */
    CREATED_DATABASE,
    /** The database's default collation, which changes while older programs are created. */
    COLLATION,
    /** The staging name and the final name of a table that the publishing statement omits. */
    RENAME,
    /**
     * A table's name that a client has taken since the first ones were published, and its new one.
     */
    DISPLACED,
    NOTE,
    EVENT,
    FUNCTION,
    PROCEDURE,
    LIBRARY
  }

  /** A table's staging name and its final name. */
  record Rename(String from, String to) {
    String clause(String database) {
      return Sql.quoted(database, from) + " TO " + Sql.quoted(database, to);
    }
  }

  private final RecoverySession session;
  private final SchemaCatalog catalog;
  private final String staging;
  private final int tablesPerStatement;

  StagingJournal(RecoverySession session, int tablesPerStatement) {
    this.tablesPerStatement = tablesPerStatement;
    this.session = session;
    this.catalog = session.catalog();
    this.staging = session.staging().name();
  }

  int tablesPerStatement() {
    return tablesPerStatement;
  }

  void create() throws SQLException {
    session.run("CREATE DATABASE " + Sql.quoted(staging));
    session.run(
        "CREATE TABLE %s (id INT AUTO_INCREMENT PRIMARY KEY, kind VARCHAR(20), content LONGTEXT) ENGINE = InnoDB COLLATE utf8mb4_bin"
            .formatted(Sql.quoted(staging, PENDING)));
  }

  void add(EntryKind kind, String content) throws SQLException {
    addAll(kind, List.of(content));
  }

  private void addAll(EntryKind kind, List<String> contents) throws SQLException {
    for (List<String> some : LazyList.of(contents).batches(tablesPerStatement)) {
      session.run(
          "INSERT INTO %s (kind, content) VALUES %s"
              .formatted(
                  table(),
                  some.stream()
                      .map(content -> "('%s', %s)".formatted(kind, Sql.literal(content)))
                      .collect(Collectors.joining(", "))));
    }
  }

  void addNotes(List<MysqlRecoveryNote> notes) throws SQLException {
    addAll(EntryKind.NOTE, notes.stream().map(MysqlRecoveryNote::encode).toList());
  }

  List<MysqlRecoveryNote> readNotes() throws SQLException {
    return read(EntryKind.NOTE).stream().map(MysqlRecoveryNote::decode).toList();
  }

  void addCopies(Map<String, String> copies) throws SQLException {
    addAll(
        EntryKind.COPY,
        copies.entrySet().stream()
            .map(copy -> copy.getKey() + NAME_SEPARATOR + copy.getValue())
            .toList());
  }

  Map<String, String> readCopies() throws SQLException {
    return readPairs(EntryKind.COPY);
  }

  Map<String, String> readDisplaced() throws SQLException {
    return readPairs(EntryKind.DISPLACED);
  }

  /** A repeated step may have added a later entry for the same name. */
  private Map<String, String> readPairs(EntryKind kind) throws SQLException {
    return read(kind).stream()
        .map(entry -> entry.split(NAME_SEPARATOR, 2))
        .collect(Collectors.toMap(names -> names[0], names -> names[1], (_, later) -> later));
  }

  void remove(EntryKind kind, String content) throws SQLException {
    session.run(
        "DELETE FROM %s WHERE kind = '%s' AND content = %s LIMIT 1"
            .formatted(Sql.quoted(staging, PENDING), kind, Sql.literal(content)));
  }

  private List<String> read(EntryKind kind) throws SQLException {
    return read(kind, table(), catalog);
  }

  static List<String> read(EntryKind kind, String table, SchemaCatalog catalog)
      throws SQLException {
    return catalog.names(
        "SELECT content AS name FROM %s WHERE kind = ? ORDER BY id"
            .formatted(table + Sql.NOT_A_VIEW),
        kind.name());
  }

  private String table() throws SQLException {
    return Sql.quoted(staging, isPublished() ? PUBLISHED : PENDING);
  }

  boolean isPublished() throws SQLException {
    return catalog.has(SchemaCatalog.Namespace.BASE_TABLE, staging, PUBLISHED);
  }

  /** Gives the first tables their final names. From then on, the load can only be finished. */
  void publish(String database, LazyList<Rename> renames) throws SQLException {
    int first = Math.min(renames.size(), tablesPerStatement);
    addAll(
        EntryKind.RENAME,
        renames.map(one -> one.from() + NAME_SEPARATOR + one.to()).subList(first, renames.size()));
    var clauses = new ArrayList<>(renames.map(one -> one.clause(database)).subList(0, first));
    clauses.add(Sql.quoted(staging, PENDING) + " TO " + Sql.quoted(staging, PUBLISHED));
    session.run("RENAME TABLE " + String.join(", ", clauses));
  }

  /** Gives the other tables of a published load their final names. It can be repeated. */
  void publishRemaining() throws SQLException {
    String database = read(EntryKind.DATABASE).getFirst();
    var staged = new HashSet<>(stagedTablesIn(database));
    session
        .progress()
        .forEach(
            "renaming tables",
            LazyList.of(read(EntryKind.RENAME))
                .map(entry -> entry.split(NAME_SEPARATOR, 2))
                .map(names -> new Rename(names[0], names[1]))
                .filter(one -> staged.contains(one.from()))
                .batches(tablesPerStatement),
            renames -> publishBatch(database, renames));
  }

  private void publishBatch(String database, List<Rename> renames) throws SQLException {
    try {
      rename(database, renames);
    } catch (SQLException e) {
      if (e.getErrorCode() != TABLE_EXISTS) {
        throw e;
      }
      Set<String> reserved = new HashSet<>(readPairs(EntryKind.RENAME).values());
      for (Rename one : renames) {
        renameToFreeName(database, one, reserved);
      }
    }
  }

  /** A client may create a table as soon as the first ones are visible. */
  private void renameToFreeName(String database, Rename table, Set<String> reserved)
      throws SQLException {
    String name =
        CopyNames.ownOrFirstFree(
            table.to(),
            one ->
                (!one.equals(table.to()) && reserved.contains(one))
                    || catalog.has(SchemaCatalog.Namespace.TABLE_OR_VIEW, database, one));
    if (!name.equals(table.to())) {
      add(EntryKind.DISPLACED, table.to() + NAME_SEPARATOR + name);
      addNotes(List.of(MysqlRecoveryNote.ofDisplacement(table.to(), name)));
    }
    rename(database, List.of(new Rename(table.from(), name)));
  }

  private void rename(String database, List<Rename> renames) throws SQLException {
    session.run(
        renames.stream()
            .map(one -> one.clause(database))
            .collect(Collectors.joining(", ", "RENAME TABLE ", "")));
  }

  private List<String> stagedTablesIn(String database) throws SQLException {
    return catalog.names(
        "SELECT table_name AS name FROM information_schema.tables WHERE table_schema = ? AND LOCATE(?, table_name) = 1",
        database,
        session.staging().tablePrefix());
  }

  private void dropStagedTablesIn(String database) throws SQLException {
    session
        .progress()
        .forEach(
            "dropping staged tables",
            stagedTablesIn(database),
            table -> session.run("DROP TABLE IF EXISTS " + Sql.quoted(database, table)));
  }

  /**
   * Undoes an unpublished load, or names the tables of a published one, and drops the staging
   * database.
   */
  void discard() throws SQLException {
    if (isPublished()) {
      publishRemaining();
      // Without the journal, a new source would enable them.
      for (ScheduledEvent event : RecoveredEvents.findInJournal(table(), catalog)) {
        event.disable(catalog.server());
      }
    } else if (catalog.has(SchemaCatalog.Namespace.BASE_TABLE, staging, PENDING)) {
      for (String database : read(EntryKind.DATABASE)) {
        undoChangesIn(database);
      }
    }
    if (catalog.collation(staging).isPresent()) {
      dropStagedTablesIn(staging);
      session.run("DROP DATABASE " + Sql.quoted(staging));
    }
  }

  /**
   * A database with the original name stays, because the next recovery would take its drop for the
   * accident.
   */
  private void undoChangesIn(String database) throws SQLException {
    dropStagedTablesIn(database);
    for (EntryKind kind :
        List.of(EntryKind.EVENT, EntryKind.FUNCTION, EntryKind.PROCEDURE, EntryKind.LIBRARY)) {
      for (String name : read(kind)) {
        session.run("DROP %s IF EXISTS %s".formatted(kind, Sql.quoted(database, name)));
      }
    }
    for (String collation : read(EntryKind.COLLATION)) {
      session.setCollation(database, collation);
    }
    if (read(EntryKind.CREATED_DATABASE).contains(database) && catalog.isAbsentOrEmpty(database)) {
      session.run("DROP DATABASE IF EXISTS " + Sql.quoted(database));
    }
  }
}
