package io.upm.runtime.plugin;

import java.util.Map;

/**
 * How a UnitSet uses a plugin.
 *
 * @param engineVersion the engine version in its spec
 * @param pluginVersion the plugin version that it pins; empty if it follows the active one
 * @param labels its labels
 */
public record UnitSetUse(
    String namespace,
    String name,
    String engine,
    String engineVersion,
    String pluginVersion,
    Map<String, String> labels) {

  String fullName() {
    return namespace + "/" + name;
  }

  boolean followsActiveVersion() {
    return pluginVersion.isEmpty();
  }
}
