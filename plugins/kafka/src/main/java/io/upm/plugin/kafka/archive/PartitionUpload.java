package io.upm.plugin.kafka.archive;

import io.upm.plugin.kafka.log.LocalLog;
import io.upm.plugin.kafka.log.LogRange;
import io.upm.plugin.kafka.log.LogSlice;
import io.upm.plugin.kafka.log.PartitionId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Finds what a leader must upload of one partition to continue its archive.
 *
 * <p>Replicas agree below the high watermark, so any leader continues where another has stopped.
 * The archive restarts with the whole partition after an unclean election, and if compaction may
 * have removed a tombstone that it lacks. Records that Kafka has removed before their upload are a
 * gap.
 *
 * @param previous empty for a new partition
 * @param watermarks those that are not published yet
 * @param target the position that it reaches unless it has too much to upload
 * @param tombstoneMillis {@link Long#MAX_VALUE} for a topic that isn't compacted
 */
record PartitionUpload(
    PartitionId id,
    Optional<ArchivePosition> previous,
    List<Watermark> watermarks,
    Target target,
    long tombstoneMillis,
    Instant now) {
  /** A backlog is archived in several rounds, each of which advances the recovery window. */
  private static final long MAX_BYTES = 256L << 20;

  /**
   * The state of a partition.
   *
   * @param end the high watermark; {@link Long#MAX_VALUE} for all that a deleted partition has
   */
  record Target(int leaderEpoch, long logStart, long end) {
    boolean isDeleted() {
      return end == Long.MAX_VALUE;
    }
  }

  /** An entry, and the slices that become its extents. */
  record Planned(PartitionEntry entry, List<LogSlice> slices) {}

  /** Returns the plan of an idle partition, whose files need not be read. */
  Optional<Planned> ifIdle() {
    return previous
        .filter(last -> last.leaderEpoch() == target.leaderEpoch() && last.end() >= target.end())
        .map(last -> {
          var position =
              new ArchivePosition(
                  last.leaderEpoch(),
                  target.logStart(),
                  last.end(),
                  last.lastEpoch(),
                  last.completeFrom(),
                  through(last.end()));
          return new Planned(
              PartitionEntry.unchanged(id, position, published(last.end())), List.of());
        });
  }

  /** Returns the plan of a deleted partition whose files are gone. */
  Planned withoutFiles() {
    ArchivePosition last = previous.orElse(ArchivePosition.NONE);
    var position =
        new ArchivePosition(
            target.leaderEpoch(),
            last.logStart(),
            last.end(),
            last.lastEpoch(),
            last.completeFrom(),
            ArchivePosition.FINAL);
    return new Planned(
        new PartitionEntry(
            id, position, last.end(), previous.isEmpty(), gapSince(), List.of(), watermarks),
        List.of());
  }

  /** Links the segments into a folder, and reads their headers. */
  Planned plan(LocalLog log, Path links) throws IOException {
    if (previous.isEmpty()) {
      long firstSeen = watermarks.isEmpty() ? 0 : watermarks.getFirst().offset();
      LogRange range = read(log, links, 0, firstSeen);
      return planned(log, range, /* restarts= */ true, firstSeen, range.completeFrom() > firstSeen);
    }
    ArchivePosition last = previous.get();
    if (!log.hasDiverged(last.end(), last.lastEpoch())) {
      long expected = Math.max(last.end(), last.completeFrom());
      LogRange range = read(log, links, last.end(), expected);
      boolean hasGap = range.completeFrom() > expected;
      if (!hasGap || now.toEpochMilli() - gapSince() < tombstoneMillis) {
        return planned(log, range, /* restarts= */ false, last.completeFrom(), hasGap);
      }
    }
    return planned(
        log,
        read(log, links, 0, target.end()),
        /* restarts= */ true,
        target.end(),
        /* hasGap= */ true);
  }

  /**
   * The cleaner may compact a segment seconds after it was closed, but keeps the old file a minute.
   */
  private LogRange read(LocalLog log, Path links, long from, long expected) throws IOException {
    long maxBytes = target.isDeleted() ? Long.MAX_VALUE : MAX_BYTES;
    LogRange range = LogRange.read(log.link(id, from, links), from, target.end(), maxBytes);
    if (range.completeFrom() <= expected) {
      return range;
    }
    LogRange earlier =
        LogRange.read(log.linkWithRemoved(id, from, links), from, target.end(), maxBytes);
    return earlier.completeFrom() <= expected && earlier.to() > from ? earlier : range;
  }

  private Planned planned(
      LocalLog log, LogRange range, boolean restarts, long completeFrom, boolean hasGap)
      throws IOException {
    var position =
        new ArchivePosition(
            target.leaderEpoch(),
            target.logStart(),
            range.to(),
            log.epochOf(range.to() - 1),
            completeFrom,
            target.isDeleted() ? ArchivePosition.FINAL : through(range.to()));
    return new Planned(
        new PartitionEntry(
            id,
            position,
            range.from(),
            restarts,
            hasGap ? gapSince() : PartitionEntry.NO_GAP,
            List.of(),
            published(range.to())),
        range.slices());
  }

  private long gapSince() {
    return previous
        .map(ArchivePosition::through)
        .filter(time -> time > 0)
        .orElseGet(() -> watermarks.isEmpty() ? now.toEpochMilli() : watermarks.getFirst().since());
  }

  private List<Watermark> published(long end) {
    return watermarks.stream().filter(mark -> mark.offset() <= end).toList();
  }

  private long through(long end) {
    return published(end).stream()
        .mapToLong(Watermark::until)
        .reduce(previous.map(ArchivePosition::through).orElse(0L), Math::max);
  }
}
