package io.upm.plugin.redis.importing;

import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.LongConsumer;

/**
 * Copies an RDB snapshot, and inserts the import's marker after its header. It verifies the
 * original's checksum, and ends the copy with a new one.
 */
final class RdbCopy {
  private static final int HEADER_BYTES = 9;
  private static final int BUFFER_BYTES = 64 << 10;

  /** Reads like {@link java.io.InputStream#read(byte[], int, int)}. */
  interface Input {
    int read(byte[] target, int offset, int maxCount) throws IOException;
  }

  private final Input in;
  private final long length;
  private final byte[] endMark;
  private final Crc64 originalCrc = new Crc64();
  private final Crc64 copyCrc = new Crc64();

  private RdbCopy(Input in, long length, byte[] endMark) {
    this.in = in;
    this.length = length;
    this.endMark = endMark;
  }

  static RdbCopy ofLength(Input in, long length) {
    return new RdbCopy(in, length, new byte[0]);
  }

  /** For a diskless sync, whose length is unknown. The source sends nothing after the mark. */
  static RdbCopy untilMark(Input in, String mark) {
    return new RdbCopy(in, Long.MAX_VALUE, mark.getBytes(StandardCharsets.ISO_8859_1));
  }

  /**
   * Writes the copy.
   *
   * @param progress gets the number of bytes that have been read
   */
  void writeTo(OutputStream out, RedisImportMarker marker, LongConsumer progress)
      throws IOException {
    var buffer = new byte[BUFFER_BYTES];
    int filled = 0;
    while (filled < HEADER_BYTES) {
      filled += read(buffer, filled, HEADER_BYTES - filled);
    }
    pass(buffer, HEADER_BYTES, out);
    byte[] entry = marker.rdbEntry().getBytes(StandardCharsets.ISO_8859_1);
    copyCrc.update(entry, entry.length);
    out.write(entry);
    int tail = Long.BYTES + endMark.length;
    filled = 0;
    for (long total = HEADER_BYTES; total < length && !endsWithMark(buffer, filled); ) {
      int count = read(buffer, filled, (int) Math.min(buffer.length - filled, length - total));
      total += count;
      filled += count;
      if (filled > tail) {
        pass(buffer, filled - tail, out);
        System.arraycopy(buffer, filled - tail, buffer, 0, tail);
        filled = tail;
      }
      progress.accept(total);
    }
    ByteBuffer checksum = ByteBuffer.wrap(buffer).order(ByteOrder.LITTLE_ENDIAN);
    // A server with "rdbchecksum no" writes 0.
    if (filled < tail || (checksum.getLong(0) != 0 && checksum.getLong(0) != originalCrc.value())) {
      throw new IOException("the snapshot has a wrong checksum");
    }
    out.write(checksum.putLong(0, copyCrc.value()).array(), 0, Long.BYTES);
  }

  private int read(byte[] buffer, int offset, int maxCount) throws IOException {
    int count = in.read(buffer, offset, maxCount);
    if (count < 0) {
      throw new EOFException("the snapshot is truncated");
    }
    return count;
  }

  private boolean endsWithMark(byte[] buffer, int filled) {
    return endMark.length > 0
        && filled >= endMark.length
        && Arrays.equals(buffer, filled - endMark.length, filled, endMark, 0, endMark.length);
  }

  private void pass(byte[] bytes, int count, OutputStream out) throws IOException {
    originalCrc.update(bytes, count);
    copyCrc.update(bytes, count);
    out.write(bytes, 0, count);
  }
}
