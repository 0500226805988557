package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.recovery.AccidentCoverage;
import io.upm.plugin.kit.recovery.AccidentJournal;
import io.upm.plugin.kit.recovery.AccidentRecorder;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.wal.WalAccidentScan;
import io.upm.spi.capability.Accident;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Scans a unit's WAL once, for its archiver and for listings, which read ahead of the archiver. A
 * standby scans its segments too, so that it knows the names when it is promoted. Thread-safe.
 */
final class LocalAccidents {
  private static final Logger LOG = LoggerFactory.getLogger(LocalAccidents.class);

  /** How far a new scan goes back for the page images of the catalogs. Archiving waits for it. */
  private static final long MAX_LOOKBACK_BYTES = 1L << 30;

  private static final int MAX_UNARCHIVED = 5000;
  private static final Duration READ_AHEAD_TIMEOUT = Duration.ofSeconds(15);

  private final List<WalAccidentScan.Found> unarchived = new ArrayList<>();
  private AccidentRecorder recorder = new AccidentRecorder();
  private String generation = "";
  private @Nullable WalAccidentScan scan;
  private long scannedTimeline;

  /** A scan that keeps failing must not read the earlier segments again for each new one. */
  private int failuresInARow;

  /** {@link #unarchived} has the commits after this position. */
  private long unarchivedFrom;

  /**
   * The accidents that may not be in the journal.
   *
   * @param start the position from which they are complete
   * @param recorded the range that this agent has recorded, or has tried to
   */
  record Unrecorded(
      List<Accident> accidents,
      long start,
      boolean reachesEnd,
      Optional<AccidentCoverage> recorded) {}

  /**
   * Records the accidents of a segment that this unit archives. It never fails.
   *
   * @return what to add to the position in the segment's manifest
   */
  synchronized Map<String, String> record(
      String segment, Instance unit, WalArchive archive, String keyId, Instant now) {
    var author =
        new AccidentJournal.Author(
            PostgresEngine.DESCRIPTOR.engine(),
            unit,
            String.valueOf(LocalWal.timeline(segment)),
            keyId);
    return take(segment, unit, archive)
        .map(log -> recorder.record(log, archive.accidents(), author, now))
        .orElse(Map.of());
  }

  /** Follows a segment that another unit has archived. It never fails. */
  synchronized void pass(String segment, Instance unit, WalArchive archive) {
    var _ = take(segment, unit, archive);
  }

  private Optional<AccidentRecorder.Log> take(String segment, Instance unit, WalArchive archive) {
    try {
      var local = new LocalWal(PostgresLayout.of(unit).data());
      long bytes = Files.size(local.file(segment));
      long start = LocalWal.number(segment, bytes) * bytes;
      long end = scanSegment(unit, LocalWal.timeline(segment), start, start + bytes, bytes);
      List<Accident> accidents =
          unarchived.stream()
              .filter(one -> one.end() > start && one.end() <= end)
              .map(WalAccidentScan.Found::accident)
              .toList();
      // This segment's accidents stay, because its upload may be repeated.
      unarchived.removeIf(one -> one.end() <= start);
      unarchivedFrom = start;
      return Optional.of(
          new AccidentRecorder.Log(start, end, accidents::forEach, archive::newestManifest));
    } catch (IOException | RuntimeException | LinkageError e) {
      LOG.warn("WAL file {} can't be searched for accidents: {}", segment, e.toString());
      return Optional.empty();
    }
  }

