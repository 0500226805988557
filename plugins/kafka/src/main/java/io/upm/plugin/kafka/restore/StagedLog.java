package io.upm.plugin.kafka.restore;

import io.upm.plugin.kafka.archive.Extent;
import io.upm.plugin.kafka.log.BatchCursor;
import io.upm.plugin.kafka.log.Segment;
import io.upm.spi.PluginException;
import io.upm.spi.store.FileRange;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/** The segments of a partition that is being downloaded, outside the broker's log directories. */
final class StagedLog {
  private static final long MAX_SEGMENT_BYTES = 256L << 20;

  /** An object of this size becomes a segment without being copied. */
  private static final long MIN_MOVED_BYTES = 16L << 20;

  private final Path directory;
  private final List<Segment> segments = new ArrayList<>();
  private long segmentBytes;
  private long end;

  StagedLog(Path directory) throws IOException {
    this.directory = Files.createDirectories(directory);
  }

  Path directory() {
    return directory;
  }

  List<Segment> segments() {
    return List.copyOf(segments);
  }

  /** Appends the batches of an extent that it doesn't have yet. It may take the object's file. */
  void append(Path object, Extent extent) throws IOException {
    long start;
    long baseOffset;
    try (BatchCursor batches = BatchCursor.open(object)) {
      batches.seek(extent.position());
      do {
        if (extent.to() <= end) {
          return;
        }
        if (!batches.next()) {
          throw PluginException.user(
              "The object %s doesn't have the batches that its index lists."
                  .formatted(extent.object().stored().key()));
        }
      } while (batches.nextOffset() <= end);
      start = batches.position();
      baseOffset = Math.min(Math.max(end, extent.from()), batches.baseOffset());
    }
    long length = extent.position() + extent.length() - start;
    boolean isMoved = length >= MIN_MOVED_BYTES && length == extent.object().stored().bytes();
    if (isMoved
        || segments.isEmpty()
        || segmentBytes + length > MAX_SEGMENT_BYTES
        || extent.to() - segments.getLast().baseOffset() >= Integer.MAX_VALUE) {
      segments.add(Segment.in(directory, baseOffset));
      segmentBytes = 0;
    }
    if (isMoved) {
      Files.move(object, segments.getLast().file());
    } else {
      try (FileChannel segment =
          FileChannel.open(
              segments.getLast().file(), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
        new FileRange(object, start, length).copyTo(segment.position(segmentBytes));
      }
    }
    segmentBytes += length;
    end = extent.to();
  }
}
