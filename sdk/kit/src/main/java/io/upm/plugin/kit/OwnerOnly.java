package io.upm.plugin.kit;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Writes files and directories that only the engine's user can read, because they hold passwords.
 */
public final class OwnerOnly {
  private OwnerOnly() {}

  /** Replaces a file atomically with lines in UTF-8. */
  public static void write(Path file, List<String> lines) throws IOException {
    String text = lines.stream().map(line -> line + "\n").collect(Collectors.joining());
    write(file, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Replaces a file atomically. No other user can read the content at any time. */
  public static void write(Path file, byte[] content) throws IOException {
    Path temporary = writeBeside(file, content);
    Directories.flush(temporary);
    replace(file, temporary);
  }

  /**
   * Like {@link #update}, but doesn't wait for the disk. After a power failure, the file may be old
   * or empty.
   */
  public static void updateUnflushed(Path file, String text) throws IOException {
    if (differs(file, text)) {
      replace(file, writeBeside(file, text.getBytes(StandardCharsets.UTF_8)));
    }
  }

  private static Path writeBeside(Path file, byte[] content) throws IOException {
    Files.createDirectories(file.toAbsolutePath().getParent());
    Path temporary = file.resolveSibling(file.getFileName() + ".new");
    Files.deleteIfExists(temporary);
    Files.createFile(
        temporary,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    return Files.write(temporary, content);
  }

  private static void replace(Path file, Path temporary) throws IOException {
    Files.move(
        temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }

  /** Replaces a file only if its text differs, because a server may be watching it. */
  public static Path update(Path file, String text) throws IOException {
    if (differs(file, text)) {
      write(file, text.getBytes(StandardCharsets.UTF_8));
    }
    return file;
  }

  private static boolean differs(Path file, String text) throws IOException {
    return !Files.exists(file) || !Files.readString(file).equals(text);
  }

  /** Creates a private directory for files whose permissions the server chooses itself. */
  public static void directory(Path directory) throws IOException {
    Files.createDirectories(
        directory,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
  }
}
