package io.upm.plugin.kit.volume;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.Futures;
import io.upm.spi.PluginException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/**
 * Follows work that writes to a directory, such as a clone or a recovery. The work may take any
 * time, as long as some file keeps changing.
 *
 * @param stallTimeout how long all files may stay unchanged
 */
public record DirectoryProgress(Path directory, Duration stallTimeout) {
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

  /**
   * Runs the work on another thread, which is interrupted if the work stalls.
   *
   * @param name names the work in a message, such as "the clone"
   * @param progress receives the directory's size in bytes
   */
  public void run(String name, Runnable work, LongConsumer progress) {
    try (ExecutorService thread = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<?> running = thread.submit(work);
      try {
        follow(name, running, progress);
      } finally {
        running.cancel(true);
      }
    }
  }

  private void follow(String name, Future<?> running, LongConsumer progress) {
    long lastState = 0;
    long lastChange = System.nanoTime();
    while (!awaitEnd(name, running)) {
      var bytes = new AtomicLong();
      var times = new AtomicLong();
      Directories.forEachFile(
          directory,
          file -> {
            bytes.addAndGet(file.size());
            times.addAndGet(file.lastModifiedTime().toMillis());
          });
      long state = bytes.get() + times.get();
      if (state != lastState) {
        lastState = state;
        lastChange = System.nanoTime();
        progress.accept(bytes.get());
      } else if (System.nanoTime() - lastChange > stallTimeout.toNanos()) {
        throw PluginException.retryable(
            "%s has written nothing for %d s".formatted(name, stallTimeout.toSeconds()), null);
      }
    }
  }

  private boolean awaitEnd(String name, Future<?> running) {
    try {
      Futures.await(name, running, Collections.min(List.of(CHECK_INTERVAL, stallTimeout)));
      return true;
    } catch (TimeoutException stillRunning) {
      return false;
    }
  }
}
