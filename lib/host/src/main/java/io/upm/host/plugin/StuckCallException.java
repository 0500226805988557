package io.upm.host.plugin;

import io.upm.host.archive.PluginKey;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Thrown when a plugin call times out. The call was interrupted and abandoned. */
public final class StuckCallException extends PluginFault {
  private static final long serialVersionUID = 1L;

  private final transient BooleanSupplier running;

  private StuckCallException(
      PluginKey key, String operation, String message, BooleanSupplier running) {
    super(key, operation, message);
    this.running = running;
  }

  static StuckCallException after(
      Duration limit, PluginKey key, String operation, BooleanSupplier running) {
    return new StuckCallException(
        key,
        operation,
        "plugin %s: %s has not finished within %s"
            .formatted(
                key,
                operation,
                limit.toSeconds() > 0 ? limit.toSeconds() + " s" : limit.toMillis() + " ms"),
        running);
  }

  static StuckCallException refused(
      PluginKey key, String operation, String stuck, BooleanSupplier running) {
    return new StuckCallException(
        key,
        operation,
        "plugin %s is not called for %s: %s".formatted(key, operation, stuck),
        running);
  }

  /** Returns whether the stuck call is still running. */
  public boolean running() {
    return running.getAsBoolean();
  }
}
