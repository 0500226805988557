package io.upm.plugin.kit.importing;

import io.upm.spi.PluginException;
import java.time.Duration;

/**
 * Measures the time in which an import keeps the source from accepting writes, against its limit.
 */
public final class WritePause {
  private final long start = System.nanoTime();
  private final Duration limit;
  private final String remedy;

  /** Starts the measurement. */
  public WritePause(Duration limit) {
    this(limit, "Try again, or raise --max-pause.");
  }

  /** Starts the measurement, with the sentence that ends the message of a timeout. */
  public WritePause(Duration limit, String remedy) {
    this.limit = limit;
    this.remedy = remedy;
  }

  /** Returns the time since the start. */
  public Duration elapsed() {
    return Duration.ofNanos(System.nanoTime() - start);
  }

  /**
   * Returns the time that is left.
   *
   * @param awaited what the caller is waiting for, such as "the target to catch up"
   * @throws PluginException of kind USER if the limit is reached
   */
  public Duration remaining(String awaited) {
    Duration remaining = limit.minus(elapsed());
    if (remaining.toMillis() <= 0) {
      throw exceeded(awaited);
    }
    return remaining;
  }

  /** Returns the exception for a wait that has reached the limit. */
  public PluginException exceeded(String awaited) {
    return PluginException.user(
        "UPM gave up waiting for %s, because writes may pause for only %d s. %s"
            .formatted(awaited, limit.toSeconds(), remedy));
  }
}
