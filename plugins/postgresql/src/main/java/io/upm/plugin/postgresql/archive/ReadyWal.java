package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * The WAL files of a data directory that wait to be archived. The server marks each as ready, and
 * keeps it until it is marked as done (xlogarchive.c). It has no {@code archive_command}: one that
 * waits for a store would hold up its shutdown, and with that a switchover.
 */
public record ReadyWal(Path data) {
  private static final String READY = ".ready";

  public static ReadyWal of(Instance instance) {
    return new ReadyWal(PostgresLayout.of(instance).data());
  }

  /** In the order in which they were written. */
  public List<String> names() {
    return FileWork.get(
        "pg_wal can't be read",
        () -> {
          try (Stream<Path> marks = Files.list(file("archive_status"))) {
            return marks
                .map(mark -> mark.getFileName().toString())
                .filter(mark -> mark.endsWith(READY))
                .map(mark -> mark.substring(0, mark.length() - READY.length()))
                .sorted()
                .toList();
          } catch (NoSuchFileException none) {
            return List.of();
          }
        });
  }

  Path file(String name) {
    return data.resolve("pg_wal").resolve(name);
  }

  Duration waited(String name, Instant now) {
    try {
      return Duration.between(Files.getLastModifiedTime(mark(name, READY)).toInstant(), now);
    } catch (IOException released) {
      return Duration.ZERO;
    }
  }

  /** Lets the server recycle it. If a crash undoes this, it is found in the store next time. */
  void release(String name) throws IOException {
    if (Files.exists(file(name))) {
      Files.move(mark(name, READY), mark(name, ".done"), StandardCopyOption.ATOMIC_MOVE);
    } else {
      Files.deleteIfExists(mark(name, READY));
    }
  }

  boolean isStandby() {
    return Files.exists(data.resolve("standby.signal"));
  }

  private Path mark(String name, String state) {
    return file("archive_status").resolve(name + state);
  }
}
