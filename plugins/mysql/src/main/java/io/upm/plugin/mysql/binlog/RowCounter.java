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

  private final Map<Long, MappedTable> tables = new HashMap<>();
  private final List<ChangedTable> changed = new ArrayList<>();
  private final Map<LoggedTable, ChangedTable> byName = new HashMap<>();
  private @Nullable CompressedTransactions compressed;

  /** A table's exact name. */
  public record LoggedTable(String database, String name) {}

  /** What the current transaction has done to a table. */
  public static final class ChangedTable {
    private final LoggedTable table;
    private long inserted;
    private long updated;
    private long deleted;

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
    int count = table.layout.countRows(type, in, end);
    ChangedTable rows = table.rows;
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
