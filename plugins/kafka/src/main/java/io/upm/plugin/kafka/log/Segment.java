package io.upm.plugin.kafka.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;

/**
 * One file of a partition's log.
 *
 * @param baseOffset no batch in it has a lower offset
 * @param index its offset index, which may be missing or belong to a later file of that name
 */
public record Segment(long baseOffset, Path file, Path index) {
  public static final String LOG = ".log";
  static final String INDEX = ".index";
  static final int INDEX_ENTRY_BYTES = 8;

  /** Returns the segment with Kafka's names. */
  public static Segment in(Path directory, long baseOffset) {
    return new Segment(
        baseOffset, fileIn(directory, baseOffset, LOG), fileIn(directory, baseOffset, INDEX));
  }

  static Path fileIn(Path directory, long baseOffset, String suffix) {
    return directory.resolve(String.format(Locale.ROOT, "%020d%s", baseOffset, suffix));
  }

  /** Opens it a little before the batch with an offset. */
  public BatchCursor openNear(long offset) throws IOException {
    long start = offset > baseOffset ? indexedPosition(offset) : 0;
    BatchCursor batches = BatchCursor.open(file);
    try {
      batches.seek(start);
      boolean fits =
          batches.next()
              && batches.baseOffset() >= baseOffset
              && batches.baseOffset() <= offset
              && batches.isIntact();
      batches.seek(fits ? start : 0);
      return batches;
    } catch (IOException e) {
      batches.close();
      throw e;
    }
  }

  /** The index of the active segment ends with zeros. */
  private long indexedPosition(long offset) throws IOException {
    long found = 0;
    try (FileChannel entries = FileChannel.open(index)) {
      long low = 0;
      long high = entries.size() / INDEX_ENTRY_BYTES - 1;
      while (low <= high) {
        long middle = (low + high) >>> 1;
        ByteBuffer entry = ByteBuffer.allocate(INDEX_ENTRY_BYTES);
        entries.read(entry, middle * INDEX_ENTRY_BYTES);
        if (entry.getInt(Integer.BYTES) > 0 && baseOffset + entry.getInt(0) <= offset) {
          found = entry.getInt(Integer.BYTES);
          low = middle + 1;
        } else {
          high = middle - 1;
        }
      }
      return found;
    } catch (NoSuchFileException removed) {
      return 0;
    }
  }
}
