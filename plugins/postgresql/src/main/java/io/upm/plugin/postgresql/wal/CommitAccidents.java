package io.upm.plugin.postgresql.wal;

import io.upm.plugin.kit.recovery.PrecedingDrops;
import io.upm.plugin.postgresql.wal.WalAccidentScan.Found;
import io.upm.spi.capability.Accident;
import io.upm.spi.capability.Accident.Kind;
import io.upm.spi.capability.TableName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Turns what committed transactions have changed into accidents. They get their names at the end of
 * a read, because a later record may have the only copy of a name. Not thread-safe.
 */
final class CommitAccidents {
  private static final int PUBLIC_SCHEMA = 2200;

  /** An application may empty its queue with each commit. */
  private static final int MAX_ROW_CHANGES_OF_FILE = 20;

  private final CatalogNames names;
  private final TableRows tables;
  private final int majorVersion;
  private final List<Supplier<Optional<Found>>> unnamed = new ArrayList<>();
  private final Map<Long, Integer> rowChangesOfFile = new HashMap<>();
  private final PrecedingDrops<Commit> definitionDrops = new PrecedingDrops<>();

  /**
   * A committed transaction.
   *
   * @param xids includes those of its subtransactions
   * @param database 0 unless it has changed a catalog
   */
  record Commit(int xid, Set<Integer> xids, int database, Instant time, long start, long end) {
    boolean hasCreated(CatalogRow row) {
      return xids.contains(row.xmin());
    }
  }

  /** What has happened to a table, whose row is empty if it is unknown. */
  private record Loss(
      Kind kind, int database, Optional<CatalogRow> table, String detail, long rows) {}

  CommitAccidents(CatalogNames names, TableRows tables, int majorVersion) {
    this.names = names;
    this.tables = tables;
    this.majorVersion = majorVersion;
  }

  /** Returns what was added since the last call. */
  List<Found> take() {
    List<Found> found = unnamed.stream().flatMap(one -> one.get().stream()).toList();
    unnamed.clear();
    rowChangesOfFile.clear();
    return found;
  }

  void addRestorePoint(String name, Instant time, long start, long end) {
    String position = WalRecords.formatPosition(start);
    unnamed.add(
        () -> Optional.of(new Found(end, Accident.restorePoint(time, name, position, position))));
  }

  void addCatalogChanges(Commit commit, OpenCatalogChanges.Work work, Set<Integer> droppedFiles) {
    int entriesBefore = unnamed.size();
    addDatabases(commit, work.deletions(CatalogFiles.Kind.DATABASE));
    addSchemas(commit, work);
    LostTables lost =
        LostTables.of(
            work.changesOf(CatalogFiles.Kind.CLASS), commit.xids(), droppedFiles, majorVersion);
    if (lost.tables().containsValue(Kind.TRUNCATE)) {
      addTruncatedParents(commit, work);
    }
    // The server drops partitions before their parent, but users are offered the first entry.
    List.copyOf(lost.tables().entrySet()).reversed().stream()
        .filter(table -> table.getKey().isPartitionedTable(majorVersion))
        .forEach(table -> addTable(commit, table.getValue(), Optional.of(table.getKey())));
    lost.tables().entrySet().stream()
        .filter(table -> !table.getKey().isPartitionedTable(majorVersion))
        .forEach(table -> addTable(commit, table.getValue(), Optional.of(table.getKey())));
    lost.unknown().forEach(kind -> addTable(commit, kind, Optional.empty()));
    if (!droppedFiles.isEmpty() && (work.isIncomplete || !work.hasChangedCatalog)) {
      addTable(commit, Kind.DROP_TABLE, Optional.empty());
    }
    addColumns(commit, work, droppedFiles);
    if (unnamed.size() == entriesBefore && dropsOnlyDefinitions(work)) {
      definitionDrops.add(commit.database(), commit.time(), commit);
    }
  }

