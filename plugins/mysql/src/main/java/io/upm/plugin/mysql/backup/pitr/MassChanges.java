package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.mysql.binlog.RowCounter.ChangedTable;
import io.upm.plugin.mysql.binlog.RowCounter.LoggedTable;
import io.upm.records.recovery.Accident;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/**
 * Decides which transactions have updated or deleted at least half of a table.
 *
 * <p>The statistics have a table's size of today. Its size before a transaction is that, minus what
 * the logs have added since. So a transaction is judged at the end of its file, and files are read
 * with the newest first. Each doubt makes the table smaller, and so lists the transaction.
 */
final class MassChanges {
  /** InnoDB's estimates come from a sample. */
  private static final double TRUSTED_SHARE = 0.9;

  private static final int MAX_CANDIDATES = 4000;
  private static final int MAX_TABLES = 10_000;

  private final ToLongFunction<LoggedTable> statistics;
  private final Map<LoggedTable, Size> sizes = new HashMap<>();
  private final List<Candidate> candidates = new ArrayList<>();

  /** Growth is the number of inserted rows minus that of the deleted ones. */
  private static final class Size {
    private long estimate = -1;
    private long growthInLaterFiles;
    private long growthInFile;
  }

  /**
   * @param growthBefore the table's growth from the start of the file to this change
   */
  private record Candidate(Accident accident, Size size, long growthBefore) {
    double shareOfTable() {
      long growthSince = size.growthInLaterFiles + size.growthInFile - growthBefore;
      return accident.rows() / Math.max(TRUSTED_SHARE * size.estimate - growthSince, 1);
    }
  }

  /** Creates an entry for the current transaction. */
  interface Entries {
    Accident of(Accident.Kind kind, LoggedTable table, long rows);
  }

  /**
   * @param statistics returns a table's current rows, or 0 if it is unknown; asked once per table
   */
  MassChanges(ToLongFunction<LoggedTable> statistics) {
    this.statistics = statistics;
  }

  /** Adds what the file's next transaction has done to a table. */
  void add(ChangedTable rows, Entries entries, Consumer<Accident> found) {
    if (rows.inserted() == rows.deleted()
        && Math.max(rows.updated(), rows.deleted()) < Accident.MIN_CHANGED_ROWS) {
      return;
    }
    Size size = sizeOf(rows.table());
    // The statistics may still count the rows that it has deleted, so those aren't added back.
    size.growthInFile -= rows.deleted();
    addCandidate(Accident.Kind.UPDATE, rows.table(), rows.updated(), size, entries);
    addCandidate(Accident.Kind.DELETE, rows.table(), rows.deleted(), size, entries);
    size.growthInFile += rows.inserted();
    if (candidates.size() > MAX_CANDIDATES) {
      // The largest shares are those that the rest of the file can most easily change.
      candidates.sort(Comparator.comparingDouble(Candidate::shareOfTable));
      judge(candidates.subList(0, MAX_CANDIDATES / 2), found);
    }
  }

  private Size sizeOf(LoggedTable table) {
    Size size = sizes.get(table);
    if (size == null) {
      size = new Size();
      if (sizes.size() < MAX_TABLES) {
        sizes.put(table, size);
      }
    }
    return size;
  }

  private void addCandidate(
      Accident.Kind kind, LoggedTable table, long rows, Size size, Entries entries) {
    if (rows >= Accident.MIN_CHANGED_ROWS) {
      if (size.estimate < 0) {
        size.estimate = statistics.applyAsLong(table);
      }
      candidates.add(new Candidate(entries.of(kind, table, rows), size, size.growthInFile));
    }
  }

  /** Reports the file's remaining accidents. */
  void endFile(Consumer<Accident> found) {
    judge(candidates, found);
    for (Size size : sizes.values()) {
      size.growthInLaterFiles += size.growthInFile;
      size.growthInFile = 0;
    }
  }

  private static void judge(List<Candidate> due, Consumer<Accident> found) {
    due.stream().filter(one -> one.shareOfTable() >= 0.5).map(Candidate::accident).forEach(found);
    due.clear();
  }
}
