package io.upm.agent.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Tails a log file across renames and truncation. Not thread-safe. */
final class FollowedFile implements AutoCloseable {
  /** How much is read of a file that was never tailed before, such as one on a restored volume. */
  static final int DEFAULT_BACKLOG_BYTES = 64 << 10;

  private final Path path;
  private final long maxBacklogBytes;
  private final MaskedLines masked = new MaskedLines();
  private final ByteBuffer buffer = ByteBuffer.allocate(8 << 10);
  private final LineSplitter line = new LineSplitter();
  private @Nullable FileChannel channel;
  private String key = "";
  private long position;

  /**
   * @param checkpoint how far a previous agent had read; empty if none tailed this file
   * @param maxBacklogBytes how much of the file is read without a checkpoint
   */
  FollowedFile(Path path, String checkpoint, long maxBacklogBytes) {
    this.path = path;
    this.maxBacklogBytes = maxBacklogBytes;
    try {
      seekToCheckpoint(checkpoint);
    } catch (IOException | NumberFormatException e) {
      position = 0;
      key = "";
    }
    if (position > 0) {
      masked.markGap();
    }
  }

  private void seekToCheckpoint(String checkpoint) throws IOException {
    String[] parts = checkpoint.split(" ", 2);
    String found = Files.exists(path) ? keyOf(path) : "";
    if (parts.length < 2 || parts[1].isEmpty()) {
      key = found;
      position = found.isEmpty() ? 0 : Math.max(0, Files.size(path) - maxBacklogBytes);
      return;
    }
    if (parts[1].equals(found)) {
      key = found;
      position = Long.parseLong(parts[0]);
      return;
    }
    // The file was rotated while no agent ran. Read the rest of it first, and then all of the new
    // file.
    Optional<Path> rotatedFile = findRotatedFile(parts[1]);
    if (rotatedFile.isPresent()) {
      channel = FileChannel.open(rotatedFile.get(), StandardOpenOption.READ);
      key = parts[1];
      position = Long.parseLong(parts[0]);
    }
  }

  private Optional<Path> findRotatedFile(String fileKey) throws IOException {
    try (DirectoryStream<Path> siblings =
        Files.newDirectoryStream(
            path.resolveSibling(""), other -> other.toString().startsWith(path + "."))) {
      for (Path sibling : siblings) {
        if (keyOf(sibling).equals(fileKey)) {
          return Optional.of(sibling);
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the read position and file key, from which a later agent can resume. */
  String checkpoint() {
    return position - line.pending() + " " + key;
  }

  /** Skips what exceeds the backlog's limit, and returns the number of those bytes. */
  long skipBacklog() throws IOException {
    if (channel == null) {
      open();
    }
    long excess = channel == null ? 0 : channel.size() - maxBacklogBytes - position;
    if (excess <= 0) {
      return 0;
    }
    position += excess;
    line.reset();
    masked.markGap();
    return excess;
  }

  /** Like {@link #copyTo}, without passwords and values. */
  void copyMaskedTo(LineSplitter.LineConsumer out) throws IOException {
    copyTo(masked.into(out));
    masked.markEnd();
  }

  /** Copies the lines that were added since the last call. */
  void copyTo(LineSplitter.LineConsumer out) throws IOException {
    if (channel == null) {
      open();
    }
    if (channel != null) {
      copyRest(channel, out);
      if (rotated()) {
        // Copy what was written between the last read and the rename.
        copyRest(channel, out);
        line.flush(out);
        close();
        key = "";
        position = 0;
        open();
        if (channel != null) {
          copyRest(channel, out);
        }
      }
    }
  }

  private void open() throws IOException {
    try {
      FileChannel opened = FileChannel.open(path, StandardOpenOption.READ);
      channel = opened;
      String found = keyOf(path);
      if (!found.equals(key)) {
        key = found;
        position = 0;
      }
    } catch (NoSuchFileException e) {
      // The file does not exist yet.
      position = 0;
    }
  }

  private boolean rotated() throws IOException {
    try {
      return !keyOf(path).equals(key);
    } catch (NoSuchFileException e) {
      // The file was renamed and the new one does not exist yet, so the old one may still grow.
      return false;
    }
  }

  private void copyRest(FileChannel from, LineSplitter.LineConsumer out) throws IOException {
    // An engine may write faster than this reads, so a call ends at the current size.
    long size = from.size();
    if (size < position) {
      position = 0;
      line.reset();
      masked.markGap();
    }
    while (position < size && from.read(buffer.clear(), position) > 0) {
      position += buffer.position();
      buffer.flip();
      while (buffer.hasRemaining()) {
        line.add(buffer.get(), out);
      }
    }
  }

  private static String keyOf(Path path) throws IOException {
    return String.valueOf(Files.readAttributes(path, BasicFileAttributes.class).fileKey());
  }

  @Override
  public void close() throws IOException {
    if (channel != null) {
      channel.close();
      channel = null;
    }
  }
}
