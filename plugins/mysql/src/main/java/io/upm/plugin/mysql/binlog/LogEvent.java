package io.upm.plugin.mysql.binlog;

/**
 * The header of a binary log event (<a
 * href="https://dev.mysql.com/doc/dev/mysql-server/latest/page_protocol_replication_binlog_event.html">Binlog
 * Event</a>).
 *
 * @param type the type code, such as {@link #GTID}
 * @param at its offset in the file
 * @param size the size of its body
 */
public record LogEvent(int type, long at, int size) {
  public static final int HEADER_BYTES = 19;

  public static final int GTID = 33;

  /** The first event of a transaction without a GTID. */
  public static final int ANONYMOUS = 34;

  /** The first event of a transaction with a tagged GTID. */
  public static final int TAGGED = 42;

  /** Lists the transactions of all earlier files. */
  public static final int PREVIOUS_GTIDS = 35;

  public static final int QUERY = 2;
  public static final int STOP = 3;
  public static final int ROTATE = 4;
  public static final int FORMAT = 15;
  static final int XID = 16;
  static final int TABLE = 19;
  static final int ROWS_QUERY = 29;
  static final int WRITE_ROWS = 30;
  static final int UPDATE_ROWS = 31;
  static final int DELETE_ROWS = 32;
  static final int XA_PREPARE = 38;
  static final int PARTIAL_UPDATE_ROWS = 39;
  static final int COMPRESSED = 40;

  /** Returns the offset of the next event. */
  public long end() {
    return at + HEADER_BYTES + size;
  }
}
