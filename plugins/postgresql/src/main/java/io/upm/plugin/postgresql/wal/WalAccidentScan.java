package io.upm.plugin.postgresql.wal;

import io.upm.records.recovery.Accident;
import io.upm.records.recovery.TableName;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Finds the committed drops and truncations in consecutive WAL segments. It has all names if it
 * starts before the checkpoint that precedes them; see {@link CatalogReplay}. Not thread-safe.
 */
public final class WalAccidentScan {
  private static final int RM_XLOG = 0;
  private static final int RM_RELMAP = 7;
  private static final int RM_HEAP2 = 9;
  private static final int SHUTDOWN_CHECKPOINT = 0x00;
  private static final int ONLINE_CHECKPOINT = 0x10;
  private static final int PUBLIC_SCHEMA = 2200;

  private final int majorVersion;
  private final WalRecords records;
  private final CatalogFiles files;
  private final CatalogNames names;
  private final CatalogReplay catalogs;
  private final OpenCatalogChanges open = new OpenCatalogChanges();

  /** They get their names at the end of a read, because a later record may have the only copy. */
  private final List<Supplier<Found>> unnamed = new ArrayList<>();

  /**
   * An accident, whose target is a position. A transaction id wouldn't do, because DROP DATABASE
   * destroys the database before it commits.
   *
   * @param end the position after its commit
   */
  public record Found(long end, Accident accident) {}

  private record Commit(int xid, int database, Instant time, long start, long end) {
    Found found(Accident.Kind kind, String databaseName, TableName table, long target) {
      return new Found(
          end,
          new Accident(
              time,
              kind,
              databaseName,
              table,
              Integer.toUnsignedString(xid),
              WalRecords.formatPosition(target)));
    }
  }

  /**
   * @param start the start of a segment
   */
  public WalAccidentScan(Path data, int majorVersion, long start, long segmentBytes) {
    this.majorVersion = majorVersion;
    this.files = new CatalogFiles(data);
    this.names = new CatalogNames(files);
    this.catalogs = new CatalogReplay(files, names, majorVersion);
    this.records = new WalRecords(start, segmentBytes, this::isNeeded);
  }

  /** Returns how far it has read. */
  public long position() {
    return records.position();
  }

  /** Whether it has found the end of the valid WAL. */
  public boolean hasEnded() {
    return records.hasEnded();
  }

  /** Continues in the segment with the current position, at most up to a flushed position. */
  public List<Found> read(Path segment, long limit) throws IOException {
    records.read(segment, limit, this::visit);
    List<Found> found = unnamed.stream().map(Supplier::get).toList();
    unnamed.clear();
    return found;
  }

  private boolean isNeeded(int resourceManager, int info, byte[] bytes, int body) {
    if (mayHaveHeapPage(resourceManager)) {
      long file = WalBlocks.firstFile(bytes, body);
      return file == WalBlocks.NO_FILE ? resourceManager == RM_XLOG : files.isCatalog(file);
    }
    return resourceManager == StandbyRecord.RM_STANDBY
        || resourceManager == RM_RELMAP
        || (resourceManager == WalTransactionEnd.RM_XACT && !WalTransactionEnd.isPlainCommit(info));
  }

  private static boolean mayHaveHeapPage(int resourceManager) {
    return resourceManager == CatalogReplay.RM_HEAP
        || resourceManager == RM_HEAP2
        || resourceManager == RM_XLOG;
  }

  private boolean visit(WalRecords.Entry entry) {
    if (WalTransactionEnd.isOne(entry)) {
      endTransaction(entry);
    } else if (entry.resourceManager() == RM_XLOG
        && (entry.info() == SHUTDOWN_CHECKPOINT || entry.info() == ONLINE_CHECKPOINT)) {
      catalogs.forgetBefore(entry.mainData().getLong());
    } else if (mayHaveHeapPage(entry.resourceManager()) && entry.body().hasRemaining()) {
      long file = WalBlocks.firstFile(entry.body().array(), entry.body().arrayOffset());
      if (files.isCatalog(file)) {
        catalogs
            .apply(entry, files.kindOf(file).orElseThrow())
            .ifPresent(change -> open.add(entry.xid(), change));
      }
    } else if (entry.resourceManager() == StandbyRecord.RM_STANDBY) {
      StandbyRecord.forEachLock(entry, open::addLock);
      StandbyRecord.oldestRunningXid(entry).ifPresent(open::removeBefore);
    } else if (entry.resourceManager() == RM_RELMAP) {
      open.addMapChange(entry.xid());
    }
    return true;
  }

