package io.upm.plugin.postgresql.wal;

import io.upm.spi.capability.Accident;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the committed accidents and the restore points in consecutive WAL segments. It has all
 * names if it starts before the checkpoint that precedes them; see {@link CatalogReplay}. Not
 * thread-safe.
 */
public final class WalAccidentScan {
  private static final int RM_XLOG = 0;
  private static final int RM_RELMAP = 7;
  private static final int SHUTDOWN_CHECKPOINT = 0x00;
  private static final int ONLINE_CHECKPOINT = 0x10;
  private static final int RESTORE_POINT = 0x70;

  /**
   * Those of pg_attrdef, pg_constraint, pg_trigger and pg_policy, until VACUUM FULL rewrites them.
   */
  private static final Set<Integer> DEFINITION_FILES = Set.of(2604, 2606, 2620, 3256);

  private final int majorVersion;
  private final WalRecords records;
  private final CatalogFiles files;
  private final CatalogNames names;
  private final TableRows tables;
  private final CatalogReplay catalogs;

  /** The many rows of pg_attribute must not push those of the other catalogs out of memory. */
  private final CatalogReplay columns;

  private final OpenCatalogChanges open = new OpenCatalogChanges();
  private final OpenRowChanges openRows = new OpenRowChanges();
  private final CommitAccidents accidents;

  /**
   * An accident, whose target is a position. A transaction id wouldn't do, because DROP DATABASE
   * destroys the database before it commits.
   *
   * @param end the position after its commit
   */
  public record Found(long end, Accident accident) {}

  /**
   * @param start the start of a segment
   */
  public WalAccidentScan(Path data, int majorVersion, long start, long segmentBytes) {
    this.majorVersion = majorVersion;
    this.files = new CatalogFiles(data);
    this.names = new CatalogNames(files, CatalogRow::oid);
    this.tables = new TableRows(files, majorVersion);
    this.catalogs = new CatalogReplay(files, this::keepName);
    this.columns = new CatalogReplay(files, (_, _, _) -> {});
    this.accidents = new CommitAccidents(names, tables, majorVersion);
    this.records = new WalRecords(start, segmentBytes, new NeededRecords());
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
    tables.forgetSizes();
    records.read(segment, limit, this::visit);
    return accidents.take();
  }

  private void keepName(int database, CatalogFiles.Kind catalog, CatalogRow row) {
    if (catalog == CatalogFiles.Kind.CLASS) {
      tables.add(database, row);
    } else {
      names.add(database, catalog, row);
    }
  }

  /**
   * Counts the changes of users' rows, so that the reader can jump over them. It runs for each
   * record, and an agent's Java inlines only the smallest methods, so the usual path has few calls.
   */
  private final class NeededRecords implements WalRecords.Filter {
    @Override
    public boolean isNeeded(int resourceManager, int info, byte[] bytes, int body) {
      if (resourceManager == CatalogReplay.RM_HEAP) {
        long file = WalBlocks.firstFile(bytes, body);
        if (file == WalBlocks.NO_FILE) {
          return false;
        }
        if (files.isCatalog(file)) {
          return true;
        }
        if (OpenRowChanges.changesRow(info)) {
          followRow(WalRecords.xidOf(bytes, body), info, file, bytes, body);
        }
        return false;
      }
      if (resourceManager == CatalogReplay.RM_HEAP2 || resourceManager == RM_XLOG) {
        long file = WalBlocks.firstFile(bytes, body);
        return file == WalBlocks.NO_FILE ? resourceManager == RM_XLOG : files.isCatalog(file);
      }
      if (resourceManager == WalTransactionEnd.RM_XACT) {
        return !WalTransactionEnd.isPlainCommit(info)
            || openRows.keepsIf(WalRecords.xidOf(bytes, body), tables::mayBeMostOfTable);
      }
      return resourceManager == StandbyRecord.RM_STANDBY || resourceManager == RM_RELMAP;
    }
  }

  private void followRow(int xid, int info, long file, byte[] bytes, int body) {
    if (Integer.compareUnsigned((int) file, CatalogRow.FIRST_USER_OID) >= 0) {
      openRows.count(xid, info, file, bytes, body);
    } else if ((info & CatalogReplay.OPERATION_MASK) == CatalogReplay.DELETE
        && DEFINITION_FILES.contains((int) file)) {
      open.addDefinitionDrop(xid);
    }
  }

