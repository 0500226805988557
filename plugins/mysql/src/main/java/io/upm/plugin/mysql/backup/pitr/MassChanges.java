package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.mysql.binlog.RowCounter.ChangedTable;
import io.upm.plugin.mysql.binlog.RowCounter.LoggedTable;
import io.upm.spi.capability.Accident;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/**
 * Decides which transactions have updated or deleted at least half of a table.
 *
 * <p>The statistics have a table's size of today. Its size before a transaction is that, minus what
 * the logs have added since. So a transaction is judged at the end of its file, and files are read
 * with the newest first. Each doubt makes the table smaller, and so lists the transaction.
 *
 * <p>The rows of a large update are counted only if its bytes could be half of the table.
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
   * @param isExact false if the rows are an upper bound
   * @param growthBefore the table's growth from the start of the file to this change
   */
  private record Candidate(
      ScannedTransaction transaction,
      Accident.Kind kind,
      LoggedTable table,
      long rows,
      boolean isExact,
      Size size,
      long growthBefore) {
    double shareOfTable() {
      return rows / tableRows();
    }

    private double tableRows() {
      long growthSince = size.growthInLaterFiles + size.growthInFile - growthBefore;
      return Math.max(TRUSTED_SHARE * size.estimate - growthSince, 1);
    }

    private boolean isMass(long changed) {
      return changed >= Accident.MIN_CHANGED_ROWS && changed >= tableRows() / 2;
    }

    /** An update whose rows can't be counted is listed without their number. */
    void reportIfMass(Consumer<Accident> found) {
      if (isMass(rows)) {
        OptionalLong exact = isExact ? OptionalLong.of(rows) : transaction.countUpdatedRows(table);
        if (isMass(exact.orElse(rows))) {
          found.accept(transaction.entry(kind, table, /* detail= */ "", exact.orElse(0)));
        }
      }
    }
  }

  /**
   * @param statistics returns a table's current rows, or 0 if it is unknown; asked once per table
   */
  MassChanges(ToLongFunction<LoggedTable> statistics) {
    this.statistics = statistics;
  }

  /** Adds what the file's next transaction has done to a table. */
  void add(ChangedTable rows, ScannedTransaction transaction, Consumer<Accident> found) {
    if (rows.inserted() == rows.deleted()
        && Math.max(rows.updated(), rows.deleted()) < Accident.MIN_CHANGED_ROWS) {
      return;
    }
    Size size = sizeOf(rows.table());
    // The statistics may still count the rows that it has deleted, so those aren't added back.
    size.growthInFile -= rows.deleted();
    addCandidate(Accident.Kind.UPDATE, rows, size, transaction);
    addCandidate(Accident.Kind.DELETE, rows, size, transaction);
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
      Accident.Kind kind, ChangedTable changed, Size size, ScannedTransaction transaction) {
    boolean isDelete = kind == Accident.Kind.DELETE;
    long rows = isDelete ? changed.deleted() : changed.updated();
    if (rows >= Accident.MIN_CHANGED_ROWS) {
      if (size.estimate < 0) {
        size.estimate = statistics.applyAsLong(changed.table());
      }
      candidates.add(
          new Candidate(
              transaction,
              kind,
              changed.table(),
              rows,
              isDelete || !changed.hasSkippedUpdates(),
              size,
              size.growthInFile));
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
    due.forEach(one -> one.reportIfMass(found));
    due.clear();
  }
}
