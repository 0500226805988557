package io.upm.plugin.elasticsearch.client;

import io.upm.spi.PluginException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Waits for a state of the server that it doesn't announce. */
public final class Polling {
  private Polling() {}

  /** Repeats a check until it finds no obstacle, and throws the last one after the timeout. */
  public static void until(Duration timeout, Supplier<Optional<String>> obstacle) {
    long began = System.nanoTime();
    for (Optional<String> found = obstacle.get(); found.isPresent(); found = obstacle.get()) {
      if (System.nanoTime() - began > timeout.toNanos()) {
        throw PluginException.retryable(found.get(), null);
      }
      pause();
    }
  }

  public static void pause() {
    try {
      Thread.sleep(Duration.ofSeconds(1));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw PluginException.retryable("The wait was interrupted.", e);
    }
  }
}
