package io.upm.plugin.mysql.binlog;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;

/**
 * Reads the numbers of a binary log from a buffer. It allocates nothing for them, because it reads
 * several for each logged row. Its memory use doesn't depend on the size of an event.
 */
public final class LogInput {
  private static final int BUFFER_BYTES = 64 << 10;

  private final InputStream source;
  private final byte[] buffer;

  /** The position of the buffer's first byte. */
  private long start;

  private int next;
  private int filled;

  /**
   * @param position where the stream stands
   */
  public LogInput(InputStream source, long position) {
    this.source = source;
    this.buffer = new byte[BUFFER_BYTES];
    this.start = position;
  }

  LogInput(byte[] bytes, int length) {
    this.source = InputStream.nullInputStream();
    this.buffer = bytes;
    this.filled = length;
  }

  public long position() {
    return start + next;
  }

  /** Reads an event's header. */
  public LogEvent readEvent() throws IOException {
    long at = position();
    require(LogEvent.HEADER_BYTES);
    int type = buffer[next + LogEvents.TYPE_AT] & 0xff;
    int size = (int) peek(next + LogEvents.SIZE_AT, Integer.BYTES);
    if (size < LogEvent.HEADER_BYTES) {
      throw new IOException("it has an event of %d bytes".formatted(size));
    }
    next += LogEvent.HEADER_BYTES;
    return new LogEvent(type, at, size - LogEvent.HEADER_BYTES);
  }

  int readByte() throws IOException {
    require(1);
    return buffer[next++] & 0xff;
  }

  /** Reads a little-endian number without a sign. */
  long readNumber(int bytes) throws IOException {
    require(bytes);
    next += bytes;
    return peek(next - bytes, bytes);
  }

  private long peek(int at, int bytes) {
    long value = 0;
    for (int index = at + bytes - 1; index >= at; index--) {
      value = value << 8 | (buffer[index] & 0xff);
    }
    return value;
  }

  /** Reads a length-encoded integer, whose first byte is the value or selects its size. */
  long readPacked() throws IOException {
    int first = readByte();
    return switch (first) {
      case 0xfc -> readNumber(2);
      case 0xfd -> readNumber(3);
      case 0xfe -> readNumber(8);
      default -> first;
    };
  }

  public byte[] readBytes(int length) throws IOException {
    byte[] bytes = new byte[length];
    readFully(bytes, 0, length);
    return bytes;
  }

  void readFully(byte[] target, int offset, int length) throws IOException {
    for (int done = 0; done < length; ) {
      require(1);
      int part = Math.min(length - done, filled - next);
      System.arraycopy(buffer, next, target, offset + done, part);
      next += part;
      done += part;
    }
  }

  /**
   * @throws IOException if that position was passed, which means that a length was wrong
   */
  public void skipTo(long position) throws IOException {
    if (position < position()) {
      throw new IOException("it has an event whose content is longer than its size");
    }
    skip(position - position());
  }

  void skip(long bytes) throws IOException {
    if (bytes <= filled - next) {
      next += (int) bytes;
    } else {
      skipInSource(bytes - (filled - next));
    }
  }

  private void skipInSource(long bytes) throws IOException {
    try {
      source.skipNBytes(bytes);
    } catch (EOFException _) {
      throw LogEvents.truncated();
    }
    start += filled + bytes;
    next = 0;
    filled = 0;
  }

  private void require(int bytes) throws IOException {
    if (filled - next < bytes) {
      refill(bytes);
    }
  }

  private void refill(int minBytes) throws IOException {
    System.arraycopy(buffer, next, buffer, 0, filled - next);
    start += next;
    filled -= next;
    next = 0;
    filled += source.readNBytes(buffer, filled, buffer.length - filled);
    if (filled < minBytes) {
      throw LogEvents.truncated();
    }
  }
}
