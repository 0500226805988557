package io.upm.plugin.mysql.engine;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.spi.PluginException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;

/**
 * The {@code server_id} of a data directory, which is stored in it. A replica discards events with
 * its own id (<a
 * href="https://dev.mysql.com/doc/refman/8.4/en/replication-options-replica.html#option_mysqld_replicate-same-server-id">manual,
 * 19.1.6.3</a>). If a unit's new directory reused the old id, it would miss all rows that its
 * predecessor wrote. A directory without this file uses the id in the option file.
 */
final class DirectoryId {
  static final String FILE = "server_id";
  private static final long MAX_ID = 0xFFFF_FFFFL;
  private static final Pattern NUMBER = Pattern.compile("[1-9]\\d{0,9}");

  private DirectoryId() {}

  /**
   * Gives a directory a random id. The chance of a collision is one in four billion.
   *
   * @param directory a complete data directory that is not in use
   */
  static void generate(Path directory) throws IOException {
    long id = ThreadLocalRandom.current().nextLong(1, MAX_ID + 1);
    Directories.write(directory.resolve(FILE), id + "\n");
  }

  /**
   * Returns the directory's id, if it has one.
   *
   * @throws PluginException if the id can't be read, because another id would lose rows
   */
  static Optional<String> of(Path directory) {
    Path file = directory.resolve(FILE);
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    String text =
        FileWork.get(
                file + " can't be read", () -> Files.readString(file, StandardCharsets.US_ASCII))
            .strip();
    if (!NUMBER.matcher(text).matches() || Long.parseLong(text) > MAX_ID) {
      throw PluginException.user(
          ("%s contains \"%s\", which is not a server_id: write a number from 1 to %d"
                      + " that no other server")
                  .formatted(file, text.length() > 20 ? text.substring(0, 20) + "…" : text, MAX_ID)
              + " of the set has or had");
    }
    return Optional.of(text);
  }
}
