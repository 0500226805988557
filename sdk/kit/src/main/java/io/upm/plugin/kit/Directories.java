package io.upm.plugin.kit;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Flushes, writes and deletes files and directories so that the result survives a power failure.
 */
public final class Directories {
  private Directories() {}

  /**
   * Flushes every directory under the root. Use it when the server has already flushed the files.
   */
  public static void flushAll(Path root) throws IOException {
    try (Stream<Path> all = Files.walk(root)) {
      for (Path directory : all.filter(Files::isDirectory).toList()) {
        flush(directory);
      }
    }
  }

  /** Flushes every regular file under the root. */
  public static void flushFiles(Path root) throws IOException {
    try (Stream<Path> all = Files.walk(root)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        flush(file);
      }
    }
  }

  /** Flushes a file's content or a directory's entries (fsync). */
  public static void flush(Path directory) throws IOException {
    try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  /**
   * Writes a small file atomically and durably. Don't use it for secrets: the file gets the default
   * permissions.
   */
  public static void write(Path file, String content) throws IOException {
    Path temporary = file.resolveSibling(file.getFileName() + ".new");
    Files.writeString(temporary, content);
    flush(temporary);
    Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    flush(file.resolveSibling(""));
  }

  /**
   * Deletes the entries of a directory whose names start with a prefix.
   *
   * @return the deleted names, sorted
   */
  public static List<String> deleteAll(Path parent, String prefix) throws IOException {
    var deleted = new TreeSet<String>();
    try (DirectoryStream<Path> content = Files.newDirectoryStream(parent, prefix + "*")) {
      for (Path each : content) {
        delete(each);
        deleted.add(each.getFileName().toString());
      }
    }
    return List.copyOf(deleted);
  }

  /** Deletes a file or a directory tree if it exists. Symbolic links are not followed. */
  public static void delete(Path root) throws IOException {
    if (!Files.exists(root)) {
      return;
    }
    Files.walkFileTree(
        root,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            Files.delete(file);
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult postVisitDirectory(Path directory, @Nullable IOException failure)
              throws IOException {
            if (failure != null) {
              throw failure;
            }
            Files.delete(directory);
            return FileVisitResult.CONTINUE;
          }
        });
  }

  /** Returns the total size of the files under a root, which may be missing or change meanwhile. */
  public static long size(Path root) {
    var total = new AtomicLong();
    forEachFile(root, file -> total.addAndGet(file.size()));
    return total.get();
  }

  /** Visits each file under a root. Files that can't be read are skipped. */
  public static void forEachFile(Path root, Consumer<BasicFileAttributes> visitor) {
    FileWork.run(
        root + " can't be read",
        () ->
            Files.walkFileTree(
                root,
                new SimpleFileVisitor<>() {
                  @Override
                  public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    visitor.accept(attributes);
                    return FileVisitResult.CONTINUE;
                  }

                  @Override
                  public FileVisitResult visitFileFailed(Path file, IOException failure) {
                    return FileVisitResult.CONTINUE;
                  }

                  @Override
                  public FileVisitResult postVisitDirectory(
                      Path directory, @Nullable IOException failure) {
                    return FileVisitResult.CONTINUE;
                  }
                }));
  }
}
