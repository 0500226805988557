package io.upm.plugin.kit.volume;

import io.upm.plugin.kit.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A temporary folder on the data volume, so that its content can be renamed into place. It is
 * deleted on close or, after a crash, by the next folder with the same prefix.
 */
public final class StagingFolder implements AutoCloseable {
  private final Path path;

  private StagingFolder(Path path) {
    this.path = path;
  }

  /**
   * Creates a folder that only its owner can read, and deletes earlier ones with the same prefix.
   *
   * @param root the root of the volume
   * @param prefix the name prefix, such as {@code .backup-}. Only one folder with a prefix may be
   *     in use at a time.
   */
  public static StagingFolder make(Path root, String prefix) throws IOException {
    Directories.deleteAll(root, prefix);
    return new StagingFolder(Files.createTempDirectory(root, prefix));
  }

  public Path path() {
    return path;
  }

  /** Returns the free bytes on the volume. */
  public long free() throws IOException {
    return Files.getFileStore(path).getUsableSpace();
  }

  @Override
  public void close() throws IOException {
    Directories.delete(path);
  }
}
