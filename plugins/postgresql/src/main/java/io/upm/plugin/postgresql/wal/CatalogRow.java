package io.upm.plugin.postgresql.wal;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The first columns of a row version in pg_class, pg_attribute, pg_namespace or pg_database. All
 * start with an OID and a name. The layouts are those of bufpage.h, htup_details.h and the
 * catalogs' headers.
 */
final class CatalogRow {
  /** The {@link #xmin} of a row that is older than all transactions. */
  static final int FROZEN = 2;

  /** Stands in for an old version that is unknown. All its columns are zero. */
  static final CatalogRow BLANK = new CatalogRow(FROZEN, /* xmax= */ 0, PageImage.PAGE_BYTES);

  private static final int KEPT_BYTES = 132;
  private static final int PAGE_LOWER = 12;
  private static final int PAGE_HEADER = 24;
  private static final int ITEM_NORMAL = 1;
  private static final int XMAX = 4;
  private static final int INFOMASK = 20;
  private static final int XMIN_FROZEN = 0x0300;
  private static final int DATA_OFFSET = 22;
  private static final int TUPLE_HEADER = 23;
  private static final int NAME = 4;
  private static final int NAME_END = 68;
  private static final int NAMESPACE = 68;
  private static final int COLUMN_TYPE = 68;
  private static final int FILE_NUMBER = 88;
  private static final int TABLESPACE = 92;
  private static final int PAGES = 96;
  private static final int TUPLES = 100;
  private static final int PERSISTENCE = 114;
  private static final int KIND = 115;
  private static final int IS_PARTITION = 127;
  private static final int CONNECTION_LIMIT = 80;
  private static final int INVALID_DATABASE = -2;
  static final int FIRST_USER_OID = 16384;

  private final int xmin;
  private final int xmax;
  private final int length;
  private final byte[] columns = new byte[KEPT_BYTES];

  private CatalogRow(int xmin, int xmax, int length) {
    this.xmin = xmin;
    this.xmax = xmax;
    this.length = length;
  }

  /** Returns a page's live and dead rows by item number. */
  static Map<Integer, CatalogRow> allOf(ByteBuffer page) {
    var rows = new HashMap<Integer, CatalogRow>();
    int items = (Math.min(page.getChar(PAGE_LOWER), page.limit()) - PAGE_HEADER) / Integer.BYTES;
    for (int index = 0; index < items; index++) {
      int item = page.getInt(PAGE_HEADER + index * Integer.BYTES);
      int at = item & 0x7FFF;
      int end = at + (item >>> 17);
      // The server may be writing a page while it is read from its file.
      if ((item >>> 15 & 3) != ITEM_NORMAL
          || end > page.limit()
          || end - at < TUPLE_HEADER + NAME_END) {
        continue;
      }
      int data = Math.min(end, at + Byte.toUnsignedInt(page.get(at + DATA_OFFSET)));
      boolean isFrozen = (page.getChar(at + INFOMASK) & XMIN_FROZEN) == XMIN_FROZEN;
      var row =
          new CatalogRow(isFrozen ? FROZEN : page.getInt(at), page.getInt(at + XMAX), end - data);
      page.get(data, row.columns, 0, Math.min(row.length, KEPT_BYTES));
      rows.put(index + 1, row);
    }
    return rows;
  }

  /**
   * Returns a new row from the WAL, or empty if it needs unknown bytes of the old one.
   *
   * @param logged an xl_heap_header, followed by the null bitmap and the columns
   * @param prefix the number of bytes at its start that an update has left out as unchanged
   * @param suffix the same at its end
   */
  static Optional<CatalogRow> ofLogged(
      int xid, ByteBuffer logged, Optional<CatalogRow> old, int prefix, int suffix) {
    int dataOffset = Byte.toUnsignedInt(logged.position(logged.position() + 2 * Short.BYTES).get());
    logged.position(logged.position() + dataOffset - TUPLE_HEADER);
    var row = new CatalogRow(xid, /* xmax= */ 0, prefix + logged.remaining() + suffix);
    for (int at = 0; at < Math.min(row.length, KEPT_BYTES); at++) {
      if (at >= prefix && logged.hasRemaining()) {
        row.columns[at] = logged.get();
        continue;
      }
      int source = at < prefix || old.isEmpty() ? at : at + old.get().length - row.length;
      if (old.isEmpty() || source < 0) {
        return Optional.empty();
      }
      // Only columns of variable length can move, and none of them is read.
      row.columns[at] = source < KEPT_BYTES ? old.get().columns[source] : 0;
    }
    return Optional.of(row);
  }

