package io.upm.host.plugin;

import io.upm.spi.EnginePlugin;

/** A {@link PluginCall} without a result. */
@FunctionalInterface
public interface PluginAction {
  /**
   * Runs against the plugin.
   *
   * @throws Exception caught by the host and reported as a {@link PluginFault}
   */
  void on(EnginePlugin plugin) throws Exception;
}
