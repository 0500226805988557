package io.upm.plugin.postgresql.backup;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.Futures;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/**
 * Flushes large relations while the server replays WAL, so that the final flush is short. The
 * kernel reports a write error only once, so a failure here fails the recovery.
 */
final class EarlyFlush {
  private static final long LARGE_FILE_BYTES = 16L << 20;

  private final Path relations;
  private final ExecutorService threads;
  private Future<?> running = CompletableFuture.completedFuture("");

  EarlyFlush(Path relations, ExecutorService threads) {
    this.relations = relations;
    this.threads = threads;
  }

  void startUnlessRunning() {
    if (running.isDone()) {
      await();
      running =
          threads.submit(
              () -> FileWork.run("the restored data can't be flushed", this::flushLargeFiles));
    }
  }

  void await() {
    Futures.await("flushing the restored data", running);
  }

  private void flushLargeFiles() throws IOException {
    try (Stream<Path> large =
        Files.find(relations, 2, (_, file) -> file.size() >= LARGE_FILE_BYTES)) {
      for (Path file : large.toList()) {
        Directories.flush(file);
      }
    } catch (NoSuchFileException | UncheckedIOException droppedMeanwhile) {
      // The final flush covers the remaining files.
    }
  }
}
