package io.upm.plugin.postgresql.archive;

import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers up to which time the WAL is archived, as a file's modification time. That needs no free
 * space, and outlasts the segment.
 */
record ArchivedTime(Instance instance) {
  private static final Logger LOG = LoggerFactory.getLogger(ArchivedTime.class);

  void record(Instant segmentCompleted) {
    try {
      if (Files.notExists(file())) {
        Files.createFile(file());
      }
      Files.setLastModifiedTime(file(), FileTime.from(segmentCompleted));
    } catch (IOException e) {
      LOG.debug("The time of the last archived segment can't be recorded.", e);
    }
  }

  Optional<Instant> read() {
    try {
      return Optional.of(
          Files.getLastModifiedTime(file()).toInstant().truncatedTo(ChronoUnit.SECONDS));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private Path file() {
    return instance.layout().data().resolve("archived-until");
  }
}
