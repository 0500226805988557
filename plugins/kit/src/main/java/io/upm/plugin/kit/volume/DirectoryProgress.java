package io.upm.plugin.kit.volume;

import io.upm.plugin.kit.Directories;
import io.upm.spi.PluginException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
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
      long state =
          Directories.sum(directory, file -> file.size() + file.lastModifiedTime().toMillis());
      if (state != lastState) {
        lastState = state;
        lastChange = System.nanoTime();
        progress.accept(Directories.size(directory));
      } else if (System.nanoTime() - lastChange > stallTimeout.toNanos()) {
        throw PluginException.retryable(
            "%s has written nothing for %d s".formatted(name, stallTimeout.toSeconds()), null);
      }
    }
  }

  private boolean awaitEnd(String name, Future<?> running) {
    try {
      running.get(
          Math.min(CHECK_INTERVAL.toMillis(), stallTimeout.toMillis()), TimeUnit.MILLISECONDS);
      return true;
    } catch (TimeoutException stillRunning) {
      return false;
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException failure
          ? failure
          : PluginException.internal(name + " failed", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw PluginException.retryable(name + " was interrupted", e);
    }
  }
}
