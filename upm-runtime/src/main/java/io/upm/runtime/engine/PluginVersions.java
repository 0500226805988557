package io.upm.runtime.engine;

import io.upm.host.archive.PluginArchive;
import io.upm.host.archive.PluginKey;
import io.upm.host.plugin.LoadedPlugin;
import io.upm.host.plugin.PluginHost;
import io.upm.host.plugin.PluginLoadException;
import io.upm.host.plugin.PluginPhase;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The available versions of a plugin. Inactive ones are loaded on demand. */
final class PluginVersions {
  private static final Logger LOG = LoggerFactory.getLogger(PluginVersions.class);

  /** The versions of the plugins that previous releases of UPM bundled. */
  private static final List<String> PREVIOUSLY_BUNDLED = List.of("0.1.0", "0.2.0", "0.3.0");

  private final PluginHost host;
  private final ImageOverrides images;
  private final CircuitBreakers breakers;
  private final List<PluginArchive> archives;
  private final List<PluginKey> bundled;
  private final Runnable onLoad;
  private final Map<String, Optional<PluginEngine>> requested = new ConcurrentHashMap<>();

  /**
   * @param archives the versions' archives, newest first
   * @param bundled the builds in the runtime's image
   * @param onLoad called when an inactive version was loaded
   */
  PluginVersions(
      PluginHost host,
      ImageOverrides images,
      CircuitBreakers breakers,
      List<PluginArchive> archives,
      List<PluginKey> bundled,
      Runnable onLoad) {
    this.onLoad = onLoad;
    this.host = host;
    this.images = images;
    this.breakers = breakers;
    this.archives = List.copyOf(archives);
    this.bundled = List.copyOf(bundled);
  }

  List<PluginArchive> archives() {
    return archives;
  }

  /** Returns the versions, newest first. */
  List<String> versions() {
    return archives.stream().map(archive -> archive.key().version()).distinct().toList();
  }

  /**
   * Returns the version that serves a pin. An upgrade of UPM replaces the bundled plugins, and must
   * not leave a UnitSet without failover. So a pin on a previously bundled version follows the
   * bundled plugin, unless that version is available.
   */
  String resolve(String pinned) {
    if (!PREVIOUSLY_BUNDLED.contains(pinned) || versions().contains(pinned)) {
      return pinned;
    }
    return archives.stream()
        .map(PluginArchive::key)
        .filter(bundled::contains)
        .map(PluginKey::version)
        .findFirst()
        .orElse(pinned);
  }

  boolean isBundled(PluginKey key) {
    return bundled.contains(key);
  }

  /** Returns the builds that serve a version and are in memory, whoever has loaded them. */
  List<LoadedPlugin> inMemory() {
    return host.loaded().stream()
        .filter(plugin -> plugin.phase() == PluginPhase.ACTIVE)
        .filter(plugin ->
            archiveOf(plugin.key().version())
                .filter(one -> one.key().equals(plugin.key()))
                .isPresent())
        .toList();
  }

  private Optional<PluginArchive> archiveOf(String version) {
    return archives.stream().filter(archive -> archive.key().version().equals(version)).findFirst();
  }

  /** Returns the plugins that were loaded on demand. */
  List<LoadedPlugin> loaded() {
    return requested.values().stream().flatMap(Optional::stream).map(PluginEngine::loaded).toList();
  }

  /** Returns the engine of a version, or empty if that version is missing or cannot be loaded. */
  Optional<PluginEngine> find(String engine, String version) {
    return archiveOf(version)
        .flatMap(archive ->
            requested.compute(
                version,
                (key, known) ->
                    known != null && isCacheValid(known) ? known : load(engine, archive)));
  }

  /** A failed load is not retried, but a build that has been retired is loaded again. */
  private static boolean isCacheValid(Optional<PluginEngine> known) {
    return known.isEmpty() || known.get().loaded().phase() == PluginPhase.ACTIVE;
  }

  /** Loads exactly this build. The caller retires it. */
  Optional<PluginEngine> load(String engine, PluginKey build) {
    return archives.stream()
        .filter(archive -> archive.key().equals(build))
        .findFirst()
        .flatMap(archive -> load(engine, archive));
  }

  private Optional<PluginEngine> load(String engine, PluginArchive archive) {
    try {
      LoadedPlugin loaded = host.load(archive);
      onLoad.run();
      return Optional.of(loaded)
          .filter(plugin -> plugin.descriptor().engine().equals(engine))
          .map(plugin ->
              new PluginEngine(
                  archive, plugin, images, this, breakers.of(plugin.key()), Optional.empty()));
    } catch (PluginLoadException e) {
      LOG.warn("cannot load the requested plugin {}: {}", archive.key(), e.getMessage());
      return Optional.empty();
    }
  }
}
