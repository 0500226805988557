package io.upm.plugin.postgresql.archive;

import io.upm.plugin.postgresql.wal.StandbyRecord;
import io.upm.plugin.postgresql.wal.WalRecords;
import io.upm.plugin.postgresql.wal.WalTransactionEnd;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Finds how far WAL may be replayed for a time, which may move forward. That is the end of the last
 * commit or abort before the first later one. The server's own delay and recovery target go on to
 * that later record, and so take the exclusive locks of its transaction.
 */
final class DueWal {
  private final WalRecords records;

  /** For each open transaction with an exclusive lock, the value of {@link #end} before it. */
  private final Map<Integer, Long> locks = new HashMap<>();

  private Instant time;
  private long end;
  private Optional<WalTransactionEnd> later = Optional.empty();
  private OptionalInt oldestRunning = OptionalInt.empty();

  DueWal(long start, long segmentBytes, Instant time) {
    this.records = new WalRecords(start, segmentBytes);
    this.end = start;
    this.time = time;
  }

  void advanceTo(Instant next) {
    time = next;
    later.ifPresent(this::passIfDue);
  }

  /** Returns how far it has read. */
  long position() {
    return records.position();
  }

  boolean needsMore() {
    return later.isEmpty() && !records.hasEnded();
  }

  boolean hasFoundLaterCommit() {
    return later.isPresent();
  }

  /** Whether the WAL that it has read says that all transactions before this one have ended. */
  boolean hasEndOfAllBefore(long xid) {
    return oldestRunning.isPresent() && oldestRunning.getAsInt() - (int) xid >= 0;
  }

  /** Returns the position after the last commit that is due. */
  long end() {
    return end;
  }

  /** Returns an earlier position if a transaction that isn't due holds an exclusive lock there. */
  long endBeforeLocks() {
    return locks.values().stream().reduce(end, Math::min);
  }

  /** Reads the segment that has the current position. */
  void read(Path segment) throws IOException {
    records.read(segment, this::visit);
  }

  private boolean visit(WalRecords.Entry entry) {
    if (WalTransactionEnd.isOne(entry)) {
      passIfDue(WalTransactionEnd.parse(entry));
    }
    StandbyRecord.forEachLock(entry, (xid, _) -> locks.putIfAbsent(xid, end));
    StandbyRecord.oldestRunningXid(entry)
        .ifPresent(oldest -> {
          oldestRunning = OptionalInt.of(oldest);
          locks.keySet().removeIf(xid -> xid - oldest < 0);
        });
    return later.isEmpty();
  }

  private void passIfDue(WalTransactionEnd next) {
    later = Optional.of(next).filter(one -> one.time().isAfter(time));
    if (later.isEmpty()) {
      end = next.end();
      next.xids().forEach(locks::remove);
    }
  }
}
