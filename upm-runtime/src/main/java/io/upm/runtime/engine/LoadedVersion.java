package io.upm.runtime.engine;

import io.upm.host.plugin.LoadedPlugin;

/**
 * A plugin version that is in memory.
 *
 * @param active whether UnitSets without a pinned version use it
 * @param bundled whether it is part of the runtime's image
 * @param defaultVersions the installation's replacements for its default versions
 */
public record LoadedVersion(
    LoadedPlugin plugin, boolean active, boolean bundled, DefaultVersions defaultVersions) {}
