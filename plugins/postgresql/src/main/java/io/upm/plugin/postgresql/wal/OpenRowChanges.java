package io.upm.plugin.postgresql.wal;

import io.upm.records.recovery.Accident;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Counts the rows that each open transaction has updated or deleted in each file, in bounded
 * memory. It runs for each such record, so it reads only the record's header.
 */
final class OpenRowChanges {
  private static final int MAX_TALLIES = 30_000;

  /** A transaction's newest tally, which leads to its others. */
  private final Map<Integer, Tally> byXid = new HashMap<>();

  private @Nullable Tally last;
  private int tallies;

  /** One kind of change of one file. */
  static final class Tally {
    final long file;
    final Accident.Kind kind;
    long rows;

    /** A page is counted again if another was changed in between. */
    long pages;

    private final int xid;
    private final @Nullable Tally next;
    private int lastPage = -1;

    private Tally(int xid, long file, Accident.Kind kind, @Nullable Tally next) {
      this.xid = xid;
      this.file = file;
      this.kind = kind;
      this.next = next;
    }
  }

  /** Counts a heap record if it is an update or a deletion. */
  void count(int xid, int info, long file, byte[] bytes, int body) {
    int operation = info & CatalogReplay.OPERATION_MASK;
    if (operation == CatalogReplay.DELETE) {
      count(xid, file, Accident.Kind.DELETE, WalBlocks.firstNumber(bytes, body));
    } else if (operation == CatalogReplay.UPDATE || operation == CatalogReplay.HOT_UPDATE) {
      count(xid, file, Accident.Kind.UPDATE, WalBlocks.firstNumber(bytes, body));
    }
  }

  private void count(int xid, long file, Accident.Kind kind, int page) {
    Tally tally = last;
    if (tally == null || tally.xid != xid || tally.file != file || tally.kind != kind) {
      tally = find(xid, file, kind);
      last = tally;
    }
    if (tally != null) {
      tally.rows++;
      tally.pages += page == tally.lastPage ? 0 : 1;
      tally.lastPage = page;
    }
  }

  private @Nullable Tally find(int xid, long file, Accident.Kind kind) {
    Tally newest = byXid.get(xid);
    for (Tally tally = newest; tally != null; tally = tally.next) {
      if (tally.file == file && tally.kind == kind) {
        return tally;
      }
    }
    if (tallies >= MAX_TALLIES) {
      return null;
    }
    var added = new Tally(xid, file, kind, newest);
    byXid.put(xid, added);
    tallies++;
    return added;
  }

  /** Forgets a transaction without subtransactions, unless it has changed enough rows to matter. */
  boolean keepsIfLarge(int xid) {
    int count = 0;
    for (Tally tally = byXid.get(xid); tally != null; tally = tally.next) {
      if (tally.rows >= Accident.MIN_CHANGED_ROWS) {
        return true;
      }
      count++;
    }
    if (count > 0) {
      byXid.remove(xid);
      tallies -= count;
    }
    return false;
  }

  /** Removes a transaction with its subtransactions, and returns their large sums. */
  List<Tally> remove(Collection<Integer> xids) {
    var sums = new LinkedHashMap<List<?>, Tally>();
    for (int xid : xids) {
      for (Tally tally = byXid.remove(xid); tally != null; tally = tally.next) {
        tallies--;
        if (sums.putIfAbsent(List.of(tally.file, tally.kind), tally) instanceof Tally sum) {
          sum.rows += tally.rows;
          sum.pages += tally.pages;
        }
      }
    }
    sums.values().removeIf(sum -> sum.rows < Accident.MIN_CHANGED_ROWS);
    return List.copyOf(sums.values());
  }

  void removeBefore(int oldestRunning) {
    var _ = remove(byXid.keySet().stream().filter(xid -> xid - oldestRunning < 0).toList());
  }
}