  /** Reads a primary's WAL up to its flushed position. The archiver waits meanwhile. */
  synchronized Unrecorded readAhead(Instance unit, long timeline, long flushed, long segmentBytes)
      throws IOException {
    long start =
        ReadyWal.of(unit).names().stream()
                .filter(name -> name.matches(LocalWal.SEGMENT))
                .mapToLong(name -> LocalWal.number(name, segmentBytes))
                .reduce(flushed / segmentBytes, Math::min)
            * segmentBytes;
    long deadline = System.nanoTime() + READ_AHEAD_TIMEOUT.toNanos();
    long position = start;
    boolean proceeds = true;
    while (proceeds && position < flushed) {
      long end = Math.min(flushed, position + segmentBytes);
      position = scanSegment(unit, timeline, position, end, segmentBytes);
      proceeds =
          position == end && unarchived.size() < MAX_UNARCHIVED && System.nanoTime() - deadline < 0;
    }

    followGeneration(PostgresLayout.of(unit).data());
    var accidents = new ArrayList<>(recorder.pending());
    unarchived.stream()
        .filter(one -> one.end() > start)
        .forEach(one -> accidents.add(one.accident()));
    return new Unrecorded(accidents, start, position >= flushed, recorder.scanned());
  }

  /** Scans from a segment's start to a position in it, and returns how far the WAL is valid. */
  private long scanSegment(Instance unit, long timeline, long start, long end, long segmentBytes)
      throws IOException {
    var local = new LocalWal(PostgresLayout.of(unit).data());
    followGeneration(local.data());
    var path =
        new WalReplayPath(
            new BasePoint(generation, timeline, 0, Instant.EPOCH, segmentBytes),
            local.history(timeline),
            0,
            Optional.empty());
    WalAccidentScan current = scan;
    // A scan that throws can't be continued.
    scan = null;
    long lookback = failuresInARow++ > 1 ? 0 : MAX_LOOKBACK_BYTES;
    if (current == null || !canContinue(current, local, timeline, start, end)) {
      unarchived.clear();
      unarchivedFrom = start;
      scannedTimeline = timeline;
      current =
          startBefore(
              start / segmentBytes,
              lookback,
              path,
              local,
              PostgresLayout.of(unit).dataMajor().orElseThrow());
    }
    if (current.position() < end) {
      scannedTimeline = timeline;
      unarchived.addAll(current.read(local.file(path.name(start / segmentBytes)), end));
    }
    scan = current;
    failuresInARow = current.hasEnded() ? failuresInARow : 0;
    return Math.min(end, current.position());
  }

  private void followGeneration(Path data) {
    String current = ArchiveGeneration.of(data);
    if (!current.equals(generation)) {
      generation = current;
      recorder = new AccidentRecorder();
      unarchived.clear();
      scan = null;
    }
  }

  private boolean canContinue(
      WalAccidentScan current, LocalWal local, long timeline, long start, long end)
      throws IOException {
    if (current.hasEnded() || start < unarchivedFrom || start > current.position()) {
      return false;
    }
    long neededInCommon = timeline > scannedTimeline ? current.position() : end;
    return timeline == scannedTimeline
        || local
            .history(Math.max(timeline, scannedTimeline))
            .flatMap(history -> history.forkFrom(Math.min(timeline, scannedTimeline)))
            .filter(fork -> fork.lsn() >= neededInCommon)
            .isPresent();
  }

  /**
   * Returns a scan that has read the segments before this one, as far as the server still has them.
   */
  private static WalAccidentScan startBefore(
      long segment, long lookbackBytes, WalReplayPath path, LocalWal local, int majorVersion) {
    long bytes = path.base().segmentBytes();
    long first = segment;
    while (first > 0
        && (segment - first) * bytes < lookbackBytes
        && Files.exists(local.file(path.name(first - 1)))) {
      first--;
    }
    var started = new WalAccidentScan(local.data(), majorVersion, first * bytes, bytes);
    for (long next = first; next < segment; next++) {
      if (!readsWhole(started, local.file(path.name(next)))) {
        started = new WalAccidentScan(local.data(), majorVersion, (next + 1) * bytes, bytes);
      }
    }
    return started;
  }

  private static boolean readsWhole(WalAccidentScan scan, Path segment) {
    try {
      scan.read(segment, Long.MAX_VALUE);
      return !scan.hasEnded();
    } catch (IOException | RuntimeException recycledOrDamaged) {
      return false;
    }
  }
}
