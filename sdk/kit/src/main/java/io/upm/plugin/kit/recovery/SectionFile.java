package io.upm.plugin.kit.recovery;

import io.upm.plugin.kit.FileWork;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * A text file whose lines are read on demand. Each line starts with the name of its section and a
 * space, and ends with a line feed. The sections may be interleaved. Not thread-safe.
 */
public final class SectionFile implements AutoCloseable {
  private static final String FAILURE = "The recovery's definitions can't be read";
  private static final int BUFFER_BYTES = 64 << 10;

  /** A span has a line's length in this many bits, and its offset above them. */
  private static final int LENGTH_BITS = 28;

  private final Map<String, long[]> spans;
  private final RandomAccessFile file;

  private SectionFile(Path path) throws IOException {
    this.spans = findLines(path);
    this.file = new RandomAccessFile(path.toFile(), "r");
  }

  /** Opens a file in UTF-8. It stays readable even if it is deleted. */
  public static SectionFile open(Path path) {
    return FileWork.get(FAILURE, () -> new SectionFile(path));
  }

  /** Returns a section's lines with its name. They can be read until the file is closed. */
  public LazyList<String> lines(String section) {
    long[] ofSection = spans.getOrDefault(section, new long[0]);
    return new LazyList<>(
        ofSection.length, index -> FileWork.get(FAILURE, () -> read(ofSection[index])));
  }

  private String read(long span) throws IOException {
    byte[] line = new byte[(int) (span & ((1 << LENGTH_BITS) - 1))];
    file.seek(span >> LENGTH_BITS);
    file.readFully(line);
    return new String(line, StandardCharsets.UTF_8);
  }

  private static Map<String, long[]> findLines(Path path) throws IOException {
    var found = new HashMap<String, LongStream.Builder>();
    var section = new StringBuilder();
    boolean isInName = true;
    long start = 0;
    long offset = 0;
    byte[] buffer = new byte[BUFFER_BYTES];
    try (InputStream input = Files.newInputStream(path)) {
      for (int count = input.read(buffer); count >= 0; count = input.read(buffer)) {
        for (int at = 0; at < count; at++, offset++) {
          if (buffer[at] == '\n') {
            found
                .computeIfAbsent(section.toString(), _ -> LongStream.builder())
                .add((start << LENGTH_BITS) | (offset - start));
            section.setLength(0);
            isInName = true;
            start = offset + 1;
          } else if (buffer[at] == ' ') {
            isInName = false;
          } else if (isInName) {
            section.append((char) buffer[at]);
          }
        }
      }
    }
    var spans = new HashMap<String, long[]>();
    found.forEach((name, lines) -> spans.put(name, lines.build().toArray()));
    return spans;
  }

  @Override
  public void close() {
    FileWork.run(FAILURE, file::close);
  }
}