  /** That excludes the work on temporary tables, rebuilt indexes, and the steps of a recovery. */
  private boolean dropsOnlyDefinitions(OpenCatalogChanges.Work work) {
    List<CatalogReplay.Change> relations = work.deletions(CatalogFiles.Kind.CLASS);
    return !work.hasCreatedRelation
        && (work.hasDroppedDefinition || !relations.isEmpty())
        && relations.stream()
            .allMatch(change ->
                change.before().filter(row -> !row.isTemporary(majorVersion)).isPresent());
  }

  /** They are reported with the commit that follows them, because their own log may be archived. */
  private void addPrecedingDrops(Commit next, Kind kind) {
    var loss =
        new Loss(
            Kind.DROP_DEFINITION,
            next.database(),
            Optional.empty(),
            /* detail= */ "",
            /* rows= */ 0);
    for (Commit drop : definitionDrops.takeBefore(next.database(), next.time(), kind)) {
      unnamed.add(() -> name(drop, loss).map(found -> new Found(next.end(), found.accident())));
    }
  }

  private void addDatabases(Commit commit, List<CatalogReplay.Change> deletions) {
    for (CatalogReplay.Change change : deletions) {
      String name = change.before().map(CatalogRow::name).orElse("");
      var loss = new Loss(Kind.DROP_DATABASE, 0, Optional.empty(), /* detail= */ "", /* rows= */ 0);
      unnamed.add(() -> found(commit, loss, name, TableName.NONE, change.position()));
    }
  }

  private void addSchemas(Commit commit, OpenCatalogChanges.Work work) {
    var originals = new HashMap<Integer, CatalogRow>();
    for (CatalogReplay.Change change : work.changesOf(CatalogFiles.Kind.NAMESPACE)) {
      Optional<CatalogRow> schema =
          change.before().map(row -> originals.computeIfAbsent(row.oid(), _ -> row));
      if (change.operation() == CatalogReplay.Operation.DELETED
          && schema
              .filter(row -> commit.hasCreated(row) || row.name().startsWith("pg_"))
              .isEmpty()) {
        var name = new TableName(schema.map(CatalogRow::name).orElse(""), /* name= */ "");
        var loss =
            new Loss(
                Kind.DROP_SCHEMA,
                commit.database(),
                Optional.empty(),
                /* detail= */ "",
                /* rows= */ 0);
        unnamed.add(() -> found(commit, loss, databaseOf(commit, loss), name, commit.start()));
      }
    }
  }

  /** Truncating a partitioned table changes only its partitions, but locks it too. */
  private void addTruncatedParents(Commit commit, OpenCatalogChanges.Work work) {
    work.changesOf(CatalogFiles.Kind.CLASS)
        .forEach(change -> change.before().ifPresent(row -> work.locked.remove(row.oid())));
    tables.findBefore(commit.xid(), commit.database(), work.locked).stream()
        .filter(row -> row.isPartitionedTable(majorVersion) && row.xmin() != commit.xid())
        .forEach(row -> addTable(commit, Kind.TRUNCATE, Optional.of(row)));
  }

  private void addTable(Commit commit, Kind kind, Optional<CatalogRow> table) {
    addPrecedingDrops(commit, kind);
    var loss =
        new Loss(
            kind,
            commit.database(),
            table,
            /* detail= */ "",
            table.map(CatalogRow::estimatedRows).orElse(0L));
    unnamed.add(() -> name(commit, loss));
  }

