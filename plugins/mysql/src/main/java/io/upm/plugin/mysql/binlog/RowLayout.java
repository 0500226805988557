package io.upm.plugin.mysql.binlog;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * What a table map event says about a table's rows, which is enough to count them without decoding
 * a value. The formats are those of {@code Table_map_event} and {@code Rows_event} in MySQL's
 * source. Not thread-safe.
 */
final class RowLayout {
  private static final int MAX_COLUMNS = 4096;
  private static final int FLAGS_BYTES = 2;
  private static final int PARTIAL_JSON = 1;

  // These are the values of enum_field_types.
  private static final int TINY = 1;
  private static final int SHORT = 2;
  private static final int LONG = 3;
  private static final int FLOAT = 4;
  private static final int DOUBLE = 5;
  private static final int TIMESTAMP = 7;
  private static final int LONGLONG = 8;
  private static final int INT24 = 9;
  private static final int DATE = 10;
  private static final int TIME = 11;
  private static final int DATETIME = 12;
  private static final int YEAR = 13;
  private static final int NEWDATE = 14;
  private static final int VARCHAR = 15;
  private static final int BIT = 16;
  private static final int TIMESTAMP2 = 17;
  private static final int DATETIME2 = 18;
  private static final int TIME2 = 19;
  private static final int TYPED_ARRAY = 20;
  private static final int VECTOR = 242;
  private static final int JSON = 245;
  private static final int NEWDECIMAL = 246;
  private static final int ENUM = 247;
  private static final int SET = 248;
  private static final int BLOB = 252;
  private static final int STRING = 254;
  private static final int GEOMETRY = 255;

  private final String database;
  private final String table;

  /** The bytes of each column's value, or the negated bytes of the length that precedes it. */
  private final int[] sizes;

  /** The minimum bytes of each column's value, which are 0 if it can be NULL. */
  private final int[] minSizes;

  private final byte[] bitmap;
  private int jsonColumns;

  /** Reads a table map event, starting after the table's id. */
  RowLayout(LogInput in) throws IOException {
    in.skip(FLAGS_BYTES);
    database = readName(in);
    table = readName(in);
    long columns = in.readPacked();
    if (columns < 1 || columns > MAX_COLUMNS) {
      throw new IOException("it has a table with %d columns".formatted(columns));
    }
    byte[] types = in.readBytes((int) columns);
    long metadataEnd = in.readPacked() + in.position();
    sizes = new int[types.length];
    for (int column = 0; column < types.length; column++) {
      int type = types[column] & 0xff;
      sizes[column] = readSize(type, in);
      jsonColumns += type == JSON ? 1 : 0;
    }
    in.skipTo(metadataEnd);
    bitmap = in.readBytes(bitmapBytes(types.length));
    minSizes = new int[types.length];
    for (int column = 0; column < types.length; column++) {
      minSizes[column] = isSet(column) ? 0 : Math.abs(sizes[column]);
    }
  }

  String database() {
    return database;
  }

  String table() {
    return table;
  }

  private static String readName(LogInput in) throws IOException {
    String name = new String(in.readBytes(in.readByte()), StandardCharsets.UTF_8);
    in.skip(1);
    return name;
  }

  /** Consumes a column's metadata. */
  private static int readSize(int type, LogInput in) throws IOException {
    return switch (type) {
      case TINY, YEAR -> 1;
      case SHORT -> 2;
      case INT24, DATE, NEWDATE, TIME -> 3;
      case LONG, TIMESTAMP -> 4;
      case LONGLONG, DATETIME -> 8;
      case FLOAT, DOUBLE -> in.readByte();
      case TIME2 -> 3 + Math.ceilDiv(in.readByte(), 2);
      case TIMESTAMP2 -> 4 + Math.ceilDiv(in.readByte(), 2);
      case DATETIME2 -> 5 + Math.ceilDiv(in.readByte(), 2);
      case BIT -> Math.min(in.readByte(), 1) + in.readByte();
      case NEWDECIMAL -> decimalSize(in.readByte(), in.readByte());
      case VARCHAR -> in.readNumber(2) > 0xff ? -2 : -1;
      case STRING -> stringSize(in.readByte(), in.readByte());
      case BLOB, GEOMETRY, JSON, VECTOR -> -Math.clamp(in.readByte(), 1, Integer.BYTES);
      case TYPED_ARRAY -> readArraySize(in);
      default -> throw new IOException("it has a column of the unknown type " + type);
    };
  }

