package io.upm.plugin.mysql.binlog;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Counts the rows that each transaction of one binary log file changes in each table. Not
 * thread-safe.
 */
public final class RowCounter {
  private static final int TABLE_ID_BYTES = 6;

  /** A table gets a new id whenever the server reloads its definition. */
  private static final int MAX_CACHED_TABLES = 500;

  /**
   * The server starts another event at 8 KiB, so all but the last of a statement have this size.
   */
  private static final int LARGE_EVENT_BYTES = 4 << 10;

  private final LargeUpdates largeUpdates;
  private final Map<Long, MappedTable> tables = new HashMap<>();
  private final List<ChangedTable> changed = new ArrayList<>();
  private final Map<LoggedTable, ChangedTable> byName = new HashMap<>();
  private @Nullable CompressedTransactions compressed;

  /** How to treat the large events of updates, whose rows cost the most to count. */
  public enum LargeUpdates {
    COUNTED,
    /** They count as the maximum number of rows that fit into them. */
    SKIPPED
  }

  public RowCounter(LargeUpdates largeUpdates) {
    this.largeUpdates = largeUpdates;
  }

  /** A table's exact name. */
  public record LoggedTable(String database, String name) {}

  /** What the current transaction has done to a table. */
  public static final class ChangedTable {
    private final LoggedTable table;
    private long inserted;
    private long updated;
    private long deleted;
    private boolean hasSkippedUpdates;

    private ChangedTable(LoggedTable table) {
      this.table = table;
    }

    public LoggedTable table() {
      return table;
    }

    public long inserted() {
      return inserted;
    }

    public long updated() {
      return updated;
    }

    /** Whether {@link #updated} is only an upper bound. */
    public boolean hasSkippedUpdates() {
      return hasSkippedUpdates;
    }

    public long deleted() {
      return deleted;
    }
  }

  private record MappedTable(RowLayout layout, ChangedTable rows) {}

  /** Forgets the previous transaction's counts. */
  public void startTransaction() {
    for (ChangedTable rows : changed) {
      rows.inserted = 0;
      rows.updated = 0;
      rows.deleted = 0;
      rows.hasSkippedUpdates = false;
    }
    changed.clear();
    if (tables.size() > MAX_CACHED_TABLES) {
      forgetTables();
    }
  }

  /** Is for the time between two transactions, each of which maps its own tables. */
  public void forgetTables() {
    tables.clear();
    byName.clear();
  }

  /** Returns the counts so far, which are valid until the next transaction starts. */
  public List<ChangedTable> changedTables() {
    return changed;
  }

  /**
   * Reads as much as it needs of an event whose header was just read.
   *
   * @throws IOException if it is damaged, or has an unknown format
   */
  public void read(LogEvent event, LogInput in, int checksumBytes) throws IOException {
    switch (event.type()) {
      case LogEvent.TABLE -> mapTable(in);
      case LogEvent.WRITE_ROWS,
          LogEvent.UPDATE_ROWS,
          LogEvent.PARTIAL_UPDATE_ROWS,
          LogEvent.DELETE_ROWS ->
          countRows(event.type(), in, event.end() - checksumBytes);
      case LogEvent.COMPRESSED -> {
        if (compressed == null) {
          compressed = new CompressedTransactions();
        }
        compressed.read(in, this::readDecompressed);
      }
      default -> {}
    }
  }

  private void readDecompressed(LogInput in, long end) throws IOException {
    while (in.position() < end) {
      LogEvent event = in.readEvent();
      if (event.type() == LogEvent.COMPRESSED) {
        throw new IOException("it has a compressed transaction within another");
      }
      read(event, in, /* checksumBytes= */ 0);
      in.skipTo(event.end());
    }
  }

  private void mapTable(LogInput in) throws IOException {
    Long id = in.readNumber(TABLE_ID_BYTES);
    if (!tables.containsKey(id)) {
      var layout = new RowLayout(in);
      var name = new LoggedTable(layout.database(), layout.table());
      tables.put(id, new MappedTable(layout, byName.computeIfAbsent(name, ChangedTable::new)));
    }
  }

  private void countRows(int type, LogInput in, long end) throws IOException {
    MappedTable table = tables.get(in.readNumber(TABLE_ID_BYTES));
    if (table == null) {
      throw new IOException("it has rows of an unknown table");
    }
    ChangedTable rows = table.rows;
    long count;
    if (largeUpdates == LargeUpdates.SKIPPED
        && type == LogEvent.UPDATE_ROWS
        && end - in.position() >= LARGE_EVENT_BYTES) {
      count = table.layout.maxUpdatedRows(in, end);
      rows.hasSkippedUpdates = true;
    } else {
      count = table.layout.countRows(type, in, end);
    }
    if (count > 0 && rows.inserted + rows.updated + rows.deleted == 0) {
      changed.add(rows);
    }
    switch (type) {
      case LogEvent.WRITE_ROWS -> rows.inserted += count;
      case LogEvent.DELETE_ROWS -> rows.deleted += count;
      default -> rows.updated += count;
    }
  }
}