  private static boolean mayHaveHeapPage(int resourceManager) {
    return resourceManager == CatalogReplay.RM_HEAP
        || resourceManager == CatalogReplay.RM_HEAP2
        || resourceManager == RM_XLOG;
  }

  private boolean visit(WalRecords.Entry entry) {
    if (WalTransactionEnd.isOne(entry)) {
      endTransaction(entry);
    } else if (entry.resourceManager() == RM_XLOG
        && (entry.info() == SHUTDOWN_CHECKPOINT || entry.info() == ONLINE_CHECKPOINT)) {
      catalogs.forgetBefore(entry.mainData().getLong());
      columns.forgetBefore(entry.mainData().getLong());
    } else if (entry.resourceManager() == RM_XLOG && entry.info() == RESTORE_POINT) {
      ByteBuffer data = entry.mainData();
      Instant time = WalTransactionEnd.readTime(data);
      String name = StandardCharsets.UTF_8.decode(data).toString().split("\0", -1)[0];
      accidents.addRestorePoint(name, time, entry.start(), entry.end());
    } else if (mayHaveHeapPage(entry.resourceManager()) && entry.body().hasRemaining()) {
      visitPage(entry);
    } else if (entry.resourceManager() == StandbyRecord.RM_STANDBY) {
      StandbyRecord.forEachLock(entry, open::addLock);
      StandbyRecord.oldestRunningXid(entry).ifPresent(open::removeBefore);
      StandbyRecord.oldestRunningXid(entry).ifPresent(openRows::removeBefore);
    } else if (entry.resourceManager() == RM_RELMAP) {
      open.addMapChange(entry.xid());
    }
    return true;
  }

  private void visitPage(WalRecords.Entry entry) {
    byte[] bytes = entry.body().array();
    long file = WalBlocks.firstFile(bytes, entry.body().arrayOffset());
    if (!files.isCatalog(file)) {
      if (entry.resourceManager() == CatalogReplay.RM_HEAP
          && file != WalBlocks.NO_FILE
          && OpenRowChanges.changesRow(entry.info())) {
        followRow(entry.xid(), entry.info(), file, bytes, entry.body().arrayOffset());
      }
      return;
    }
    CatalogFiles.Kind catalog = files.kindOf(file).orElseThrow();
    (catalog == CatalogFiles.Kind.ATTRIBUTE
            ? columns.apply(entry, catalog).filter(this::dropsOrRetypesColumn)
            : catalogs.apply(entry, catalog))
        .ifPresent(change -> open.add(entry.xid(), change));
  }

  private boolean dropsOrRetypesColumn(CatalogReplay.Change change) {
    if (change.operation() != CatalogReplay.Operation.UPDATED
        || change.before().filter(CatalogRow::isDroppedColumn).isPresent()) {
      return false;
    }
    return change
        .after()
        .filter(after ->
            after.isDroppedColumn()
                || change
                    .before()
                    .filter(old -> old.columnType(majorVersion) != after.columnType(majorVersion))
                    .isPresent())
        .isPresent();
  }

  private void endTransaction(WalRecords.Entry entry) {
    WalTransactionEnd end = WalTransactionEnd.parse(entry);
    int xid = end.topLevelXid(majorVersion);
    var xids = new HashSet<>(end.xids());
    xids.add(xid);
    OpenCatalogChanges.Work work = open.remove(xids);
    List<OpenRowChanges.Tally> rowChanges = openRows.remove(xids);
    boolean hasDdl =
        work.hasChangedCatalog || work.hasDroppedDefinition || !end.droppedFiles().isEmpty();
    if (!WalTransactionEnd.isCommit(entry)) {
      if (hasDdl) {
        xids.forEach(names::markAborted);
        xids.forEach(tables::markAborted);
      }
      return;
    }
    var commit =
        new CommitAccidents.Commit(
            xid, xids, end.database(), end.time(), entry.start(), entry.end());
    if (hasDdl) {
      files.forget(end.database(), end.droppedFiles());
      accidents.addCatalogChanges(commit, work, end.droppedFiles());
      work.deletions(CatalogFiles.Kind.DATABASE)
          .forEach(change -> change.before().ifPresent(row -> files.forgetDatabase(row.oid())));
    }
    rowChanges.forEach(change -> accidents.addRowChange(commit, change));
  }
}
