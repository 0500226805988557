package io.upm.host.plugin;

import io.upm.host.archive.PluginKey;
import io.upm.host.codec.DetachedThrowable;

/**
 * Thrown when a plugin throws anything other than a {@link io.upm.spi.PluginException}, which
 * indicates a bug in it or its libraries. It refers to no plugin object, so it is safe to keep.
 */
public sealed class PluginFault extends RuntimeException permits StuckCallException {
  private static final long serialVersionUID = 1L;

  private final transient PluginKey key;
  private final String operation;
  private final String summary;

  PluginFault(PluginKey key, String operation, Throwable cause) {
    super(
        "plugin %s failed in %s: %s".formatted(key, operation, DetachedThrowable.summary(cause)),
        DetachedThrowable.copyOf(cause));
    this.summary = DetachedThrowable.summary(cause);
    this.key = key;
    this.operation = operation;
  }

  PluginFault(PluginKey key, String operation, String message) {
    super(message);
    this.summary = message;
    this.key = key;
    this.operation = operation;
  }

  public PluginKey key() {
    return key;
  }

  /** Returns the name of the failed call. */
  public String operation() {
    return operation;
  }

  /** Returns what went wrong, for a message that names the plugin and the operation itself. */
  public String summary() {
    return summary;
  }
}
