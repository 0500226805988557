package io.upm.plugin.kit;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Collectors;

/** Files and directories that nobody but the engine's user reads: they hold passwords. */
public final class OwnerOnly {
  private OwnerOnly() {}

  /** Replaces a file as a whole, with lines in UTF-8. */
  public static void write(Path file, List<String> lines) throws IOException {
    String text = lines.stream().map(line -> line + "\n").collect(Collectors.joining());
    write(file, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Replaces a file as a whole; at no moment can anybody else read what is written. */
  public static void write(Path file, byte[] content) throws IOException {
    Files.createDirectories(file.toAbsolutePath().getParent());
    Path fresh = file.resolveSibling(file.getFileName() + ".new");
    Files.deleteIfExists(fresh);
    Files.createFile(
        fresh, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    Directories.flush(Files.write(fresh, content));
    Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }

  /** The same, and a file that has the text is left alone: a server may be watching it. */
  public static Path update(Path file, String text) throws IOException {
    if (!Files.exists(file) || !Files.readString(file).equals(text)) {
      write(file, text.getBytes(StandardCharsets.UTF_8));
    }
    return file;
  }

  /** For files that a server writes itself, with rights of its own choice. */
  public static void directory(Path directory) throws IOException {
    Files.createDirectories(
        directory,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
  }
}
