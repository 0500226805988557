package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.standby.ReplayLimit;
import io.upm.plugin.postgresql.wal.WalRecords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Holds back the archived WAL that isn't due. It reads ahead of the server, and passes on the last
 * segment with zeros after the {@linkplain DueWal due part}. The server takes that for the end of
 * the WAL, and asks for the file again. So neither a restart nor a promotion can replay more.
 */
final class WalGate {
  private final Path held;
  private final long segmentBytes;
  private final DueWal due;
  private ReplayLimit limit;

  /** Copies an archived segment to a file, and returns false if the archive lacks it. */
  interface Download {
    boolean copy(String name, Path target) throws IOException;
  }

  /**
   * @param held a folder for the few segments that it keeps
   */
  WalGate(Path held, long start, long segmentBytes, ReplayLimit limit) {
    this.held = held;
    this.segmentBytes = segmentBytes;
    this.due = new DueWal(start, segmentBytes, limit.time());
    this.limit = limit;
  }

  void advanceTo(ReplayLimit next) {
    limit = next;
    due.advanceTo(next.time());
  }

  DueWal due() {
    return due;
  }

  /** A delay is a minimum, so it may also wait for a transaction that has locked a table. */
  long end() {
    return limit.kind() == ReplayLimit.Kind.DELAY ? due.endBeforeLocks() : due.end();
  }

  /**
   * Reads a few more segments, unless all files of the path are due. Those beyond the path are
   * downloaded again later, so that a long transaction doesn't fill the volume.
   *
   * @return the next file, if the archive lacks it
   */
  Optional<String> readAhead(WalReplayPath path, Download download) throws IOException {
    long first = path.base().lsn() / segmentBytes;
    long afterLast = first + path.files();
    discardOutside(first, afterLast);
    for (int count = 0;
        count < WalFeed.PREFETCH_FILES && due.needsMore() && end() < afterLast * segmentBytes;
        count++) {
      String name = path.name(due.position() / segmentBytes - first);
      if (!hold(name, download)) {
        return Optional.of(name);
      }
      due.read(held.resolve(name));
    }
    return Optional.empty();
  }

  private void discardOutside(long first, long afterLast) throws IOException {
    try (Stream<Path> files = Files.list(held)) {
      for (Path file : files.toList()) {
        long number = LocalWal.number(file.getFileName().toString(), segmentBytes);
        if ((number < first || number >= afterLast) && number != due.position() / segmentBytes) {
          Files.delete(file);
        }
      }
    }
  }

  /** Returns false if the archive lacks the segment. */
  boolean hold(String name, Download download) throws IOException {
    return Files.exists(held.resolve(name)) || download.copy(name, held.resolve(name));
  }

  /** Whether a file has the due part of the last segment, which must be held. */
  boolean isDuePartIn(Path file, String name) throws IOException {
    try {
      long difference = Files.mismatch(held.resolve(name), file);
      return difference < 0 || difference >= end() % segmentBytes;
    } catch (NoSuchFileException e) {
      return false;
    }
  }

  /** Copies the due part of the last segment, which must be held. */
  void copyDuePart(String name, Path target) throws IOException {
    Files.copy(
        held.resolve(name),
        target,
        StandardCopyOption.REPLACE_EXISTING,
        StandardCopyOption.COPY_ATTRIBUTES);
    WalRecords.eraseFrom(target, end() % segmentBytes);
  }

  /**
   * Returns the name under which the server gets the due part. A timeline's first segment begins
   * with its parent's WAL, and a promotion must not name a timeline that it hasn't reached.
   */
  String nameOfDuePart(Optional<TimelineHistory> history, long serverTimeline) {
    long timeline =
        history.map(TimelineHistory::forks).orElse(List.of()).reversed().stream()
            .takeWhile(fork -> end() <= fork.lsn())
            .map(TimelineHistory.Fork::parent)
            .reduce(history.map(TimelineHistory::timeline).orElse(0L), Math::min);
    return WalReplayPath.segmentName(
        Math.max(timeline, serverTimeline), end() / segmentBytes, segmentBytes);
  }
}
