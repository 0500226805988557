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
  static final int RM_HEAP2 = 9;
  static final int RM_HEAP = 10;

  /** They take about 4 MB. Other rows are looked up in the catalog's file. */
  private static final int MAX_ROWS = 16_000;

  static final int OPERATION_MASK = 0x70;
  static final int DELETE = 0x10;
  static final int UPDATE = 0x20;
  static final int HOT_UPDATE = 0x40;

  private static final int INSERT = 0x00;
  private static final int MULTI_INSERT = 0x50;
  private static final int INITIALIZES_PAGE = 0x80;
  private static final int ROW_COUNT = 2;
  private static final int FIRST_ITEM = 4;
  private static final int LOGGED_HEADER = 5;
  private static final int IN_PLACE = 0x70;
  private static final int OLD_ITEM = 4;
  private static final int UPDATE_FLAGS = 7;
  private static final int NEW_ITEM = 12;
  private static final int HAS_PREFIX = 0x20;
  private static final int HAS_SUFFIX = 0x40;

  private final CatalogFiles files;
  private final Listener listener;
  private final SequencedMap<Slot, Logged> rows = new LinkedHashMap<>();

  private record Slot(long file, int block, int item) {
    Slot(WalBlocks.Block block, int item) {
      this(block.file(), block.number(), item);
    }
  }

  private record Logged(CatalogRow row, long position) {}

  /** Gets each row version that the WAL has. */
  interface Listener {
    void accept(int database, CatalogFiles.Kind catalog, CatalogRow row);
  }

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

  CatalogReplay(CatalogFiles files, Listener listener) {
    this.files = files;
    this.listener = listener;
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
    int operation = entry.info() & OPERATION_MASK;
    if (entry.resourceManager() == RM_HEAP2 && operation == MULTI_INSERT) {
      insertSeveral(parsed, catalog, entry);
    }
    if (entry.resourceManager() != RM_HEAP) {
      return Optional.empty();
    }
    if (operation == IN_PLACE) {
      updateInPlace(parsed, catalog, entry);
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

  /** The server inserts a new table's columns in this way. */
  private void insertSeveral(WalBlocks parsed, CatalogFiles.Kind catalog, WalRecords.Entry entry) {
    WalBlocks.Block block = parsed.blocks().getFirst();
    ByteBuffer data = block.data();
    for (int index = 0;
        block.image().isEmpty() && index < parsed.mainData().getChar(ROW_COUNT);
        index++) {
      int item =
          (entry.info() & INITIALIZES_PAGE) != 0
              ? index + 1
              : parsed.mainData().getChar(FIRST_ITEM + index * Short.BYTES);
      int bytes = LOGGED_HEADER + data.position(data.position() + data.position() % 2).getChar();
      CatalogRow.ofLogged(
              entry.xid(),
              data.slice(data.position(), bytes),
              /* old= */ Optional.empty(),
              /* prefix= */ 0,
              /* suffix= */ 0)
          .ifPresent(row -> keep(new Slot(block, item), row, catalog, entry));
      data.position(data.position() + bytes);
    }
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
      if (old.isEmpty() && catalog == CatalogFiles.Kind.ATTRIBUTE) {
        // The changed bytes still show a drop, but they are no row to keep.
        return new Change(
            entry.start(),
            catalog,
            Operation.UPDATED,
            old,
            CatalogRow.ofLogged(
                entry.xid(), block.data(), Optional.of(CatalogRow.BLANK), prefix, suffix));
      }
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

  /** It invalidates a database, or stores the statistics of a table. */
  private void updateInPlace(WalBlocks parsed, CatalogFiles.Kind catalog, WalRecords.Entry entry) {
    WalBlocks.Block block = parsed.blocks().getFirst();
    var slot = new Slot(block, parsed.mainData().getChar(0));
    if (block.image().isEmpty()) {
      keep(
          slot,
          CatalogRow.ofColumns(
              rowAt(slot).map(CatalogRow::xmin).orElse(CatalogRow.FROZEN), block.data()),
          catalog,
          entry);
    }
    rowAt(slot)
        .filter(row -> catalog == CatalogFiles.Kind.DATABASE && row.isInvalidDatabase())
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
    listener.accept(WalBlocks.databaseOf(slot.file()), catalog, row);
  }
}
