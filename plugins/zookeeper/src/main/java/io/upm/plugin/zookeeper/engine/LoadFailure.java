package io.upm.plugin.zookeeper.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The error with which the server last failed to load its data. {@code logback.xml} writes it to a
 * file, because the last lines of the server's log don't contain it.
 *
 * @param error ZooKeeper's exception
 * @param at when it was logged
 */
record LoadFailure(String error, Instant at) {
  /**
   * The delay before the next start. An agent reports nothing between two starts unless the plugin
   * makes it wait.
   */
  static final Duration RETRY_AFTER = Duration.ofSeconds(30);

  private static final String PREFIX = "Unable to load database on disk: ";

  /** Also returns empty if a restore, recover or join has replaced the data since the failure. */
  static Optional<LoadFailure> read(Instance instance) {
    Path file = file(instance);
    try {
      if (!Files.exists(file)) {
        return Optional.empty();
      }
      Instant at = Files.getLastModifiedTime(file).toInstant();
      if (at.isBefore(MemberDirectory.of(instance).stateChangedAt())) {
        return Optional.empty();
      }
      return new String(Files.readAllBytes(file), UTF_8)
          .lines()
          .filter(line -> line.startsWith(PREFIX))
          .reduce((_, later) -> later)
          .map(line -> new LoadFailure(line.substring(PREFIX.length()), at));
    } catch (IOException e) {
      // The file only explains a failure, and must not cause one.
      return Optional.empty();
    }
  }

  /** Before a start: keeps only the last error, so that the file doesn't grow. */
  static void trim(Instance instance) throws IOException {
    Files.writeString(
        file(instance), read(instance).map(last -> PREFIX + last.error() + "\n").orElse(""));
  }

  /**
   * Called when the server has loaded its data. The server keeps the file open, so it is truncated
   * and not deleted.
   */
  static void clear(Instance instance) throws IOException {
    Path file = file(instance);
    if (Files.exists(file) && Files.size(file) > 0) {
      Files.write(file, new byte[0], StandardOpenOption.TRUNCATE_EXISTING);
    }
  }

  boolean isRecent(Instant now) {
    return Duration.between(at, now).abs().compareTo(RETRY_AFTER) < 0;
  }

  String message() {
    String hint =
        error.contains("Unreasonable length")
            ? ". If the parameter jute_maxbuffer was lowered, raise it again"
            : "";
    return "ZooKeeper can't load its data (%s)%s".formatted(error, hint);
  }

  private static Path file(Instance instance) {
    return instance.layout().run().resolve("errors.log");
  }
}
