package io.upm.plugin.postgresql.replication;

import io.upm.plugin.postgresql.client.PostgresSession;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.Map;

/**
 * Finds out whether a standby's WAL ends with a shutdown checkpoint. That proves that its primary
 * has shut down cleanly, also when the primary's Pod is gone. No SQL function reports it, so this
 * reads the record (XLogRecord in xlogrecord.h).
 */
final class ShutdownCheckpoint {
  /** More than the record has, which is 114 bytes up to PostgreSQL 18. */
  private static final int TAIL_BYTES = 160;

  private static final int ALIGNMENT = 8;
  private static final int PAGE_HEADER_BYTES = 24;
  private static final int SEGMENT_HEADER_BYTES = 40;

  /** The record's header, and that of its only data block. */
  private static final int HEADER_BYTES = 26;

  private static final int XID_OFFSET = 4;
  private static final int KIND_OFFSET = 16;
  private static final int BLOCK_OFFSET = 24;
  private static final byte SHORT_DATA_BLOCK = (byte) 255;

  private static final String SIZES =
      "SELECT wal_block_size, bytes_per_wal_segment FROM pg_control_init()";
  private static final String READ =
      "SELECT encode(pg_read_binary_file(?, ?::bigint, ?::bigint, true), 'hex') AS hex";

  private ShutdownCheckpoint() {}

  static boolean endsWal(PostgresSession session, WalPosition wal) throws SQLException {
    Map<String, String> sizes = session.row(SIZES).orElseThrow();
    long pageSize = Long.parseLong(sizes.getOrDefault("wal_block_size", ""));
    long segmentSize = Long.parseLong(sizes.getOrDefault("bytes_per_wal_segment", ""));
    var tail = new StringBuilder();
    long missing = TAIL_BYTES;
    // The record may begin on the previous page.
    for (long end = wal.end(); missing > 0 && end > 0; ) {
      long page = (end - 1) / pageSize * pageSize;
      long header = page % segmentSize == 0 ? SEGMENT_HEADER_BYTES : PAGE_HEADER_BYTES;
      long length = Math.clamp(end - page - header, 0, missing);
      String file =
          "pg_wal/%08X%08X%08X"
              .formatted(wal.timeline(), page >>> 32, (page & 0xFFFF_FFFFL) / segmentSize);
      Map<String, String> row =
          session.rows(READ, file, (end - length) % segmentSize, length).getFirst();
      tail.insert(0, row.getOrDefault("hex", ""));
      missing -= length;
      end = page;
    }
    return isLastRecordOf(HexFormat.of().parseHex(tail));
  }

  /** Both the kind XLOG_CHECKPOINT_SHUTDOWN and its resource manager have the number 0. */
  private static boolean isLastRecordOf(byte[] tail) {
    ByteBuffer bytes = ByteBuffer.wrap(tail).order(ByteOrder.LITTLE_ENDIAN);
    for (int start = 0; start + HEADER_BYTES <= tail.length; start += ALIGNMENT) {
      int length = bytes.getInt(start);
      if (length == HEADER_BYTES + Byte.toUnsignedInt(tail[start + BLOCK_OFFSET + 1])
          && Math.ceilDiv(length, ALIGNMENT) * ALIGNMENT == tail.length - start
          && bytes.getInt(start + XID_OFFSET) == 0
          && bytes.getShort(start + KIND_OFFSET) == 0
          && tail[start + BLOCK_OFFSET] == SHORT_DATA_BLOCK) {
        return true;
      }
    }
    return false;
  }
}
