package io.upm.plugin.kafka.log;

import io.upm.spi.store.FileRange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * What a partition's files have of a range of offsets.
 *
 * @param from where the files begin, if that is after the requested offset
 * @param to where the files or the allowed bytes end, if that is before the requested offset
 * @param completeFrom no record of the requested range is missing from this offset on
 */
public record LogRange(long from, long to, long completeFrom, List<LogSlice> slices) {
  /** Finds the slices by the headers of their batches. */
  public static LogRange read(List<Segment> segments, long from, long to, long maxBytes)
      throws IOException {
    long start =
        segments.isEmpty()
            ? from
            : Math.clamp(segments.getFirst().baseOffset(), from, Math.max(from, to));
    var scan = new Scan(start, to, maxBytes);
    for (Segment segment : segments) {
      if (scan.isDone()) {
        break;
      }
      scan.skipTo(segment.baseOffset());
      scan.read(segment);
    }
    return new LogRange(start, scan.next, scan.completeFrom, scan.slices);
  }

  public long bytes() {
    return slices.stream().mapToLong(slice -> slice.bytes().length()).sum();
  }

  private static final class Scan {
    private final long to;
    private final List<LogSlice> slices = new ArrayList<>();
    private long bytesLeft;
    private long next;
    private long completeFrom;

    Scan(long from, long to, long maxBytes) {
      this.next = from;
      this.completeFrom = from;
      this.to = to;
      this.bytesLeft = maxBytes;
    }

    boolean isDone() {
      return next >= to || bytesLeft <= 0;
    }

    void skipTo(long offset) {
      if (offset > next) {
        next = Math.min(offset, to);
        completeFrom = next;
      }
    }

    void read(Segment segment) throws IOException {
      try (BatchCursor batches = segment.openNear(next)) {
        var slice = new LogSlice(new FileRange(segment.file(), 0, 0), next, next, 0);
        while (!isDone() && batches.next()) {
          if (batches.nextOffset() <= next) {
            continue;
          }
          skipTo(batches.baseOffset());
          if (next < to) {
            slice = add(batches, slice);
          }
        }
        if (slice.bytes().length() > 0) {
          slices.add(slice);
        }
      }
    }

    private LogSlice add(BatchCursor batch, LogSlice open) {
      next = batch.nextOffset();
      bytesLeft -= batch.size();
      if (batch.recordCount() < next - batch.baseOffset()) {
        completeFrom = next;
      }
      long length = open.bytes().length() + batch.size();
      Path file = open.bytes().file();
      var longer =
          new LogSlice(
              new FileRange(file, batch.position() + batch.size() - length, length),
              open.from(),
              next,
              open.compressedBytes() + (batch.isCompressed() ? batch.size() : 0));
      if (length < LogSlice.MAX_BYTES) {
        return longer;
      }
      slices.add(longer);
      return new LogSlice(new FileRange(file, 0, 0), next, next, 0);
    }
  }
}
