package io.upm.agent.state;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Writes files atomically and durably. After a crash, a file has either its old or its new content.
 */
public final class DurableFile {
  /** Readable by the engine's user and group. */
  public static final String SHARED = "rw-r-----";

  /** Readable only by the engine's user. */
  public static final String PRIVATE = "rw-------";

  private static final String TEMP_SUFFIX = ".new";

  private DurableFile() {}

  /** Writes text that the engine's user and group may read. Creates the directory if necessary. */
  public static void write(Path file, String text) throws IOException {
    write(file, text.getBytes(StandardCharsets.UTF_8), SHARED);
  }

  /** Writes a file with the given permissions. Creates the directory if necessary. */
  public static void write(Path file, byte[] content, String permissions) throws IOException {
    Files.createDirectories(file.getParent());
    Path temporary = file.resolveSibling(file.getFileName() + TEMP_SUFFIX);
    Files.deleteIfExists(temporary);
    var attribute =
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions));
    try (var channel =
        FileChannel.open(temporary, Set.of(CREATE, WRITE, TRUNCATE_EXISTING), attribute)) {
      var buffer = ByteBuffer.wrap(content);
      while (buffer.hasRemaining()) {
        channel.write(buffer);
      }
      channel.force(true);
    }
    replace(temporary, file);
  }

  /** Atomically replaces a file, directory or link with a complete one of the same kind. */
  public static void replace(Path temporary, Path file) throws IOException {
    Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    try (var directory = FileChannel.open(file.getParent(), READ)) {
      directory.force(true);
    }
  }
}
