package io.upm.runtime.engine;

import io.upm.host.archive.PluginKey;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import org.pf4j.DefaultVersionManager;
import org.pf4j.VersionManager;

/**
 * Decides which build of a plugin is active.
 *
 * <ol>
 *   <li>Of the bundled archives, the newest version that loads is active.
 *   <li>A Plugin object takes precedence. Exactly the build that it names is active, whether older
 *       or newer. While that build is missing, none is.
 *   <li>A request for a version gets the Plugin object's build of it rather than a bundled one.
 * </ol>
 */
final class ActivationOrder {
  private static final VersionManager VERSIONS = new DefaultVersionManager();

  /** Newest version first. Builds of the same version are ordered by digest. */
  static final Comparator<PluginKey> NEWEST_FIRST =
      ((Comparator<PluginKey>) (one, two) -> VERSIONS.compareVersions(one.version(), two.version()))
          .thenComparing(PluginKey::digest)
          .reversed();

  private ActivationOrder() {}

  /**
   * How a plugin's builds are used.
   *
   * @param candidates builds to try in order until one loads
   * @param selectable builds that can be requested by version; the first one of a version is used
   */
  record Order(List<PluginKey> candidates, List<PluginKey> selectable) {}

  /** The keys of the builds that a Plugin object installs. */
  record Installed(Optional<PluginKey> serving, List<PluginKey> available) {}

  static Order order(List<PluginKey> builtIn, Optional<Installed> installed) {
    List<PluginKey> bundled = builtIn.stream().sorted(NEWEST_FIRST).toList();
    if (installed.isEmpty()) {
      return new Order(bundled, bundled);
    }
    var selectable = new LinkedHashSet<PluginKey>();
    installed.get().serving().ifPresent(selectable::add);
    installed.get().available().stream().sorted(NEWEST_FIRST).forEach(selectable::add);
    selectable.addAll(bundled);
    // A stable sort by version keeps the order of builds of the same version.
    List<PluginKey> sorted =
        selectable.stream()
            .sorted((one, two) -> VERSIONS.compareVersions(two.version(), one.version()))
            .toList();
    return new Order(installed.get().serving().stream().toList(), sorted);
  }
}
