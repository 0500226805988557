package io.upm.host.plugin;

import io.upm.spi.EnginePlugin;

/** A call to a plugin. Its result must not outlive the plugin, unless it is an SPI type. */
@FunctionalInterface
public interface PluginCall<T> {
  /**
   * Runs against the plugin.
   *
   * @throws Exception caught by the host and reported as a {@link PluginFault}
   */
  T on(EnginePlugin plugin) throws Exception;
}
