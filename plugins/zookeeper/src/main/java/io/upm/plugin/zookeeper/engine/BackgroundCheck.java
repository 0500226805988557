package io.upm.plugin.zookeeper.engine;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks a member's files in a thread of its own, as that can take longer than a probe may. */
final class BackgroundCheck implements AutoCloseable {
  private volatile @Nullable Finished finished;
  private @Nullable Thread thread;

  /** The result is empty if the files couldn't be read. */
  private record Finished(List<String> listing, Optional<ZookeeperDataCheck> result) {}

  /** Returns the result for the files as they are now, or starts a check and returns nothing. */
  synchronized Optional<ZookeeperDataCheck> resultFor(Path folder) {
    List<String> listing = listing(folder);
    Finished last = finished;
    if (last != null && last.listing().equals(listing)) {
      return last.result();
    }
    if (thread == null || !thread.isAlive()) {
      thread =
          Thread.ofPlatform()
              .name("zookeeper-check")
              .daemon()
              .start(() -> finished = new Finished(listing, check(folder)));
    }
    return Optional.empty();
  }

  private static Optional<ZookeeperDataCheck> check(Path folder) {
    try {
      return Optional.of(ZookeeperDataCheck.of(folder));
    } catch (IOException | UncheckedIOException e) {
      return Optional.empty();
    }
  }

  private static List<String> listing(Path folder) {
    File[] files = folder.toFile().listFiles();
    return files == null
        ? List.of()
        : Stream.of(files)
            .map(file -> file.getName() + " " + file.length() + " " + file.lastModified())
            .sorted()
            .toList();
  }

  @Override
  public synchronized void close() {
    if (thread != null) {
      thread.interrupt();
    }
  }
}
