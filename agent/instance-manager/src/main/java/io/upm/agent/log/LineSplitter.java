package io.upm.agent.log;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;

/** Splits a byte stream into lines, with bounded memory. */
final class LineSplitter {
  /** A longer line is split, but never within a character. */
  static final int MAX_LINE_BYTES = 16 << 10;

  /** Maximum number of continuation bytes in a UTF-8 character. */
  private static final int MAX_CONTINUATION_BYTES = 3;

  private final ByteArrayOutputStream line = new ByteArrayOutputStream();

  /** Receives the lines. */
  interface LineConsumer {
    /**
     * @param line the line without its terminator
     * @param cut whether the line continues in the next call
     */
    void accept(byte[] line, boolean cut) throws IOException;
  }

  void add(byte next, LineConsumer lines) throws IOException {
    if (next == '\n') {
      end(lines);
      return;
    }
    if (line.size() == MAX_LINE_BYTES) {
      byte[] full = line.toByteArray();
      int end = splitPosition(full, next);
      line.reset();
      line.write(full, end, full.length - end);
      lines.accept(Arrays.copyOf(full, end), true);
    }
    line.write(next);
  }

  /** Emits the remaining bytes as a line, because a file's last line may have no terminator. */
  void flush(LineConsumer lines) throws IOException {
    if (line.size() > 0) {
      end(lines);
    }
  }

  void reset() {
    line.reset();
  }

  /** Returns the number of buffered bytes that do not form a line yet. */
  int pending() {
    return line.size();
  }

  private void end(LineConsumer lines) throws IOException {
    byte[] whole = line.toByteArray();
    line.reset();
    lines.accept(whole, false);
  }

  /** Returns where to split so that a character that continues in the next byte stays intact. */
  private static int splitPosition(byte[] full, byte next) {
    if (!isContinuationByte(next)) {
      return full.length;
    }
    for (int at = full.length - 1; at >= full.length - MAX_CONTINUATION_BYTES; at--) {
      if (!isContinuationByte(full[at])) {
        return at;
      }
    }
    // The bytes are not valid UTF-8.
    return full.length;
  }

  private static boolean isContinuationByte(byte each) {
    return (each & 0xC0) == 0x80;
  }
}
