package io.upm.plugin.redis.engine;

import io.upm.plugin.redis.RedisDataLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Which of a server's files has its latest data. Redis loads the one that is configured, and starts
 * empty if that one is missing (see "appendonly" in redis.conf).
 */
enum LatestDataFile {
  NOTHING,
  SNAPSHOT,
  AOF;

  /** Marks the base file in the manifest. */
  private static final String BASE = " type b";

  /**
   * An enabled AOF gets every write, so it lacks data only if the snapshot was started after its
   * last write.
   */
  static LatestDataFile latest(RedisDataLayout layout) throws IOException {
    Path snapshot = layout.server().resolve(RedisDataLayout.SNAPSHOT);
    Path manifest = layout.manifest();
    if (!Files.exists(manifest)) {
      return Files.exists(snapshot) ? SNAPSHOT : NOTHING;
    }
    return Files.exists(snapshot)
            && RdbHeader.of(snapshot).createdAt().isAfter(lastAofWrite(manifest))
        ? SNAPSHOT
        : AOF;
  }

  /**
   * Like {@link #lastWrite}, but ignores the manifest, which is touched without any change to the
   * data.
   */
  static Optional<Instant> lastDataChange(RedisDataLayout layout) throws IOException {
    if (latest(layout) != AOF) {
      return lastWrite(layout);
    }
    Path manifest = layout.manifest();
    return Optional.of(
        latestOf(files(manifest).stream().filter(one -> !one.equals(manifest)).toList()));
  }

  /** When the data files were last written; empty if there are none. */
  static Optional<Instant> lastWrite(RedisDataLayout layout) throws IOException {
    return switch (latest(layout)) {
      case NOTHING -> Optional.empty();
      case SNAPSHOT ->
          Optional.of(RdbHeader.of(layout.server().resolve(RedisDataLayout.SNAPSHOT)).createdAt());
      case AOF -> Optional.of(lastAofWrite(layout.manifest()));
    };
  }

  /** Redis appends to the files that the manifest lists. */
  private static Instant lastAofWrite(Path manifest) throws IOException {
    return latestOf(files(manifest));
  }

  private static Instant latestOf(List<Path> files) throws IOException {
    Instant latest = Instant.EPOCH;
    for (Path file : files) {
      Instant changed = Files.getLastModifiedTime(file).toInstant();
      latest = changed.isAfter(latest) ? changed : latest;
    }
    return latest.truncatedTo(ChronoUnit.SECONDS);
  }

  /** The manifest and the files that it lists. */
  private static List<Path> files(Path manifest) throws IOException {
    var files = new ArrayList<>(List.of(manifest));
    for (String line : Files.readAllLines(manifest)) {
      String[] words = line.split(" ", 3);
      Path file = manifest.resolveSibling(words.length > 1 ? words[1] : "");
      if (Files.isRegularFile(file)) {
        files.add(file);
      }
    }
    return files;
  }

  /** The file that the server would load first. It can be in RDB format in either case. */
  static Optional<Path> firstFileToLoad(RedisDataLayout layout) throws IOException {
    Path manifest = layout.manifest();
    return switch (latest(layout)) {
      case NOTHING -> Optional.empty();
      case SNAPSHOT -> Optional.of(layout.server().resolve(RedisDataLayout.SNAPSHOT));
      case AOF ->
          Files.readAllLines(manifest).stream()
              .filter(line -> line.contains(BASE))
              .map(line -> manifest.resolveSibling(line.split(" ", 3)[1]))
              .filter(Files::isRegularFile)
              .findFirst();
    };
  }

  /** Marks the AOF as in use, so that it counts as newer than any existing snapshot. */
  static void markAofUsed(RedisDataLayout layout, Instant now) throws IOException {
    // The snapshot's time may come from another server's clock, or from before this clock was set
    // back.
    Instant snapshot = RdbHeader.of(layout.server().resolve(RedisDataLayout.SNAPSHOT)).createdAt();
    Files.setLastModifiedTime(
        layout.manifest(), FileTime.from(snapshot.isAfter(now) ? snapshot : now));
  }

  /** Marks the AOF as unused, so that a snapshot from the same second counts as newer. */
  static void markAofUnused(RedisDataLayout layout, Instant now) throws IOException {
    if (Files.exists(layout.manifest())) {
      for (Path file : files(layout.manifest())) {
        Files.setLastModifiedTime(file, FileTime.from(now.minusSeconds(2)));
      }
    }
  }
}
