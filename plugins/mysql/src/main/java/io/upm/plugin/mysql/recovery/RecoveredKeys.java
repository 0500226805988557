package io.upm.plugin.mysql.recovery;

import io.upm.plugin.mysql.dump.DumpedTable;
import io.upm.plugin.mysql.dump.TableDefinition;
import io.upm.plugin.mysql.recovery.MysqlRecoveryNote.Topic;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Restores foreign keys in both directions. The server doesn't check the existing rows, so orphans
 * stay, and are counted afterwards.
 */
record RecoveredKeys(
    ExportedSchema schema, RecoveryDestination destination, RecoverySession session) {
  private static final Duration ORPHAN_CHECK_TIMEOUT = Duration.ofSeconds(30);

  /**
   * Adds the recovered tables' own keys, and returns the notes. If a parent's name is taken, the
   * key refers to the live table.
   */
  List<MysqlRecoveryNote> addToStagedTables() throws SQLException {
    var notes = new ArrayList<MysqlRecoveryNote>();
    session
        .progress()
        .forEach(
            "adding foreign keys",
            schema.keys(),
            key -> addToStagedTable(key).ifPresent(notes::add));
    return notes;
  }

  private Optional<MysqlRecoveryNote> addToStagedTable(MysqlForeignKey key) throws SQLException {
    Optional<ExportedSchema.Table> child = recovered(key.child());
    if (child.isEmpty() || destination.omits(key, schema)) {
      return Optional.empty();
    }
    return add(
        key,
        staged(key.child()),
        staged(key.parent()),
        child.get().definition(),
        name -> destination.isTaken(SchemaCatalog.Namespace.FOREIGN_KEY, name, session.catalog()));
  }

  /** Adds the keys that live tables have lost, and returns the notes. It can be repeated. */
  List<MysqlRecoveryNote> finish() throws SQLException {
    var notes = new ArrayList<MysqlRecoveryNote>();
    List<MysqlForeignKey> inbound =
        schema
            .keys()
            .filter(key ->
                !destination.isDatabaseCopy()
                    && recovered(key.child()).isEmpty()
                    && recovered(key.parent()).isPresent());
    Map<MysqlForeignKey.End, List<MysqlForeignKey>> current = readKeysOfChildren(inbound);
    for (MysqlForeignKey key : inbound) {
      addToLiveTable(key, current.getOrDefault(key.child(), List.of())).ifPresent(notes::add);
    }
    Set<String> tables =
        schema.tables().stream().map(destination::nameOf).collect(Collectors.toSet());
    var keys = new ArrayList<MysqlForeignKey>();
    MysqlForeignKey.forEachTouching(
        destination.database(), tables::contains, session.catalog(), keys::add);
    session
        .progress()
        .forEach("checking foreign keys", keys, key -> describeOrphans(key).ifPresent(notes::add));
    return notes;
  }

  /** Returns the keys that the referencing tables of these keys have now, by their columns. */
  private Map<MysqlForeignKey.End, List<MysqlForeignKey>> readKeysOfChildren(
      List<MysqlForeignKey> keys) throws SQLException {
    Map<String, Set<String>> tablesByDatabase =
        keys.stream()
            .map(MysqlForeignKey::child)
            .collect(
                Collectors.groupingBy(
                    MysqlForeignKey.End::database,
                    Collectors.mapping(MysqlForeignKey.End::table, Collectors.toSet())));
    var current = new HashMap<MysqlForeignKey.End, List<MysqlForeignKey>>();
    for (Map.Entry<String, Set<String>> tables : tablesByDatabase.entrySet()) {
      var found = new ArrayList<MysqlForeignKey>();
      MysqlForeignKey.forEachTouching(
          tables.getKey(), tables.getValue()::contains, session.catalog(), found::add);
      found.stream()
          .filter(key -> key.child().database().equals(tables.getKey()))
          .forEach(key -> current.computeIfAbsent(key.child(), _ -> new ArrayList<>()).add(key));
    }
    return current;
  }

  /**
   * A key outlives a parent that is dropped without foreign_key_checks, and then needs no change.
   */
  private Optional<MysqlRecoveryNote> addToLiveTable(
      MysqlForeignKey key, List<MysqlForeignKey> current) throws SQLException {
    MysqlForeignKey.End child = key.child();
    if (!exists(child)) {
      return Optional.of(describeOmission(key, "that table doesn't exist"));
    }

    if (current.stream().anyMatch(other -> other.parent().equals(key.parent()))) {
      return Optional.empty();
    }
    if (!current.isEmpty()) {
      return Optional.of(
          describeOmission(
              key, "its columns now refer to table " + current.getFirst().parent().table()));
    }
    byte[] definition =
        TableDefinition.read(
                new DumpedTable(child.database(), child.table()), session.catalog().server())
            .statement();
    return add(
        key,
        child,
        key.parent(),
        new String(definition, StandardCharsets.ISO_8859_1),
        name -> session.catalog().has(SchemaCatalog.Namespace.FOREIGN_KEY, child.database(), name));
  }

  /** Adds a key between tables under their current names. Returns a note unless it is as it was. */
  private Optional<MysqlRecoveryNote> add(
      MysqlForeignKey key,
      MysqlForeignKey.End child,
      MysqlForeignKey.End parent,
      String childDefinition,
      CopyNames.Lookup takenNames)
      throws SQLException {
    if (!exists(parent)) {
      // The server would accept the key, and then refuse every new row.
      return Optional.of(
          describeOmission(
              key, "table %s.%s doesn't exist".formatted(parent.database(), parent.table())));
    }
    String name = CopyNames.ownOrFirstFree(key.name(), takenNames);
    Optional<String> objection =
        session.tryCreate(
            new MysqlForeignKey(name, child, parent, key.rules()).addStatement()
                + ShownDefinitions.keepFloatDefaults(childDefinition)
                + ", ALGORITHM = INPLACE, LOCK = NONE");
    if (objection.isPresent()) {
      return Optional.of(describeOmission(key, objection.get()));
    }
    return name.equals(key.name())
        ? Optional.empty()
        : Optional.of(MysqlRecoveryNote.ofRenaming("foreign key " + key, name));
  }

  private MysqlRecoveryNote describeOmission(MysqlForeignKey key, String reason) {
    return new MysqlRecoveryNote(
        Topic.OMITTED_KEY,
        key.toString(),
        "The foreign key %s is not restored: %s.".formatted(key, reason)
            + (destination.isDatabaseCopy()
                ? ""
                : " To add it later, run: " + key.addStatement() + ";"));
  }

  private Optional<MysqlRecoveryNote> describeOrphans(MysqlForeignKey key) {
    try {
      String orphans = session.catalog().server().value(key.orphansQuery(ORPHAN_CHECK_TIMEOUT));
      return orphans.equals("0")
          ? Optional.empty()
          : Optional.of(
              new MysqlRecoveryNote(
                  Topic.ORPHANS,
                  key.toString(),
                  "The foreign key %s has %s without a parent in %s. No row was deleted."
                      .formatted(
                          key,
                          orphans.equals("1") ? "1 row" : orphans + " rows",
                          key.parent().table())));
    } catch (SQLException e) {
      RecoverySession.throwIfInterrupted(e);
      return Optional.of(
          new MysqlRecoveryNote(
              Topic.UNCHECKED_KEY,
              key.toString(),
              "The foreign key %s was not checked for rows without a parent: %s."
                  .formatted(key, RecoverySession.describe(e))));
    }
  }

  private boolean exists(MysqlForeignKey.End end) throws SQLException {
    return session.catalog().has(SchemaCatalog.Namespace.BASE_TABLE, end.database(), end.table());
  }

  private Optional<ExportedSchema.Table> recovered(MysqlForeignKey.End end) {
    return destination.findSuccessor(end, schema);
  }

  private MysqlForeignKey.End staged(MysqlForeignKey.End end) {
    return recovered(end)
        .map(table ->
            new MysqlForeignKey.End(destination.database(), table.stagedName(), end.columns()))
        .orElse(end);
  }
}
