package io.upm.plugin.mysql.engine;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.client.UnsafeCrash;
import io.upm.plugin.mysql.client.UnsafeCrash.Cause;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * Records an {@link UnsafeCrash} before the server starts, because crash recovery removes the
 * evidence. The marker is in the data directory: it survives restarts, and disappears when a clone
 * or a restore replaces the data.
 */
final class CrashMarker {
  static final String MARKER = "unsafe-crash";

  /** This file exists next to the data directory while the server is writable. */
  private static final String WRITABLE = "writable";

  /** Two bytes in a MyISAM index file: not zero from the first change until the table is closed. */
  private static final int MYISAM_OPEN_COUNT_AT = 24;

  private CrashMarker() {}

  /** Marks the data directory if the server's last run ended in an unsafe crash, and says so. */
  static boolean recordLastRun(MysqlDataLayout layout) throws IOException {
    Optional<Cause> cause = LastBinlog.endedInCrash(layout) ? cause(layout) : Optional.empty();
    if (cause.isPresent()) {
      String id = "%016x".formatted(ThreadLocalRandom.current().nextLong());
      Directories.write(layout.server().resolve(MARKER), new UnsafeCrash(cause.get(), id).label());
    }
    Files.deleteIfExists(layout.server().resolveSibling(WRITABLE));
    return cause.isPresent();
  }

  /** The last unsafe crash of this data directory. */
  static Optional<UnsafeCrash> read(MysqlDataLayout layout) throws IOException {
    Path marker = layout.server().resolve(MARKER);
    return Files.exists(marker)
        ? UnsafeCrash.parse(Files.readString(marker).strip())
        : Optional.empty();
  }

  /** Records whether clients can write to the running server. */
  static void recordWritable(MysqlDataLayout layout, boolean writable) throws IOException {
    Path file = layout.server().resolveSibling(WRITABLE);
    if (!writable) {
      Files.deleteIfExists(file);
    } else if (!Files.exists(file)) {
      Directories.write(file, "");
    }
  }

  private static Optional<Cause> cause(MysqlDataLayout layout) throws IOException {
    if (RelaxedDurability.wasObserved(layout) || RelaxedDurability.isConfigured(layout)) {
      return Optional.of(Cause.RELAXED_FLUSH);
    }
    return Files.exists(layout.server().resolveSibling(WRITABLE))
            && hasNonTransactionalTableInUse(layout.server())
        ? Optional.of(Cause.NON_TRANSACTIONAL_TABLES)
        : Optional.empty();
  }

  private static boolean hasNonTransactionalTableInUse(Path data) throws IOException {
    for (Path database : list(data)) {
      // The server's own log tables are CSV, and are not replicated.
      if (Files.isDirectory(database) && !database.endsWith("mysql")) {
        for (Path file : list(database)) {
          if (isNonTransactionalTableInUse(file)) {
            return true;
          }
        }
      }
    }
    return false;
  }

  private static boolean isNonTransactionalTableInUse(Path file) throws IOException {
    String name = file.getFileName().toString();
    if (!name.endsWith(".MYI")) {
      return name.endsWith(".ARZ") || name.endsWith(".CSV");
    }
    try (InputStream in = Files.newInputStream(file)) {
      byte[] header = in.readNBytes(MYISAM_OPEN_COUNT_AT + 2);
      return header.length < MYISAM_OPEN_COUNT_AT + 2
          || header[MYISAM_OPEN_COUNT_AT] != 0
          || header[MYISAM_OPEN_COUNT_AT + 1] != 0;
    }
  }

  private static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> content = Files.list(directory)) {
      return content.filter(Files::isReadable).toList();
    }
  }
}
