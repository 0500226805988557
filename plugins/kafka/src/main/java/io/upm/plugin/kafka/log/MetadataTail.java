package io.upm.plugin.kafka.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Follows a node's copy of the metadata log. Not thread-safe. */
public final class MetadataTail {
  public static final String PARTITION = "__cluster_metadata-0";

  /** A new agent learns of the deletions in at least this time, if the log still has them. */
  public static final Duration MEMORY = Duration.ofHours(1);

  private static final String SNAPSHOT = "\\d+-\\d+\\.checkpoint";

  private final LocalLog log;
  private ClusterMetadata metadata = new ClusterMetadata();
  private long end;

  /** Takes the {@code metadata.log.dir}. */
  public MetadataTail(Path directory) {
    this.log = new LocalLog(directory.resolve(PARTITION));
  }

  public LocalLog log() {
    return log;
  }

  public ClusterMetadata metadata() {
    return metadata;
  }

  /** The offset after the last record that was applied. */
  public long end() {
    return end;
  }

  /** Applies the records before an offset, which must be committed. */
  public void advanceTo(long committed) throws IOException {
    if (committed <= end) {
      return;
    }
    List<Segment> segments = log.segmentsFrom(end);
    long start = segments.isEmpty() ? 0 : segments.getFirst().baseOffset();
    if (end == 0 || start > end) {
      loadSnapshot(start, committed);
      segments = log.segmentsFrom(end);
    }
    for (Segment segment : segments) {
      try (BatchCursor batches = segment.openNear(end)) {
        while (batches.next() && batches.nextOffset() <= committed) {
          if (batches.nextOffset() > end) {
            metadata.apply(batches);
            end = batches.nextOffset();
          }
        }
      }
    }
  }

  private void loadSnapshot(long logStart, long committed) throws IOException {
    Optional<Path> chosen = Optional.empty();
    for (Path snapshot : snapshots(log.directory())) {
      boolean isOld =
          Files.getLastModifiedTime(snapshot).toInstant().plus(MEMORY).isBefore(Instant.now());
      if (endOf(snapshot) >= logStart
          && endOf(snapshot) <= committed
          && (isOld || (chosen.isEmpty() && logStart > 0))) {
        chosen = Optional.of(snapshot);
      }
    }
    if (chosen.isEmpty() && logStart > 0) {
      throw new IOException("no snapshot precedes the metadata log");
    }
    var loaded = new ClusterMetadata();
    if (chosen.isPresent()) {
      loaded.applyAll(chosen.get());
    }
    metadata = loaded;
    end = chosen.map(MetadataTail::endOf).orElse(0L);
  }

  /** Returns the snapshots in the directory of the partition, oldest first. */
  public static List<Path> snapshots(Path partition) throws IOException {
    try (Stream<Path> files = Files.list(partition)) {
      return files
          .filter(file -> String.valueOf(file.getFileName()).matches(SNAPSHOT))
          .sorted()
          .toList();
    }
  }

  private static long endOf(Path snapshot) {
    return Long.parseLong(String.valueOf(snapshot.getFileName()).split("-", 2)[0]);
  }
}
