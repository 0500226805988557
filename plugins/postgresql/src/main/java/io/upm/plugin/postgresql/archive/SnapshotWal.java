package io.upm.plugin.postgresql.archive;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/** Where the WAL ends in the snapshot of a data directory. */
public record SnapshotWal(Path data) {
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
