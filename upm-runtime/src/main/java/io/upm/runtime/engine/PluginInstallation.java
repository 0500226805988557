package io.upm.runtime.engine;

import io.upm.host.archive.PluginArchive;
import io.upm.host.archive.PluginKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The builds that a Plugin object installs in place of the bundled ones.
 *
 * @param serving the active build; empty while its archive is missing, and then no other version
 *     replaces it
 * @param archives the available builds, including the active one
 * @param images images by engine version or release series, which take precedence over the global
 *     overrides
 * @param canary the build that is active for some UnitSets only, if any
 */
public record PluginInstallation(
    Optional<PluginKey> serving,
    List<PluginArchive> archives,
    Map<String, String> images,
    Optional<Canary> canary) {
  public PluginInstallation {
    archives = List.copyOf(archives);
    images = Map.copyOf(images);
  }

  /** Returns the installation of a single build, which is active. */
  public static PluginInstallation of(PluginArchive build, Map<String, String> images) {
    return new PluginInstallation(
        Optional.of(build.key()), List.of(build), images, Optional.empty());
  }

  List<PluginKey> keys() {
    return archives.stream().map(PluginArchive::key).toList();
  }
}