  private void endTransaction(WalRecords.Entry entry) {
    WalTransactionEnd end = WalTransactionEnd.parse(entry);
    var commit =
        new Commit(
            end.topLevelXid(majorVersion), end.database(), end.time(), entry.start(), entry.end());
    var xids = new HashSet<>(end.xids());
    xids.add(commit.xid());
    OpenCatalogChanges.Work work = open.remove(xids);
    if (!work.hasChangedCatalog && end.droppedFiles().isEmpty()) {
      return;
    }
    if (!WalTransactionEnd.isCommit(entry)) {
      xids.forEach(names::markAborted);
      return;
    }
    files.forget(end.database(), end.droppedFiles());
    reportDatabases(commit, work.changes);
    LostTables lost =
        LostTables.of(
            work.changes.stream()
                .filter(change -> change.catalog() == CatalogFiles.Kind.CLASS)
                .toList(),
            xids,
            end.droppedFiles(),
            majorVersion);
    if (lost.tables().containsValue(Accident.Kind.TRUNCATE)) {
      reportPartitionedTables(commit, work);
    }
    // The server drops partitions before their parent, but users are offered the first entry.
    List.copyOf(lost.tables().entrySet()).reversed().stream()
        .filter(table -> table.getKey().isPartitionedTable(majorVersion))
        .forEach(table -> reportTable(commit, table.getValue(), Optional.of(table.getKey())));
    lost.tables().entrySet().stream()
        .filter(table -> !table.getKey().isPartitionedTable(majorVersion))
        .forEach(table -> reportTable(commit, table.getValue(), Optional.of(table.getKey())));
    lost.unknown().forEach(kind -> reportTable(commit, kind, Optional.empty()));
    if (!end.droppedFiles().isEmpty() && (work.isIncomplete || !work.hasChangedCatalog)) {
      reportTable(commit, Accident.Kind.DROP_TABLE, Optional.empty());
    }
  }

  private void reportDatabases(Commit commit, List<CatalogReplay.Change> changes) {
    for (CatalogReplay.Change change : changes) {
      if (change.catalog() == CatalogFiles.Kind.DATABASE
          && change.operation() == CatalogReplay.Operation.DELETED) {
        unnamed.add(() ->
            commit.found(
                Accident.Kind.DROP_DATABASE,
                change.before().map(CatalogRow::name).orElse(""),
                TableName.NONE,
                change.position()));
        change.before().ifPresent(row -> files.forgetDatabase(row.oid()));
      }
    }
  }

  /** Truncating a partitioned table changes only its partitions, but locks it too. */
  private void reportPartitionedTables(Commit commit, OpenCatalogChanges.Work work) {
    work.changes.forEach(change -> change.before().ifPresent(row -> work.locked.remove(row.oid())));
    names.findBefore(commit.xid(), commit.database(), CatalogFiles.Kind.CLASS, work.locked).stream()
        .filter(row -> row.isPartitionedTable(majorVersion) && row.xmin() != commit.xid())
        .forEach(row -> reportTable(commit, Accident.Kind.TRUNCATE, Optional.of(row)));
  }

  private void reportTable(Commit commit, Accident.Kind kind, Optional<CatalogRow> table) {
    unnamed.add(() ->
        commit.found(
            kind,
            nameBefore(commit, CatalogFiles.SHARED, CatalogFiles.Kind.DATABASE, commit.database())
                .orElse(""),
            table
                .map(row -> new TableName(schemaOf(row, commit), row.name()))
                .orElse(TableName.NONE),
            commit.start()));
  }

  /** The catalog's file is gone if the database was dropped just after the table. */
  private String schemaOf(CatalogRow table, Commit commit) {
    return nameBefore(commit, commit.database(), CatalogFiles.Kind.NAMESPACE, table.namespace())
        .orElse(table.namespace() == PUBLIC_SCHEMA ? "public" : "");
  }

  private Optional<String> nameBefore(
      Commit commit, int database, CatalogFiles.Kind catalog, int oid) {
    return names.findBefore(commit.xid(), database, catalog, Set.of(oid)).stream()
        .map(CatalogRow::name)
        .findFirst();
  }
}
