package io.upm.plugin.postgresql.wal;

import java.nio.ByteBuffer;
import java.util.OptionalInt;
import java.util.function.BiConsumer;

/** Reads the records about locks and running transactions that standbydefs.h describes. */
public final class StandbyRecord {
  static final int RM_STANDBY = 8;

  private static final int LOCK = 0x00;
  private static final int LOCK_BYTES = 12;
  private static final int LOCKED_RELATION = 8;
  private static final int RUNNING_XACTS = 0x10;
  private static final int OLDEST_RUNNING_XID = 16;

  private StandbyRecord() {}

  /** Passes on the transaction and the relation of each exclusive lock, if the record has any. */
  public static void forEachLock(WalRecords.Entry entry, BiConsumer<Integer, Integer> visitor) {
    if (entry.resourceManager() == RM_STANDBY && entry.info() == LOCK) {
      ByteBuffer data = entry.mainData();
      for (int at = Integer.BYTES; at + LOCK_BYTES <= data.limit(); at += LOCK_BYTES) {
        visitor.accept(data.getInt(at), data.getInt(at + LOCKED_RELATION));
      }
    }
  }

  /**
   * All earlier transactions have ended, including prepared ones and those that a crash has ended.
   */
  public static OptionalInt oldestRunningXid(WalRecords.Entry entry) {
    return entry.resourceManager() == RM_STANDBY && entry.info() == RUNNING_XACTS
        ? OptionalInt.of(entry.mainData().getInt(OLDEST_RUNNING_XID))
        : OptionalInt.empty();
  }
}
