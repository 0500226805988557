package io.upm.plugin.kafka.restore;

import io.upm.plugin.kafka.archive.ArchivePosition;
import io.upm.plugin.kafka.archive.ArchiveWindow;
import io.upm.plugin.kafka.archive.Extent;
import io.upm.plugin.kafka.archive.PartitionEntry;
import io.upm.plugin.kafka.archive.Watermark;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Follows one partition through a backup and the later rounds, until it is archived past a target.
 * It keeps no extents, so its size doesn't depend on the archive's. Does no I/O.
 */
final class PartitionHistory {
  private static final long MARGIN = ArchiveWindow.MARGIN.toMillis();

  private final long target;
  private final List<Hole> holes = new ArrayList<>();
  private int leaderEpoch = -1;
  private int restartedIn;
  private long logStart;
  private long end;
  private long through;
  private long committedBefore;
  private long committedAfter = Long.MAX_VALUE;
  private long lostSince = PartitionEntry.NO_GAP;
  private boolean isTargetLost;

  private record Hole(long from, long to) {}

  /**
   * Where the partition ends at the target: not before {@code lower}, and not after {@code upper}.
   *
   * @param logStart its first offset then
   * @param observedUntil no record before {@code upper} was committed after this time
   */
  record Bounds(long logStart, long lower, long upper, long target, long observedUntil) {}

  /** Takes the target in milliseconds since 1970. */
  PartitionHistory(long target) {
    this.target = target;
  }

  /**
   * Applies the next entry, and returns those of its extents that add records.
   *
   * @param number the position of the entry's index; 0 for the backup
   */
  List<Extent> accept(PartitionEntry entry, Instant published, int number) {
    if (isArchivedPastTarget()) {
      return List.of();
    }
    List<Extent> added =
        entry.position().leaderEpoch() >= Math.max(0, leaderEpoch)
            ? advance(entry, published.toEpochMilli(), number)
            : List.of();
    for (Watermark mark : entry.watermarks()) {
      if (mark.since() <= target) {
        committedBefore = Math.max(committedBefore, mark.offset());
      }
      if (mark.until() >= target + MARGIN / 2) {
        committedAfter = Math.min(committedAfter, mark.offset());
      }
    }
    return added;
  }

  private List<Extent> advance(PartitionEntry entry, long published, int number) {
    ArchivePosition position = entry.position();
    if (entry.restarts()) {
      holes.clear();
      restartedIn = number;
      end = entry.from();
      logStart = Math.min(logStart, position.logStart());
      committedBefore = 0;
      committedAfter = Long.MAX_VALUE;
    } else if (entry.from() > end) {
      holes.add(new Hole(end, entry.from()));
    }
    long previousEnd = end;
    leaderEpoch = position.leaderEpoch();
    end = Math.max(end, position.end());
    through = Math.max(through, position.through());
    if (published <= target) {
      logStart = Math.max(logStart, position.logStart());
    }
    lostSince = Math.min(lostSince, entry.gapSince());
    isTargetLost |= entry.gapSince() < target + MARGIN && target < published;
    return entry.extents().stream().filter(extent -> extent.to() > previousEnd).toList();
  }

  boolean isArchivedPastTarget() {
    return through >= target + MARGIN;
  }

  /** Whether records that the partition had at the target are not in the archive. */
  boolean lacksRecords() {
    Bounds bounds = bounds();
    return isTargetLost
        || holes.stream().anyMatch(hole -> hole.to() > logStart && hole.from() < bounds.upper());
  }

  /** Returns since when records were removed before their upload, if any were. */
  Optional<Instant> lostSince() {
    return Optional.of(lostSince)
        .filter(time -> time != PartitionEntry.NO_GAP)
        .map(Instant::ofEpochMilli);
  }

  Instant archivedUntil() {
    return Instant.ofEpochMilli(Math.max(0, through - MARGIN));
  }

  /** Whether the restored partition has a part of an extent that {@link #accept} has returned. */
  boolean needs(Extent extent, int number) {
    return number >= restartedIn && extent.to() > logStart && extent.from() < bounds().upper();
  }

  Bounds bounds() {
    long upper = Math.max(Math.min(committedAfter, end), Math.min(logStart, end));
    return new Bounds(
        Math.min(logStart, upper),
        Math.clamp(committedBefore, Math.min(logStart, upper), upper),
        upper,
        target,
        through);
  }
}
