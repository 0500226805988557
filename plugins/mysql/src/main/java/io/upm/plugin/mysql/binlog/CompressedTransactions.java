package io.upm.plugin.mysql.binlog;

import io.airlift.compress.zstd.ZstdDecompressor;
import io.airlift.compress.zstd.ZstdInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;

/**
 * Decompresses the events in a {@code Transaction_payload_event}, which have no checksums. Not
 * thread-safe.
 */
final class CompressedTransactions {
  // These are the types of the header's fields.
  private static final int END_OF_HEADER = 0;
  private static final int PAYLOAD_SIZE = 1;
  private static final int ALGORITHM = 2;
  private static final int UNCOMPRESSED_SIZE = 3;

  private static final int ZSTD = 0;

  /** A stream allocates more than this, so smaller transactions share two buffers instead. */
  private static final int SMALL_BYTES = 256 << 10;

  // These describe the header of a zstd frame (RFC 8878, 3.1.1.1).
  private static final int FLAGS_AT = 4;
  private static final int WINDOW_AT = 5;
  private static final int HAS_NO_WINDOW = 0x20;
  private static final int WINDOW_OF_8_MIB = 13 << 3;

  /** A stream may need 16 MiB, which an agent's heap has only once. */
  private static final Object ONE_STREAM = new Object();

  private final ZstdDecompressor decompressor = new ZstdDecompressor();
  private final byte[] compressed = new byte[SMALL_BYTES];
  private final byte[] uncompressed = new byte[SMALL_BYTES];

  /** Reads events up to a position. */
  interface EventReader {
    void read(LogInput events, long end) throws IOException;
  }

  /** Reads a payload event, starting after its common header. */
  void read(LogInput in, EventReader reader) throws IOException {
    long size = 0;
    long algorithm = ZSTD;
    long uncompressedSize = 0;
    for (int field = (int) in.readPacked(); field != END_OF_HEADER; field = (int) in.readPacked()) {
      long end = in.readPacked() + in.position();
      switch (field) {
        case PAYLOAD_SIZE -> size = in.readPacked();
        case ALGORITHM -> algorithm = in.readPacked();
        case UNCOMPRESSED_SIZE -> uncompressedSize = in.readPacked();
        default -> {}
      }
      in.skipTo(end);
    }
    if (algorithm != ZSTD || size <= WINDOW_AT || uncompressedSize <= 0) {
      throw new IOException("it has a transaction with an unknown compression");
    }
    if (Math.max(size, uncompressedSize) <= SMALL_BYTES) {
      in.readFully(compressed, 0, (int) size);
      limitWindow(compressed);
      int length = decompressor.decompress(compressed, 0, (int) size, uncompressed, 0, SMALL_BYTES);
      reader.read(new LogInput(uncompressed, length), uncompressedSize);
    } else {
      byte[] header = in.readBytes(WINDOW_AT + 1);
      limitWindow(header);
      var frame =
          new SequenceInputStream(
              new ByteArrayInputStream(header), new Part(in, size - header.length));
      synchronized (ONE_STREAM) {
        reader.read(new LogInput(new ZstdInputStream(frame), 0), uncompressedSize);
      }
    }
  }

  /**
   * The levels from 20 on declare a larger window than the decompressor accepts, whatever the
   * transaction's size. With a smaller one, it fails only if the data refer further back.
   */
  private static void limitWindow(byte[] frame) {
    if ((frame[FLAGS_AT] & HAS_NO_WINDOW) == 0 && (frame[WINDOW_AT] & 0xff) > WINDOW_OF_8_MIB) {
      frame[WINDOW_AT] = WINDOW_OF_8_MIB;
    }
  }

  /** The next bytes of a log. */
  private static final class Part extends InputStream {
    private final LogInput in;
    private final long end;

    Part(LogInput in, long bytes) {
      this.in = in;
      this.end = in.position() + bytes;
    }

    @Override
    public int read() throws IOException {
      return in.position() < end ? in.readByte() : -1;
    }

    @Override
    public int read(byte[] target, int offset, int maxLength) throws IOException {
      if (in.position() >= end) {
        return -1;
      }
      int length = (int) Math.min(maxLength, end - in.position());
      in.readFully(target, offset, length);
      return length;
    }
  }
}
