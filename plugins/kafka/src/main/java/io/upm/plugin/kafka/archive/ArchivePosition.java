package io.upm.plugin.kafka.archive;

import io.upm.plugin.kafka.log.LocalLog;
import java.util.Comparator;
import java.util.function.BinaryOperator;

/**
 * How far a partition is archived.
 *
 * @param leaderEpoch that of the leader that archived it
 * @param logStart the partition's first offset then
 * @param end the offset after the last archived record
 * @param lastEpoch the leader epoch of that record
 * @param completeFrom the records before this offset may have been compacted before they were first
 *     uploaded, which is no gap
 * @param through the archive has all that was committed by then, in milliseconds since 1970
 */
public record ArchivePosition(
    int leaderEpoch, long logStart, long end, int lastEpoch, long completeFrom, long through) {
  /** The value of {@link #through} for a deleted topic. */
  public static final long FINAL = Long.MAX_VALUE;

  /** The position in an entry that has only watermarks. */
  public static final ArchivePosition NONE =
      new ArchivePosition(-1, 0, 0, LocalLog.UNKNOWN_EPOCH, 0, 0);

  /** Returns the one that a leader continues from. */
  public static ArchivePosition later(ArchivePosition one, ArchivePosition other) {
    return BinaryOperator.maxBy(
            Comparator.comparingInt(ArchivePosition::leaderEpoch)
                .thenComparingLong(ArchivePosition::through)
                .thenComparingLong(ArchivePosition::end))
        .apply(one, other);
  }
}
