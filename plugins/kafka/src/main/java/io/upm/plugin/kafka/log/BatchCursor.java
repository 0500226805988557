package io.upm.plugin.kafka.log;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.Records;

/**
 * Moves over the record batches of a segment or a snapshot. It reads only their headers unless it
 * is asked for more, so a file of any size needs a few KiB. A batch that is cut short ends the
 * file, as it does for Kafka.
 */
public final class BatchCursor implements Closeable {
  private static final int LENGTH_AT = 8;
  private static final int EPOCH_AT = 12;
  private static final int FORMAT_AT = 16;
  private static final int FORMAT = 2;
  private static final int CHECKSUM_AT = 17;
  private static final int ATTRIBUTES_AT = 21;
  private static final int LAST_OFFSET_DELTA_AT = 23;
  private static final int MAX_TIMESTAMP_AT = 35;
  private static final int PRODUCER_ID_AT = 43;
  private static final int PRODUCER_EPOCH_AT = 51;
  private static final int RECORD_COUNT_AT = 57;
  private static final int CODEC_MASK = 0x07;
  private static final int TRANSACTIONAL_FLAG = 0x10;
  private static final int CONTROL_FLAG = 0x20;
  private static final int HEADER = DefaultRecordBatch.RECORD_BATCH_OVERHEAD;
  private static final int WINDOW_BYTES = 4096;
  private static final int CHECKSUM_BUFFER_BYTES = 64 << 10;
  private static final int READS_PER_YIELD = 256;

  private final FileChannel file;
  private final long fileSize;
  private final ByteBuffer window = ByteBuffer.allocate(WINDOW_BYTES).limit(0);
  private long windowStart;
  private int changedBytes;
  private int reads;
  private long position;
  private int size;

  private BatchCursor(FileChannel file) throws IOException {
    this.file = file;
    this.fileSize = file.size();
  }

  public static BatchCursor open(Path file) throws IOException {
    return new BatchCursor(FileChannel.open(file));
  }

  /** Opens a file that no broker uses. */
  public static BatchCursor openForUpdate(Path file) throws IOException {
    return new BatchCursor(
        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE));
  }

  /** Makes the batch at this byte the next one. */
  public void seek(long target) {
    position = target;
    size = 0;
  }

  /** Moves to the next batch. At the end, {@link #position} is the byte after the last one. */
  public boolean next() throws IOException {
    seek(position + size);
    if (position + HEADER > fileSize) {
      return false;
    }
    if (position < windowStart || position + HEADER > windowStart + window.limit()) {
      moveWindow();
    }
    long length = (long) Records.LOG_OVERHEAD + window.getInt(at(LENGTH_AT));
    if (length < HEADER
        || length > Math.min(Integer.MAX_VALUE, fileSize - position)
        || window.get(at(FORMAT_AT)) != FORMAT) {
      return false;
    }
    size = (int) length;
    return true;
  }

  private void moveWindow() throws IOException {
    writeChanges();
    // The agent's probes share a few carrier threads with this loop.
    if (++reads % READS_PER_YIELD == 0) {
      Thread.yield();
    }
    windowStart = position;
    readFully(window.clear().limit((int) Math.min(WINDOW_BYTES, fileSize - position)), position);
  }

  private ByteBuffer readFully(ByteBuffer buffer, long start) throws IOException {
    while (buffer.hasRemaining()) {
      if (file.read(buffer, start + buffer.position()) < 0) {
        throw new EOFException("a segment was truncated while it was read");
      }
    }
    return buffer.flip();
  }

  private int at(int field) {
    return (int) (position - windowStart) + field;
  }

  public long position() {
    return position;
  }

  public int size() {
    return size;
  }

  public long baseOffset() {
    return window.getLong(at(0));
  }

  /** The offset after the batch. Compaction removes records, but doesn't change it. */
  public long nextOffset() {
    return baseOffset() + window.getInt(at(LAST_OFFSET_DELTA_AT)) + 1;
  }

  public int leaderEpoch() {
    return window.getInt(at(EPOCH_AT));
  }

  public long maxTimestamp() {
    return window.getLong(at(MAX_TIMESTAMP_AT));
  }

  public long producerId() {
    return window.getLong(at(PRODUCER_ID_AT));
  }

  public short producerEpoch() {
    return window.getShort(at(PRODUCER_EPOCH_AT));
  }

  public int recordCount() {
    return window.getInt(at(RECORD_COUNT_AT));
  }

  public boolean isCompressed() {
    return hasAttribute(CODEC_MASK);
  }

  public boolean isTransactional() {
    return hasAttribute(TRANSACTIONAL_FLAG);
  }

  public boolean isControl() {
    return hasAttribute(CONTROL_FLAG);
  }

  private boolean hasAttribute(int mask) {
    return (window.getShort(at(ATTRIBUTES_AT)) & mask) != 0;
  }

  /** Loads the batch, which must not be compressed. It is meant for Kafka's own small records. */
  public Iterable<Record> records() throws IOException {
    ByteBuffer batch = ByteBuffer.allocate(size);
    return MemoryRecords.readableRecords(
            at(size) <= window.limit()
                ? batch.put(window.array(), at(0), size).flip()
                : readFully(batch, position))
        .records();
  }

  /** Whether the batch matches its checksum, which covers all that follows that field. */
  public boolean isIntact() throws IOException {
    var checksum = new CRC32C();
    ByteBuffer buffer = ByteBuffer.allocate(Math.min(size, CHECKSUM_BUFFER_BYTES));
    for (long done = ATTRIBUTES_AT; done < size; done += buffer.limit()) {
      checksum.update(
          readFully(
              buffer.clear().limit((int) Math.min(buffer.capacity(), size - done)),
              position + done));
    }
    return window.getInt(at(CHECKSUM_AT)) == (int) checksum.getValue();
  }

  /** The checksum doesn't cover this field. */
  public void setLeaderEpoch(int epoch) {
    if (leaderEpoch() != epoch) {
      window.putInt(at(EPOCH_AT), epoch);
      changedBytes = at(EPOCH_AT) + Integer.BYTES;
    }
  }

  /** Replaces the batch with one of the same size. */
  public void replace(MemoryRecords batch) throws IOException {
    if (batch.sizeInBytes() != size) {
      throw new IOException(
          "a batch of %d bytes can't replace one of %d".formatted(batch.sizeInBytes(), size));
    }
    writeChanges();
    writeFully(batch.buffer().slice(), position);
    moveWindow();
  }

  /** Removes this batch and all later ones. */
  public void truncate() throws IOException {
    writeChanges();
    file.truncate(position);
  }

  private void writeChanges() throws IOException {
    if (changedBytes > 0) {
      writeFully(window.slice(0, changedBytes), windowStart);
      changedBytes = 0;
    }
  }

  private void writeFully(ByteBuffer buffer, long start) throws IOException {
    while (buffer.hasRemaining()) {
      file.write(buffer, start + buffer.position());
    }
  }

  @Override
  public void close() throws IOException {
    try (file) {
      writeChanges();
    }
  }
}
