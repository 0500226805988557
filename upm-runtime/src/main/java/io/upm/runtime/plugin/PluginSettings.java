package io.upm.runtime.plugin;

import io.upm.runtime.plugin.source.PluginTrust;
import java.nio.file.Path;

/**
 * The plugin settings of an installation.
 *
 * @param namespace the runtime's namespace, which contains the pull secrets
 * @param cache where archives are cached
 * @param work where new builds are unpacked for the load check
 * @param trust which keys, CAs and registries are trusted
 */
public record PluginSettings(String namespace, Path cache, Path work, PluginTrust trust) {}
