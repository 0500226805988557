package io.upm.host.plugin;

import io.upm.host.archive.PluginKey;

/**
 * Thrown when a plugin rejects new calls because it is being replaced or removed. Retry with the
 * new plugin.
 */
public final class PluginDrainedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public PluginDrainedException(PluginKey key, String operation) {
    super("plugin %s is draining and accepts no new calls (%s)".formatted(key, operation));
  }
}
