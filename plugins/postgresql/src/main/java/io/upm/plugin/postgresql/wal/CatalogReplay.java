package io.upm.plugin.postgresql.wal;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Replays the WAL of the catalogs with names in memory, because a record names an old row only by
 * its place. The first change of a page after a checkpoint logs the whole page, and UPM keeps
 * {@code full_page_writes} on. So only the rows that were logged since the last checkpoint are
 * needed. The records are described in heapam_xlog.h.
 */
final class CatalogReplay {
  static final int RM_HEAP = 10;

  /** They take about 4 MB. Other rows are looked up in the catalog's file. */
  private static final int MAX_ROWS = 16_000;

  private static final int OPERATION_MASK = 0x70;
  private static final int INSERT = 0x00;
  private static final int DELETE = 0x10;
  private static final int UPDATE = 0x20;
  private static final int HOT_UPDATE = 0x40;
  private static final int IN_PLACE = 0x70;
  private static final int OLD_ITEM = 4;
  private static final int UPDATE_FLAGS = 7;
  private static final int NEW_ITEM = 12;
  private static final int HAS_PREFIX = 0x20;
  private static final int HAS_SUFFIX = 0x40;

  private final CatalogFiles files;
  private final CatalogNames names;
  private final int majorVersion;
  private final SequencedMap<Slot, Logged> rows = new LinkedHashMap<>();

  private record Slot(long file, int block, int item) {
    Slot(WalBlocks.Block block, int item) {
      this(block.file(), block.number(), item);
    }
  }

  private record Logged(CatalogRow row, long position) {}

  enum Operation {
    INSERTED,
    UPDATED,
    DELETED
  }

  /**
   * A change of one row. A version that it should have is empty if it is unknown.
   *
   * @param position where a restore must stop to exclude it
   */
  record Change(
      long position,
      CatalogFiles.Kind catalog,
      Operation operation,
      Optional<CatalogRow> before,
      Optional<CatalogRow> after) {}

  /** Where DROP DATABASE has marked each database as invalid, which no rollback undoes. */
  private final Map<Integer, Long> invalidations = new HashMap<>();

  CatalogReplay(CatalogFiles files, CatalogNames names, int majorVersion) {
    this.files = files;
    this.names = names;
    this.majorVersion = majorVersion;
  }

  /** Applies a record whose first block belongs to a catalog. */
  Optional<Change> apply(WalRecords.Entry entry, CatalogFiles.Kind catalog) {
    WalBlocks parsed = WalBlocks.parse(entry);
    for (WalBlocks.Block block : parsed.blocks()) {
      block
          .image()
          .ifPresent(image ->
              CatalogRow.allOf(image.restore())
                  .forEach((item, row) -> keep(new Slot(block, item), row, catalog, entry)));
    }
    if (entry.resourceManager() != RM_HEAP) {
      return Optional.empty();
    }
    int operation = entry.info() & OPERATION_MASK;
    if (operation == IN_PLACE && catalog == CatalogFiles.Kind.DATABASE) {
      followInvalidation(parsed, entry);
    }
    return switch (operation) {
      case INSERT -> Optional.of(insert(parsed, catalog, entry));
      case UPDATE, HOT_UPDATE -> Optional.of(update(parsed, catalog, entry));
      case DELETE -> Optional.of(delete(parsed, catalog, entry));
      default -> Optional.empty();
    };
  }

  void forgetBefore(long redoPosition) {
    // A row that was logged before the redo point is logged again before its page changes.
    rows.values().removeIf(logged -> logged.position() < redoPosition);
  }

  private Change insert(WalBlocks parsed, CatalogFiles.Kind catalog, WalRecords.Entry entry) {
    WalBlocks.Block block = parsed.blocks().getFirst();
    var slot = new Slot(block, parsed.mainData().getChar(0));
    if (block.image().isEmpty()) {
      CatalogRow.ofLogged(
              entry.xid(),
              block.data(),
              /* old= */ Optional.empty(),
              /* prefix= */ 0,
              /* suffix= */ 0)
          .ifPresent(row -> keep(slot, row, catalog, entry));
    }
    if (catalog == CatalogFiles.Kind.CLASS) {
      rowAt(slot).ifPresent(row -> files.followRewrite(WalBlocks.databaseOf(block.file()), row));
    }
    return new Change(entry.start(), catalog, Operation.INSERTED, Optional.empty(), rowAt(slot));
  }