  /** Nine digits take four bytes, and two of the other digits one, on each side of the point. */
  private static int decimalSize(int precision, int scale) {
    int whole = Math.max(precision - scale, 0);
    return whole / 9 * 4 + Math.ceilDiv(whole % 9, 2) + scale / 9 * 4 + Math.ceilDiv(scale % 9, 2);
  }

  /** A CHAR of more than 255 bytes has the high bits of that length in its real type. */
  private static int stringSize(int realType, int length) {
    if (realType == ENUM || realType == SET) {
      return length;
    }
    return realType == STRING ? -1 : -2;
  }

  /** The hidden column of a multi-valued index has JSON values, and its elements' metadata. */
  private static int readArraySize(LogInput in) throws IOException {
    in.skip(
        switch (in.readByte()) {
          case VARCHAR -> 3;
          case NEWDECIMAL -> 2;
          case TIME2, TIMESTAMP2, DATETIME2 -> 1;
          default -> 0;
        });
    return -Integer.BYTES;
  }

  /**
   * Counts the rows of a rows event, starting after the table's id.
   *
   * @param end the position of the event's checksum
   */
  int countRows(int eventType, LogInput in, long end) throws IOException {
    skipRowsHeader(in);
    boolean isPartial = eventType == LogEvent.PARTIAL_UPDATE_ROWS;
    boolean isUpdate = isPartial || eventType == LogEvent.UPDATE_ROWS;
    int[] first = readLoggedColumns(sizes, in);
    int[] second = isUpdate ? readLoggedColumns(sizes, in) : first;
    if (first.length == 0) {
      // A minimal image of an insert has no column if all have their defaults.
      return 1;
    }
    int rows = 0;
    for (; in.position() < end; rows++) {
      skipImage(first, in);
      if (isPartial && (in.readPacked() & PARTIAL_JSON) != 0) {
        // A partial value starts with its length too, so it doesn't matter which ones are.
        in.skip(bitmapBytes(jsonColumns));
      }
      if (isUpdate) {
        skipImage(second, in);
      }
    }
    in.skipTo(end);
    return rows;
  }

  /** Like {@link #countRows} for an update, but it reads no row, and returns an upper bound. */
  long maxUpdatedRows(LogInput in, long end) throws IOException {
    skipRowsHeader(in);
    int minBytes = readMinImageBytes(in) + readMinImageBytes(in);
    return (end - in.position()) / Math.max(minBytes, 1);
  }

  private int readMinImageBytes(LogInput in) throws IOException {
    int[] columns = readLoggedColumns(minSizes, in);
    int bytes = bitmapBytes(columns.length);
    for (int size : columns) {
      bytes += size;
    }
    return bytes;
  }

  private void skipRowsHeader(LogInput in) throws IOException {
    in.skip(FLAGS_BYTES);
    // The length of the extra data includes itself.
    in.skipTo(in.position() + in.readNumber(2));
    if (in.readPacked() != sizes.length) {
      throw new IOException("it has rows that don't match their table's columns");
    }
  }

  /** Returns the sizes of the columns that an image has, as binlog_row_image has selected them. */
  private int[] readLoggedColumns(int[] all, LogInput in) throws IOException {
    in.readFully(bitmap, 0, bitmap.length);
    int[] logged = new int[sizes.length];
    int count = 0;
    for (int column = 0; column < sizes.length; column++) {
      if (isSet(column)) {
        logged[count++] = all[column];
      }
    }
    return count == logged.length ? logged : Arrays.copyOf(logged, count);
  }

  /** An image has a bit for each column, which is set for NULL, and then the other values. */
  private void skipImage(int[] columns, LogInput in) throws IOException {
    for (int at = 0; at < bitmapBytes(columns.length); at++) {
      bitmap[at] = (byte) in.readByte();
    }
    long unread = 0;
    for (int column = 0; column < columns.length; column++) {
      if (isSet(column)) {
        continue;
      }
      int size = columns[column];
      if (size >= 0) {
        unread += size;
      } else {
        in.skip(unread);
        unread = in.readNumber(-size);
      }
    }
    in.skip(unread);
  }

  private boolean isSet(int bit) {
    return (bitmap[bit >> 3] & (1 << (bit & 7))) != 0;
  }

  private static int bitmapBytes(int bits) {
    return (bits + 7) >> 3;
  }
}
