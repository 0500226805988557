package io.upm.plugin.elasticsearch.client;

import io.upm.spi.PluginException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Polls the server until a condition holds. */
public final class Polling {
  private Polling() {}

  /**
   * Repeats a check until it returns empty. After the timeout, it throws the check's last message.
   */
  public static void until(Duration timeout, Supplier<Optional<String>> check) {
    long startNanos = System.nanoTime();
    for (Optional<String> failure = check.get(); failure.isPresent(); failure = check.get()) {
      if (System.nanoTime() - startNanos > timeout.toNanos()) {
        throw PluginException.retryable(failure.get(), null);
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
