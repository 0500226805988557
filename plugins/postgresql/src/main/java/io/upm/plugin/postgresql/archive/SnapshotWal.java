package io.upm.plugin.postgresql.archive;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/** Where the WAL ends in the snapshot of a data directory. */
public record SnapshotWal(Path data) {
  /** These fields of ControlFileData (pg_control.h) are the same in all supported versions. */
  private static final int UPDATE_SECOND_OFFSET = 24;

  private static final int CHECKPOINT_OFFSET = 32;

  /** Returns the path that replays only the snapshot's own WAL, on its newest timeline. */
  public WalReplayPath ownPath() throws IOException {
    var wal = new LocalWal(data);
    String last = wal.writtenSegments().getLast();
    long timeline = LocalWal.timeline(last);
    long bytes = wal.segmentBytes();
    var end =
        new BasePoint(
            ArchiveGeneration.of(data),
            timeline,
            LocalWal.number(last, bytes) * bytes,
            Instant.EPOCH,
            bytes);
    return new WalReplayPath(end, wal.history(timeline), /* files= */ 0, Optional.empty());
  }

  /**
   * Whether all commits in the data files are from before a time. A recovery doesn't see those
   * before the last checkpoint, so it couldn't refuse an earlier target.
   */
  public boolean isCheckpointBefore(Instant time) throws IOException {
    return Instant.ofEpochSecond(controlField(UPDATE_SECOND_OFFSET) + 1).isBefore(time);
  }

  /** Likewise for a position. */
  public boolean isCheckpointBefore(long lsn) throws IOException {
    return controlField(CHECKPOINT_OFFSET) < lsn;
  }

  private long controlField(int offset) throws IOException {
    return ByteBuffer.wrap(Files.readAllBytes(data.resolve(ArchiveGeneration.CONTROL_FILE)))
        .order(ByteOrder.nativeOrder())
        .getLong(offset);
  }

  /**
   * Returns the index of the file in which the snapshot's WAL ends, unless that is not on the path.
   * The file in which a timeline forks has the name of the new one, so a snapshot that may have an
   * old primary's lost commits is never on it.
   */
  public OptionalLong indexOn(WalReplayPath path) throws IOException {
    BasePoint end = ownPath().base();
    long index = end.lsn() / end.segmentBytes() - path.base().lsn() / end.segmentBytes();
    return end.generation().equals(path.base().generation())
            && index >= 0
            && index < path.files()
            && path.name(index).equals(WalReplayPath.none(end).name(0))
        ? OptionalLong.of(index)
        : OptionalLong.empty();
  }
}
