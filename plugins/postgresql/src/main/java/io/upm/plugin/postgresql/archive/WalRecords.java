package io.upm.plugin.postgresql.archive;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Predicate;
import java.util.zip.CRC32C;

/**
 * Reads WAL records from one segment after another, with constant memory. The layout is that of
 * xlog_internal.h and xlogrecord.h. Like the server, it takes a wrong page address or checksum for
 * the end of the WAL. Unlike {@code pg_waldump}, it needs only one segment at a time.
 */
final class WalRecords {
  private static final int PAGE_INFO = 2;
  private static final int PAGE_ADDRESS = 8;
  private static final int PAGE_REMAINING = 16;
  private static final int PAGE_SIZE = 36;
  private static final int SHORT_PAGE_HEADER = 24;
  private static final int LONG_PAGE_HEADER = 40;
  private static final int CONTINUES_RECORD = 1;

  private static final int XID = 4;
  private static final int INFO = 16;
  private static final int RESOURCE_MANAGER = 17;
  private static final int CHECKSUM = 20;
  private static final int RECORD_HEADER = 24;
  private static final int XLOG_SWITCH = 0x40;

  private static final int TOP_LEVEL_XID = 252;
  private static final int ORIGIN = 253;
  private static final int LONG_DATA = 254;

  private static final int KEPT_BYTES = 256 << 10;

  private final long segmentBytes;
  private final ByteBuffer kept = ByteBuffer.allocate(KEPT_BYTES).order(ByteOrder.nativeOrder());
  private final CRC32C checksum = new CRC32C();
  private long position;
  private int remaining;
  private boolean hasEnded;

  /**
   * A complete record. It is valid only until the next one is read.
   *
   * @param end the position after it
   * @param body its first bytes after the header
   */
  record Entry(int resourceManager, int info, int xid, long end, ByteBuffer body) {
    /** Returns the main data of a record that refers to no block. */
    ByteBuffer mainData() {
      int at = 0;
      at += Byte.toUnsignedInt(body.get(at)) == ORIGIN ? 1 + Short.BYTES : 0;
      at += Byte.toUnsignedInt(body.get(at)) == TOP_LEVEL_XID ? 1 + Integer.BYTES : 0;
      at += Byte.toUnsignedInt(body.get(at)) == LONG_DATA ? 1 + Integer.BYTES : 2;
      return body.slice(at, body.limit() - at).order(ByteOrder.nativeOrder());
    }
  }

  /**
   * @param start the end of a record, or the start of a segment
   */
  WalRecords(long start, long segmentBytes) {
    this.position = start;
    this.segmentBytes = segmentBytes;
  }

  long position() {
    return position;
  }

  /** Whether it has found the end of the valid WAL. */
  boolean hasEnded() {
    return hasEnded;
  }

  /** Continues in the segment with the current position, until the visitor returns false. */
  void read(Path segment, Predicate<Entry> visitor) throws IOException {
    long end = (position / segmentBytes + 1) * segmentBytes;
    try (var file = new RandomAccessFile(segment.toFile(), "r")) {
      ByteBuffer first = ByteBuffer.allocate(LONG_PAGE_HEADER).order(ByteOrder.nativeOrder());
      file.readFully(first.array());
      int pageBytes = first.getInt(PAGE_SIZE);
      if (Integer.bitCount(pageBytes) != 1 || pageBytes < 1 << 10 || pageBytes > 1 << 16) {
        hasEnded = true;
        return;
      }
      ByteBuffer page = ByteBuffer.allocate(pageBytes).order(ByteOrder.nativeOrder());
      boolean proceeds = true;
      while (proceeds && !hasEnded && position < end) {
        long address = position - position % pageBytes;
        file.seek(address % segmentBytes);
        file.readFully(page.array());
        hasEnded = page.getLong(PAGE_ADDRESS) != address;
        proceeds = !hasEnded && readPage(page, address, visitor);
      }
    }
  }

  private boolean readPage(ByteBuffer page, long address, Predicate<Entry> visitor) {
    long end = address + page.capacity();
    if (position == address) {
      position += address % segmentBytes == 0 ? LONG_PAGE_HEADER : SHORT_PAGE_HEADER;
      if ((page.getShort(PAGE_INFO) & CONTINUES_RECORD) == 0) {
        // A server that has crashed within a record overwrites its rest.
        remaining = 0;
      } else if (remaining == 0) {
        long skipped = Integer.toUnsignedLong(page.getInt(PAGE_REMAINING));
        position = Math.min(end, roundUp(position + skipped, Long.BYTES));
      }
    }
    while (position < end) {
      int offset = (int) (position - address);
      if (remaining == 0) {
        remaining = page.getInt(offset);
        kept.clear();
        checksum.reset();
        if (remaining < RECORD_HEADER) {
          hasEnded = true;
          return false;
        }
      }
      int bytes = Math.min(remaining, page.capacity() - offset);
      int ofHeader = Math.clamp((long) RECORD_HEADER - kept.position(), 0, bytes);
      checksum.update(page.array(), offset + ofHeader, bytes - ofHeader);
      kept.put(page.array(), offset, Math.min(bytes, kept.remaining()));
      remaining -= bytes;
      position = roundUp(position + bytes, Long.BYTES);
      if (remaining == 0 && !finishRecord(visitor)) {
        return false;
      }
    }
    return true;
  }

  private boolean finishRecord(Predicate<Entry> visitor) {
    checksum.update(kept.array(), 0, CHECKSUM);
    if ((int) checksum.getValue() != kept.getInt(CHECKSUM)) {
      hasEnded = true;
      return false;
    }
    int resourceManager = Byte.toUnsignedInt(kept.get(RESOURCE_MANAGER));
    int info = kept.get(INFO) & 0xF0;
    if (resourceManager == 0 && info == XLOG_SWITCH) {
      position = roundUp(position, segmentBytes);
    }
    ByteBuffer body = kept.slice(RECORD_HEADER, kept.position() - RECORD_HEADER);
    return visitor.test(new Entry(resourceManager, info, kept.getInt(XID), position, body));
  }

  private static long roundUp(long value, long unit) {
    return Math.ceilDiv(value, unit) * unit;
  }

  /** Ends a segment's WAL at an offset. The server requires the file to keep its size. */
  static void eraseFrom(Path segment, long offset) throws IOException {
    try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
      ByteBuffer zeros = ByteBuffer.allocate(KEPT_BYTES);
      long size = file.size();
      long at = offset;
      while (at < size) {
        at += file.write(zeros.clear().limit((int) Math.min(KEPT_BYTES, size - at)), at);
      }
    }
  }
}
