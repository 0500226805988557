package io.upm.plugin.postgresql.wal;

import io.upm.spi.capability.Accident;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Counts the rows that each open transaction has updated or deleted in each file, in bounded
 * memory. It runs for each such record, so it reads only the record's header.
 */
final class OpenRowChanges {
  private static final int MAX_TALLIES = 30_000;
  private static final int RECENT_SLOTS = 256;

  /** Has a bit for each of these operations. */
  private static final int CHANGES =
      1 << (CatalogReplay.DELETE >> 4)
          | 1 << (CatalogReplay.UPDATE >> 4)
          | 1 << (CatalogReplay.HOT_UPDATE >> 4);

  /** A transaction's newest tally, which leads to its others. */
  private final Map<Integer, Tally> byXid = new HashMap<>();

  /** Each transaction's last tally. The records of concurrent transactions alternate. */
  private final @Nullable Tally[] recent = new Tally[RECENT_SLOTS];

  private int tallies;

  /** One kind of change of one file. */
  static final class Tally {
    final int xid;
    final long file;
    final Accident.Kind kind;
    long rows;

    /** A page is counted again if another was changed in between. */
    long pages;

    private final @Nullable Tally next;
    private int lastPage = -1;

    private Tally(int xid, long file, Accident.Kind kind, @Nullable Tally next) {
      this.xid = xid;
      this.file = file;
      this.kind = kind;
      this.next = next;
    }
  }

  /** Whether a heap record is an update or a deletion. */
  static boolean changesRow(int info) {
    return (CHANGES >> ((info & CatalogReplay.OPERATION_MASK) >> 4) & 1) != 0;
  }

  /** Counts a heap record that {@link #changesRow}. */
  void count(int xid, int info, long file, byte[] bytes, int body) {
    Accident.Kind kind =
        (info & CatalogReplay.OPERATION_MASK) == CatalogReplay.DELETE
            ? Accident.Kind.DELETE
            : Accident.Kind.UPDATE;
    Tally tally = recent[xid & (RECENT_SLOTS - 1)];
    if (tally == null || tally.xid != xid || tally.file != file || tally.kind != kind) {
      tally = find(xid, file, kind);
      recent[xid & (RECENT_SLOTS - 1)] = tally;
    }
    if (tally != null) {
      int page = WalBlocks.firstNumber(bytes, body);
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

  /** Forgets a transaction without subtransactions, unless one of its changes matters. */
  boolean keepsIf(int xid, Predicate<Tally> matters) {
    int count = 0;
    for (Tally tally = byXid.get(xid); tally != null; tally = tally.next) {
      if (tally.rows >= Accident.MIN_CHANGED_ROWS && matters.test(tally)) {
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
