package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.spi.store.ObjectStore;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Decides whether a data directory's backups and WAL get {@linkplain ObjectStore#withFastChecksums
 * fast checksums}.
 *
 * <p>The archive recognizes two uploads of one WAL file by their checksum, so all servers of an
 * {@link ArchiveGeneration} must use the same algorithm. The unit that starts a generation chooses
 * it, and standbys get the choice with their clone. A generation of UPM 0.2.0 or earlier keeps
 * SHA-256.
 */
public final class FastChecksums {
  static final String MARKER_FILE = "upm.xxh128";

  private FastChecksums() {}

  /** Records the choice in a data directory that starts a generation. */
  public static void choose(Path data) {
    FileWork.run(
        MARKER_FILE + " can't be written", () -> Directories.write(data.resolve(MARKER_FILE), ""));
  }

  public static boolean areChosen(Path data) {
    return Files.exists(data.resolve(MARKER_FILE));
  }
}
