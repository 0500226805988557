package io.upm.host.plugin;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a plugin cannot be loaded into this host. The message is one sentence that says why.
 */
public final class PluginLoadException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean incompatible;

  PluginLoadException(String message, @Nullable Throwable cause) {
    this(message, cause, false);
  }

  private PluginLoadException(String message, @Nullable Throwable cause, boolean incompatible) {
    super(message, cause);
    this.incompatible = incompatible;
  }

  static PluginLoadException incompatibleSpi(String message) {
    return new PluginLoadException(message, null, true);
  }

  /** Whether the plugin needs another version of the SPI, rather than being broken. */
  public boolean isIncompatible() {
    return incompatible;
  }
}
