package io.upm.plugin.postgresql.replication;

/**
 * Finds out when a standby has all WAL of a primary that is shutting down.
 *
 * <p>The primary ends the stream only after its checkpointer has exited, which takes longer the
 * more shared buffers it has touched. Its last record, the shutdown checkpoint, arrives before
 * that. This only times the detaching of a standby, and proves nothing: a missed record costs time,
 * and a mistaken one costs the old primary a rewind.
 */
public final class LastWal {
  /**
   * The record takes 120 bytes, unless it crosses a page. The pattern is its header on a
   * little-endian server (xlogrecord.h): the length 114, no transaction, any previous record,
   * XLOG_CHECKPOINT_SHUTDOWN of RM_XLOG_ID, any checksum, and 88 bytes of data.
   */
  public static final String IS_RECEIVED =
      """
      SELECT status IS DISTINCT FROM 'streaming' OR encode(pg_read_binary_file(
          'pg_wal/' || upper(lpad(to_hex(received_tli), 8, '0') || lpad(to_hex(lsn >> 32), 8, '0')
            || lpad(to_hex((lsn & 4294967295) / size), 8, '0')), lsn % size, 26, true), 'hex')
        LIKE '7200000000000000________________00000000________ff58'
      FROM pg_stat_get_wal_receiver(), int8(flushed_lsn - '0/0' - 120) lsn, pg_size_bytes(current_setting('wal_segment_size')) size
      """;

  private LastWal() {}
}