  private Change update(WalBlocks parsed, CatalogFiles.Kind catalog, WalRecords.Entry entry) {
    Optional<CatalogRow> old = oldRow(parsed, entry);
    WalBlocks.Block block = parsed.blocks().getFirst();
    var slot = new Slot(block, parsed.mainData().getChar(NEW_ITEM));
    if (block.image().isEmpty()) {
      int flags = parsed.mainData().get(UPDATE_FLAGS);
      int prefix = (flags & HAS_PREFIX) == 0 ? 0 : block.data().getChar();
      int suffix = (flags & HAS_SUFFIX) == 0 ? 0 : block.data().getChar();
      rows.remove(slot);
      CatalogRow.ofLogged(entry.xid(), block.data(), old, prefix, suffix)
          .ifPresent(row -> keep(slot, row, catalog, entry));
    }
    return new Change(entry.start(), catalog, Operation.UPDATED, old, rowAt(slot));
  }

  private Change delete(WalBlocks parsed, CatalogFiles.Kind catalog, WalRecords.Entry entry) {
    Optional<CatalogRow> old = oldRow(parsed, entry);
    long position =
        old.filter(_ -> catalog == CatalogFiles.Kind.DATABASE)
            .map(row -> invalidations.remove(row.oid()))
            .orElse(entry.start());
    return new Change(position, catalog, Operation.DELETED, old, Optional.empty());
  }

  private void followInvalidation(WalBlocks parsed, WalRecords.Entry entry) {
    WalBlocks.Block block = parsed.blocks().getFirst();
    var slot = new Slot(block, parsed.mainData().getChar(0));
    if (block.image().isEmpty()) {
      keep(
          slot,
          CatalogRow.ofColumns(
              rowAt(slot).map(CatalogRow::xmin).orElse(CatalogRow.FROZEN), block.data()),
          CatalogFiles.Kind.DATABASE,
          entry);
    }
    rowAt(slot)
        .filter(CatalogRow::isInvalidDatabase)
        .ifPresent(row -> invalidations.putIfAbsent(row.oid(), entry.start()));
  }

  /** A page in the file that is newer than the record may have another row in that place. */
  private Optional<CatalogRow> oldRow(WalBlocks parsed, WalRecords.Entry entry) {
    var slot = new Slot(parsed.blocks().getLast(), parsed.mainData().getChar(OLD_ITEM));
    return rowAt(slot)
        .or(() ->
            files
                .readPage(slot.file(), slot.block())
                .flatMap(page ->
                    Optional.ofNullable(CatalogRow.allOf(page).get(slot.item()))
                        .filter(row ->
                            row.xmax() == entry.xid()
                                || (row.xmax() == 0 && positionOf(page) <= entry.start()))));
  }

  private static long positionOf(ByteBuffer page) {
    return (long) page.getInt(0) << Integer.SIZE
        | Integer.toUnsignedLong(page.getInt(Integer.BYTES));
  }

  private Optional<CatalogRow> rowAt(Slot slot) {
    return Optional.ofNullable(rows.get(slot)).map(Logged::row);
  }

  private void keep(Slot slot, CatalogRow row, CatalogFiles.Kind catalog, WalRecords.Entry entry) {
    rows.putLast(slot, new Logged(row, entry.start()));
    if (rows.size() > MAX_ROWS) {
      rows.pollFirstEntry();
    }
    if (catalog != CatalogFiles.Kind.CLASS || row.isPartitionedTable(majorVersion)) {
      names.add(WalBlocks.databaseOf(slot.file()), catalog, row);
    }
  }
}
