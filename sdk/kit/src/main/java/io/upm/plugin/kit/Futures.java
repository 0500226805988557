package io.upm.plugin.kit;

import io.upm.spi.PluginException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Waits for work on another thread, and rethrows its unchecked exception. An interrupt becomes a
 * retryable {@link PluginException}, and any other failure an internal one.
 */
public final class Futures {
  private Futures() {}

  private interface Wait<T, E extends Exception> {
    T get() throws ExecutionException, InterruptedException, E;
  }

  /**
   * Returns the work's result.
   *
   * @param name names the work in a message, such as "the clone"
   */
  public static <T> T await(String name, Future<T> work) {
    return Futures.<T, RuntimeException>unwrap(name, work::get);
  }

  /** Returns the work's result. The work continues after a timeout. */
  public static <T> T await(String name, Future<T> work, Duration timeout) throws TimeoutException {
    return Futures.<T, TimeoutException>unwrap(
        name, () -> work.get(timeout.toMillis(), TimeUnit.MILLISECONDS));
  }

  private static <T, E extends Exception> T unwrap(String name, Wait<T, E> wait) throws E {
    try {
      return wait.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException failure
          ? failure
          : PluginException.internal(name + " failed: " + e.getCause(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw PluginException.retryable(name + " was interrupted", e);
    }
  }
}
