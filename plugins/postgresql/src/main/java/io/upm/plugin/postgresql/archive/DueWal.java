package io.upm.plugin.postgresql.archive;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Finds how far WAL may be replayed for a time, which may move forward. That is the end of the last
 * commit or abort before the first later one. The server's own delay and recovery target go on to
 * that later record, and so take the exclusive locks of its transaction. The records are described
 * in xact.h and standbydefs.h.
 */
final class DueWal {
  private static final Instant POSTGRES_EPOCH = Instant.parse("2000-01-01T00:00:00Z");

  private static final int RM_XACT = 1;
  private static final int OPERATION_MASK = 0x70;

  /** COMMIT, ABORT, COMMIT_PREPARED and ABORT_PREPARED. */
  private static final Set<Integer> ENDS = Set.of(0x00, 0x20, 0x30, 0x40);

  private static final int HAS_FLAGS = 0x80;
  private static final int HAS_DATABASE = 1;
  private static final int HAS_SUBTRANSACTIONS = 2;

  private static final int RM_STANDBY = 8;
  private static final int LOCK = 0x00;
  private static final int LOCK_BYTES = 12;
  private static final int RUNNING_XACTS = 0x10;
  private static final int OLDEST_RUNNING_XID = 16;

  private final WalRecords records;

  /** For each open transaction with an exclusive lock, the value of {@link #end} before it. */
  private final Map<Integer, Long> locks = new HashMap<>();

  private Instant time;
  private long end;
  private Optional<TransactionEnd> later = Optional.empty();
  private OptionalInt oldestRunning = OptionalInt.empty();

  private record TransactionEnd(Instant time, long end, List<Integer> xids) {}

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
    if (entry.resourceManager() == RM_XACT && ENDS.contains(entry.info() & OPERATION_MASK)) {
      passIfDue(parseEnd(entry));
    } else if (entry.resourceManager() == RM_STANDBY && entry.info() == LOCK) {
      ByteBuffer data = entry.mainData();
      for (int at = Integer.BYTES; at + LOCK_BYTES <= data.limit(); at += LOCK_BYTES) {
        locks.putIfAbsent(data.getInt(at), end);
      }
    } else if (entry.resourceManager() == RM_STANDBY && entry.info() == RUNNING_XACTS) {
      // This also covers prepared transactions, and those that a crash has ended.
      int oldest = entry.mainData().getInt(OLDEST_RUNNING_XID);
      oldestRunning = OptionalInt.of(oldest);
      locks.keySet().removeIf(xid -> xid - oldest < 0);
    }
    return later.isEmpty();
  }

  private void passIfDue(TransactionEnd next) {
    later = Optional.of(next).filter(one -> one.time().isAfter(time));
    if (later.isEmpty()) {
      end = next.end();
      next.xids().forEach(locks::remove);
    }
  }

  private static TransactionEnd parseEnd(WalRecords.Entry entry) {
    ByteBuffer data = entry.mainData();
    Instant ended = POSTGRES_EPOCH.plus(data.getLong(), ChronoUnit.MICROS);
    int flags = (entry.info() & HAS_FLAGS) == 0 ? 0 : data.getInt();
    data.position(data.position() + ((flags & HAS_DATABASE) == 0 ? 0 : 2 * Integer.BYTES));
    int subtransactions = (flags & HAS_SUBTRANSACTIONS) == 0 ? 0 : data.getInt();
    var xids = new ArrayList<>(List.of(entry.xid()));
    while (xids.size() <= subtransactions && data.remaining() >= Integer.BYTES) {
      xids.add(data.getInt());
    }
    return new TransactionEnd(ended, entry.end(), xids);
  }
}