  /** Returns the row of an update in place, which logs only its columns. */
  static CatalogRow ofColumns(int xmin, ByteBuffer logged) {
    var row = new CatalogRow(xmin, /* xmax= */ 0, logged.remaining());
    logged.get(row.columns, 0, Math.min(row.length, KEPT_BYTES));
    return row;
  }

  int xmin() {
    return xmin;
  }

  int xmax() {
    return xmax;
  }

  int oid() {
    return WalRecords.intAt(columns, 0);
  }

  /** Reads the name as UTF-8, or as Latin-1 if it isn't valid. */
  String name() {
    int end = NAME;
    while (end < NAME_END && columns[end] != 0) {
      end++;
    }
    try {
      return StandardCharsets.UTF_8
          .newDecoder()
          .decode(ByteBuffer.wrap(columns, NAME, end - NAME))
          .toString();
    } catch (CharacterCodingException _) {
      return new String(columns, NAME, end - NAME, StandardCharsets.ISO_8859_1);
    }
  }

  int namespace() {
    return WalRecords.intAt(columns, NAMESPACE);
  }

  /** Returns 0 for a partitioned table and for a mapped catalog. */
  int fileNumber() {
    return WalRecords.intAt(columns, FILE_NUMBER);
  }

  boolean isInvalidDatabase() {
    return WalRecords.intAt(columns, CONNECTION_LIMIT) == INVALID_DATABASE;
  }

  boolean isPartitionedTable(int majorVersion) {
    return isUserTable(majorVersion) && fileNumber() == 0;
  }

  int tablespace() {
    return WalRecords.intAt(columns, TABLESPACE);
  }

  /** Whether it is a plain or partitioned table, and not a temporary one. */
  boolean isUserTable(int majorVersion) {
    return Integer.compareUnsigned(oid(), FIRST_USER_OID) >= 0
        && !isTemporary(majorVersion)
        && (flag(KIND, majorVersion) == 'r' || flag(KIND, majorVersion) == 'p');
  }

  /** Whether changes of its rows are logged, as are those of a TOAST table. */
  boolean hasLoggedRows(int majorVersion) {
    return !isTemporary(majorVersion) && "rtm".indexOf(flag(KIND, majorVersion)) >= 0;
  }

  boolean isPartition(int majorVersion) {
    return flag(IS_PARTITION, majorVersion) != 0;
  }

  boolean isTemporary(int majorVersion) {
    return flag(PERSISTENCE, majorVersion) == 't';
  }

  /** PostgreSQL 18 has added relallfrozen before these columns. */
  private byte flag(int offset, int majorVersion) {
    return columns[offset + (majorVersion >= 18 ? Integer.BYTES : 0)];
  }

  /** Returns a table's rows at its last VACUUM or ANALYZE, or 0 if it had none. */
  long estimatedRows() {
    return Math.max(0, (long) Float.intBitsToFloat(WalRecords.intAt(columns, TUPLES)));
  }

  /** Returns a table's pages at that time. */
  long estimatedPages() {
    return Integer.toUnsignedLong(WalRecords.intAt(columns, PAGES));
  }

  /** Returns a column's type with its modifier, which follows fields that later versions lack. */
  long columnType(int majorVersion) {
    int modifier = majorVersion >= 18 ? 76 : majorVersion >= 16 ? 80 : 88;
    return (long) WalRecords.intAt(columns, COLUMN_TYPE) << Integer.SIZE
        | Integer.toUnsignedLong(WalRecords.intAt(columns, modifier));
  }

  /** The server renames a column that it drops (heap.c). */
  boolean isDroppedColumn() {
    return name().startsWith("........pg.dropped.");
  }
}
