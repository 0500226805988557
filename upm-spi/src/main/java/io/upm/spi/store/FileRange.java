package io.upm.spi.store;

import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;

/**
 * A part of a file.
 *
 * @param position the offset of its first byte
 * @param length its size in bytes
 */
public record FileRange(Path file, long position, long length) {
  /** Appends it to a channel, and fails if the file is shorter. */
  public void copyTo(WritableByteChannel target) throws IOException {
    try (FileChannel source = FileChannel.open(file)) {
      for (long done = 0; done < length; ) {
        if (position + done >= source.size()) {
          throw new EOFException(file.toString());
        }
        done += source.transferTo(position + done, length - done, target);
      }
    }
  }
}
