package io.upm.plugin.postgresql.wal;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A commit or abort record, as xact.h describes it. Its lists are incomplete if the record is
 * longer than {@link WalRecords} keeps.
 *
 * @param end the position after the record
 * @param xids the record's own id, which is 0 for a prepared transaction, and those of its
 *     subtransactions
 * @param droppedFiles the file numbers of the relations that it deletes, without temporary ones
 * @param rest the remaining fields; valid only until the next record is read
 */
public record WalTransactionEnd(
    Instant time,
    long end,
    int flags,
    int database,
    List<Integer> xids,
    Set<Integer> droppedFiles,
    ByteBuffer rest) {
  static final int RM_XACT = 1;

  private static final Instant POSTGRES_EPOCH = Instant.parse("2000-01-01T00:00:00Z");
  private static final int OPERATION_MASK = 0x70;
  private static final int COMMIT = 0x00;
  private static final int ABORT = 0x20;
  private static final int COMMIT_PREPARED = 0x30;
  private static final int ABORT_PREPARED = 0x40;
  private static final int HAS_FLAGS = 0x80;
  private static final int HAS_DATABASE = 1;
  private static final int HAS_SUBTRANSACTIONS = 2;
  private static final int HAS_FILES = 4;
  private static final int HAS_INVALIDATIONS = 8;
  private static final int WAS_PREPARED = 16;
  private static final int HAS_STATISTICS = 256;
  private static final int FILE_BYTES = 12;
  private static final int INVALIDATION_BYTES = 16;

  public static boolean isOne(WalRecords.Entry entry) {
    int operation = entry.info() & OPERATION_MASK;
    return entry.resourceManager() == RM_XACT
        && (isCommit(entry) || operation == ABORT || operation == ABORT_PREPARED);
  }

  static boolean isCommit(WalRecords.Entry entry) {
    int operation = entry.info() & OPERATION_MASK;
    return operation == COMMIT || operation == COMMIT_PREPARED;
  }

  /** Such a commit has changed no catalog, because it would otherwise invalidate caches. */
  static boolean isPlainCommit(int info) {
    return (info & (OPERATION_MASK | HAS_FLAGS)) == COMMIT;
  }

  public static WalTransactionEnd parse(WalRecords.Entry entry) {
    ByteBuffer data = entry.mainData();
    Instant time = readTime(data);
    int flags = (entry.info() & HAS_FLAGS) == 0 ? 0 : data.getInt();
    int database = readIf(flags & HAS_DATABASE, data);
    skip(data, (flags & HAS_DATABASE) == 0 ? 0 : Integer.BYTES);
    var xids = new ArrayList<>(List.of(entry.xid()));
    for (int left = readIf(flags & HAS_SUBTRANSACTIONS, data);
        left > 0 && data.remaining() >= Integer.BYTES;
        left--) {
      xids.add(data.getInt());
    }
    var files = new HashSet<Integer>();
    for (int left = readIf(flags & HAS_FILES, data);
        left > 0 && data.remaining() >= FILE_BYTES;
        left--) {
      skip(data, FILE_BYTES - Integer.BYTES);
      files.add(data.getInt());
    }
    return new WalTransactionEnd(time, entry.end(), flags, database, xids, files, data);
  }

  static Instant readTime(ByteBuffer data) {
    return POSTGRES_EPOCH.plus(data.getLong(), ChronoUnit.MICROS);
  }

  /** Returns the transaction's id, also if it was prepared. */
  int topLevelXid(int majorVersion) {
    if ((flags & WAS_PREPARED) == 0) {
      return xids.getFirst();
    }
    ByteBuffer data = rest.duplicate().order(rest.order());
    long statisticsBytes = majorVersion >= 18 ? 16 : 12;
    skip(data, readIf(flags & HAS_STATISTICS, data) * statisticsBytes);
    skip(data, (long) readIf(flags & HAS_INVALIDATIONS, data) * INVALIDATION_BYTES);
    return readIf(flags & WAS_PREPARED, data);
  }

  private static int readIf(int flag, ByteBuffer data) {
    return flag == 0 || data.remaining() < Integer.BYTES ? 0 : data.getInt();
  }

  private static void skip(ByteBuffer data, long bytes) {
    data.position(data.position() + Math.clamp(bytes, 0, data.remaining()));
  }
}
