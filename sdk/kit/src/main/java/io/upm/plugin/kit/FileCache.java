package io.upm.plugin.kit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a value that is derived from files until one of them changes, so that a probe doesn't parse
 * them every second. It compares each file's inode, size and modification time, and follows
 * symbolic links. Thread-safe.
 */
public final class FileCache<T> {
  /** File systems round modification times, so a file this new may change again unnoticed. */
  private static final long SETTLE_MILLIS = Duration.ofSeconds(2).toMillis();

  private volatile @Nullable Entry<T> last;

  private record Entry<T>(List<Object> version, T value) {}

  /**
   * Returns the cached value, or derives it. An exception is not cached.
   *
   * @param files all files that the value depends on; they need not exist
   */
  public T get(List<Path> files, Supplier<T> derive) {
    List<Object> version = versionOf(files);
    Entry<T> entry = last;
    if (entry == null || !entry.version().equals(version)) {
      entry = new Entry<>(version, derive.get());
      last = entry;
    }
    return entry.value();
  }

  /**
   * Makes the next call derive the value, because it depends on something else that has changed.
   */
  public void invalidate() {
    last = null;
  }

  /** An uncertain version equals no other. */
  private static List<Object> versionOf(List<Path> files) {
    var version = new ArrayList<Object>();
    long now = System.currentTimeMillis();
    for (Path file : files) {
      version.add(file);
      try {
        if (Files.exists(file)) {
          BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
          long modified = found.lastModifiedTime().toMillis();
          version.add(Objects.requireNonNullElse(found.fileKey(), file));
          version.add(found.size());
          version.add(Math.abs(now - modified) < SETTLE_MILLIS ? new Object() : modified);
        }
      } catch (IOException e) {
        version.add(new Object());
      }
    }
    return version;
  }
}
