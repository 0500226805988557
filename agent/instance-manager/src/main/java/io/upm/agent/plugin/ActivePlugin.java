package io.upm.agent.plugin;

import io.upm.host.archive.PluginKey;
import io.upm.host.plugin.LoadedPlugin;
import io.upm.host.plugin.PluginObject;
import io.upm.spi.instance.EngineLifecycle;

/**
 * The plugin in use.
 *
 * @param plugin the loaded plugin
 * @param lifecycle its lifecycle object for this instance
 */
public record ActivePlugin(LoadedPlugin plugin, PluginObject<EngineLifecycle> lifecycle) {
  public PluginKey key() {
    return plugin.key();
  }
}
