package io.upm.plugin.postgresql.archive;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.LongStream;

/**
 * The archived WAL files that lead from a base backup towards the current state, through all
 * failovers. Recovery is given no other files. On its own it would take a missing file for the end
 * of the WAL, or continue with an old primary's file. Has no side effects.
 *
 * @param history the history of the target timeline; empty if that is the backup's timeline
 * @param files the number of consecutive files
 * @param gap why the files end before the archive does
 */
public record WalReplayPath(
    BasePoint base, Optional<TimelineHistory> history, long files, Optional<String> gap) {
  /**
   * Finds the replay path from a base backup.
   *
   * @param latest the archive's histories of the highest timeline that a primary has started
   * @param newest the highest name of the archive's WAL files, or an empty string
   * @param variants how many files with different content the archive has under a name
   */
  static WalReplayPath find(
      BasePoint base, List<TimelineHistory> latest, String newest, ToIntFunction<String> variants) {
    List<TimelineHistory> later =
        latest.stream().filter(candidate -> candidate.timeline() > base.timeline()).toList();
    Optional<TimelineHistory> history =
        later.stream()
            .filter(candidate -> descends(candidate, base))
            .min(Comparator.comparingLong(candidate -> candidate.forks().getLast().lsn()));
    // The files of such a timeline can't be attributed to one server, so the path ends before the
    // first of them.
    long ambiguousTimeline = later.size() > 1 ? later.getFirst().timeline() : Long.MAX_VALUE;
    var emptyPath = new WalReplayPath(base, history, 0, Optional.empty());
    long files = 0;
    while (emptyPath.timeline(files) < ambiguousTimeline
        && variants.applyAsInt(emptyPath.name(files)) == 1) {
      files++;
    }
    String next = emptyPath.name(files);
    String gap = null;
    if (later.size() > 1) {
      gap = "two servers have each started a timeline " + ambiguousTimeline;
    } else if (!later.isEmpty() && history.isEmpty()) {
      gap = "timeline " + later.getFirst().timeline() + " does not contain all WAL of the backup";
    } else if (variants.applyAsInt(next) > 1) {
      gap = "two servers have archived different WAL as " + next;
    } else if (newest.compareTo(next) >= 0
        || emptyPath.timeline(files) < emptyPath.lastTimeline()) {
      gap = "the WAL file %s is missing from the archive".formatted(next);
    }
    return new WalReplayPath(base, history, files, Optional.ofNullable(gap));
  }

  private static boolean descends(TimelineHistory history, BasePoint base) {
    return history.forks().stream()
        .anyMatch(fork -> fork.parent() == base.timeline() && fork.lsn() >= base.lsn());
  }

  /**
   * Whether a later timeline leaves out whole files of this path. The rest of the segment in which
   * it begins doesn't count, because every failover may leave that behind.
   */
  boolean isAbandonedBy(TimelineHistory later) {
    return files > 0
        && later.timeline() > lastTimeline()
        && later.forks().stream()
            .noneMatch(
                fork -> fork.parent() == timeline(files - 1) && fork.lsn() >= lastFileStart());
  }

  /** Returns the path for a backup without any archived WAL. */
  public static WalReplayPath none(BasePoint base) {
    return new WalReplayPath(base, Optional.empty(), 0, Optional.empty());
  }

  /** Returns the file names in the order in which recovery reads them. */
  public Iterable<String> names() {
    return () -> LongStream.range(0, files).mapToObj(this::name).iterator();
  }

  /** Returns the name of the last file. The path must not be empty. */
  public String lastName() {
    return name(files - 1);
  }

  /** Returns a position that a recovery has passed if it has read all files. */
  public long lastFileStart() {
    return segment(Math.max(0, files - 1)) * base.segmentBytes();
  }

  /** Returns the name of a segment after the end of the path, counted from 0. */
  public String nameAfterEnd(long distance) {
    return name(files + distance);
  }

  /** Returns the file name for a segment number. */
  public static String segmentName(long timeline, long segment, long segmentBytes) {
    long perHigh = (1L << 32) / segmentBytes;
    return String.format(
        Locale.ROOT, "%08X%08X%08X", timeline, segment / perHigh, segment % perHigh);
  }

  /** Returns the name of a segment, counted from the one in which the backup ends. */
  public String name(long index) {
    return segmentName(timeline(index), segment(index), base.segmentBytes());
  }

  private long segment(long index) {
    return base.lsn() / base.segmentBytes() + index;
  }

  /**
   * The segment in which a timeline begins has a copy of its parent's part. The history is read
   * from its end, as the server does, because after a restore its earlier entries may have later
   * positions.
   */
  private long timeline(long index) {
    return history.map(TimelineHistory::forks).orElse(List.of()).reversed().stream()
        .takeWhile(fork -> segment(index) < fork.lsn() / base.segmentBytes())
        .map(TimelineHistory.Fork::parent)
        .reduce((_, earlier) -> earlier)
        .orElse(lastTimeline());
  }

  private long lastTimeline() {
    return history.map(TimelineHistory::timeline).orElse(base.timeline());
  }
}
