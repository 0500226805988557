package io.upm.testkit.leak;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/** The numbers in a heap dump, from front to back. */
final class DumpReader implements Closeable {
  /** More than the fields of any object take. */
  private static final int BUFFER = 1 << 20;

  private final InputStream in;
  private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER).limit(0);

  DumpReader(Path file) throws IOException {
    in = Files.newInputStream(file);
  }

  @Override
  public void close() throws IOException {
    in.close();
  }

  boolean isAtEnd() throws IOException {
    return !buffer.hasRemaining() && !fill();
  }

  int readByte() throws IOException {
    return ahead(1).get() & 0xFF;
  }

  int readShort() throws IOException {
    return ahead(2).getShort() & 0xFFFF;
  }

  int readInt() throws IOException {
    return ahead(4).getInt();
  }

  long readLong() throws IOException {
    return ahead(8).getLong();
  }

  byte[] readBytes(int count) throws IOException {
    byte[] bytes = new byte[count];
    int here = Math.min(count, buffer.remaining());
    buffer.get(bytes, 0, here);
    if (in.readNBytes(bytes, here, count - here) < count - here) {
      throw new EOFException("a heap dump ends in the middle");
    }
    return bytes;
  }

  void skip(long count) throws IOException {
    int here = (int) Math.min(count, buffer.remaining());
    buffer.position(buffer.position() + here);
    if (here < count) {
      in.skipNBytes(count - here);
    }
  }

  /** What comes next, at least so many bytes of it; to be left as it is or read on from. */
  ByteBuffer ahead(int count) throws IOException {
    while (buffer.remaining() < count) {
      if (count > BUFFER || !fill()) {
        throw new EOFException("a heap dump ends in the middle");
      }
    }
    return buffer;
  }

  private boolean fill() throws IOException {
    buffer.compact();
    int read = in.read(buffer.array(), buffer.position(), buffer.remaining());
    buffer.position(buffer.position() + Math.max(read, 0)).flip();
    return read > 0;
  }
}
