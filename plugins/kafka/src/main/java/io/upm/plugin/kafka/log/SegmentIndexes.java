package io.upm.plugin.kafka.log;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Writes a segment's indexes as Kafka does. A broker would rebuild missing ones, and apply no
 * metadata meanwhile.
 */
public final class SegmentIndexes implements Closeable {
  private static final int INTERVAL_BYTES = 4096;
  private static final short ABORTED_ENTRY_VERSION = 0;

  private final Segment segment;
  private final DataOutputStream offsets;
  private final DataOutputStream times;
  private @Nullable DataOutputStream aborted;
  private long indexedPosition;
  private long indexedTimestamp = -1;
  private long maxTimestamp = -1;
  private long offsetOfMaxTimestamp;

  public SegmentIndexes(Segment segment) throws IOException {
    this.segment = segment;
    this.offsets = create(Segment.INDEX);
    this.times = create(".timeindex");
  }

  private DataOutputStream create(String suffix) throws IOException {
    Path file = Segment.fileIn(segment.file().resolveSibling(""), segment.baseOffset(), suffix);
    return new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)));
  }

  /** Adds the segment's next batch. */
  public void add(BatchCursor batch) throws IOException {
    long lastOffset = batch.nextOffset() - 1;
    if (batch.maxTimestamp() > maxTimestamp) {
      maxTimestamp = batch.maxTimestamp();
      offsetOfMaxTimestamp = lastOffset;
    }
    if (batch.position() - indexedPosition > INTERVAL_BYTES) {
      indexedPosition = batch.position();
      offsets.writeInt(Math.toIntExact(lastOffset - segment.baseOffset()));
      offsets.writeInt(Math.toIntExact(indexedPosition));
      indexTimestamp();
    }
  }

  private void indexTimestamp() throws IOException {
    if (maxTimestamp > indexedTimestamp) {
      indexedTimestamp = maxTimestamp;
      times.writeLong(maxTimestamp);
      times.writeInt(Math.toIntExact(offsetOfMaxTimestamp - segment.baseOffset()));
    }
  }

  /**
   * Adds a transaction whose abort marker is in this segment.
   *
   * @param lastStableOffset the first offset of the transactions that are open after the marker
   */
  public void addAborted(
      long producerId, long firstOffset, long markerOffset, long lastStableOffset)
      throws IOException {
    if (aborted == null) {
      aborted = create(".txnindex");
    }
    aborted.writeShort(ABORTED_ENTRY_VERSION);
    aborted.writeLong(producerId);
    aborted.writeLong(firstOffset);
    aborted.writeLong(markerOffset);
    aborted.writeLong(lastStableOffset);
  }

  @Override
  public void close() throws IOException {
    try (offsets;
        times;
        DataOutputStream _ = aborted) {
      indexTimestamp();
    }
  }
}