  /**
   * A partition's column changes only together with that of its parent, which has the entry. A new
   * type changes no value unless a table is rewritten, which deletes its file.
   */
  private void addColumns(Commit commit, OpenCatalogChanges.Work work, Set<Integer> droppedFiles) {
    var droppedTables = new HashSet<Integer>();
    work.deletions(CatalogFiles.Kind.CLASS)
        .forEach(change -> change.before().ifPresent(row -> droppedTables.add(row.oid())));
    for (CatalogReplay.Change change : work.changesOf(CatalogFiles.Kind.ATTRIBUTE)) {
      int oid = change.after().orElseThrow().oid();
      String column = change.before().map(CatalogRow::name).orElse("");
      Kind kind =
          change.after().orElseThrow().isDroppedColumn() ? Kind.DROP_COLUMN : Kind.ALTER_COLUMN;
      if (droppedTables.contains(oid) || (kind == Kind.ALTER_COLUMN && droppedFiles.isEmpty())) {
        continue;
      }
      if (findTable(commit, commit.database(), oid)
          .filter(row -> !commit.hasCreated(row))
          .isPresent()) {
        addPrecedingDrops(commit, kind);
      }
      unnamed.add(() -> {
        Optional<CatalogRow> table = findTable(commit, commit.database(), oid);
        boolean isHarmless =
            table.isEmpty()
                ? oid != 0
                : !table.get().isUserTable(majorVersion)
                    || table.get().isPartition(majorVersion)
                    || commit.hasCreated(table.get());
        return isHarmless
            ? Optional.empty()
            : name(
                commit,
                new Loss(
                    kind,
                    commit.database(),
                    table,
                    column,
                    table.map(CatalogRow::estimatedRows).orElse(0L)));
      });
    }
  }

  /** The table's size is judged at once, because it may grow before the end of the read. */
  void addRowChange(Commit commit, OpenRowChanges.Tally change) {
    Optional<CatalogRow> owner = tables.findOwner(commit.xid(), change.file);
    if (rowChangesOfFile.getOrDefault(change.file, 0) >= MAX_ROW_CHANGES_OF_FILE
        || owner.filter(row -> !tables.isMostOf(row, change)).isPresent()) {
      return;
    }
    rowChangesOfFile.merge(change.file, 1, Integer::sum);
    int database = WalBlocks.databaseOf(change.file);
    unnamed.add(() -> {
      Optional<CatalogRow> known = owner.or(() -> tables.findOwner(commit.xid(), change.file));
      if (owner.isEmpty() && known.filter(row -> !tables.isMostOf(row, change)).isPresent()) {
        return Optional.empty();
      }
      Optional<CatalogRow> table = known.flatMap(row -> findTable(commit, database, row.oid()));
      return table.filter(commit::hasCreated).isPresent()
          ? Optional.empty()
          : name(commit, new Loss(change.kind, database, table, /* detail= */ "", change.rows));
    });
  }

  private Optional<CatalogRow> findTable(Commit commit, int database, int oid) {
    return tables.findBefore(commit.xid(), database, Set.of(oid)).stream().findFirst();
  }

  private Optional<Found> name(Commit commit, Loss loss) {
    TableName table =
        loss.table()
            .map(row -> new TableName(schemaOf(row, commit, loss.database()), row.name()))
            .orElse(TableName.NONE);
    return found(commit, loss, databaseOf(commit, loss), table, commit.start());
  }

  private static Optional<Found> found(
      Commit commit, Loss loss, String database, TableName table, long target) {
    return Optional.of(
        new Found(
            commit.end(),
            new Accident(
                commit.time(),
                loss.kind(),
                database,
                table,
                Integer.toUnsignedString(commit.xid()),
                WalRecords.formatPosition(target),
                loss.detail(),
                loss.rows())));
  }

  private String databaseOf(Commit commit, Loss loss) {
    return nameBefore(commit, CatalogFiles.SHARED, CatalogFiles.Kind.DATABASE, loss.database())
        .orElse("");
  }

  /** The catalog's file is gone if the database was dropped just after the table. */
  private String schemaOf(CatalogRow table, Commit commit, int database) {
    return nameBefore(commit, database, CatalogFiles.Kind.NAMESPACE, table.namespace())
        .orElse(table.namespace() == PUBLIC_SCHEMA ? "public" : "");
  }

  private Optional<String> nameBefore(
      Commit commit, int database, CatalogFiles.Kind catalog, int oid) {
    return names.findBefore(commit.xid(), database, catalog, Set.of(oid)).stream()
        .map(CatalogRow::name)
        .findFirst();
  }
}
