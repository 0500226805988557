package io.upm.runtime.engine;

import io.upm.host.archive.PluginKey;
import io.upm.host.plugin.PluginPhase;
import java.util.Optional;

/**
 * The state of one archive in the plugin directory.
 *
 * @param file its file name
 * @param key its build; empty if it could not be read
 * @param phase the phase that it reached
 * @param problem why it is not active, in one sentence; empty if it is
 */
public record PluginState(String file, Optional<PluginKey> key, PluginPhase phase, String problem) {
  public boolean isActive() {
    return phase == PluginPhase.ACTIVE && problem.isEmpty();
  }
}
