package io.upm.runtime.engine;

import io.upm.host.archive.PluginKey;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The engines that are currently available. Readers never see a partially loaded plugin. */
public interface EngineRegistry {
  /** Returns the engine of a {@code spec.type}, or empty while no plugin provides it. */
  Optional<Engine> find(String type);

  /**
   * Returns the engine of a type from one version of its plugin.
   *
   * @param pluginVersion empty for the active version
   */
  default Optional<Engine> find(String type, String pluginVersion) {
    return find(type)
        .flatMap(engine ->
            pluginVersion.isEmpty() ? Optional.of(engine) : engine.inVersion(pluginVersion));
  }

  /**
   * Returns the engine of a type for one UnitSet. A set that pins no plugin version may get a
   * canary version.
   */
  default Optional<Engine> find(String type, String pluginVersion, SetRef set) {
    return find(type, pluginVersion);
  }

  /** Like {@link #find(String, String, SetRef)}, but falls back to the active version. */
  default Optional<Engine> findOrActive(String type, String pluginVersion, SetRef set) {
    return find(type, pluginVersion, set).or(() -> find(type));
  }

  /** Like {@link #find(String, String)}, but falls back to the active version. */
  default Optional<Engine> findOrActive(String type, String pluginVersion) {
    return find(type, pluginVersion).or(() -> find(type));
  }

  List<Engine> all();

  /** Calls the listener with the engine's name whenever a plugin is added, changed or removed. */
  void onChange(Consumer<String> listener);

  /**
   * Returns the archive of a plugin that is no longer installed, if the cluster still has it. It is
   * not loaded here.
   */
  default Optional<Path> storedArchive(PluginKey plugin) {
    return Optional.empty();
  }
}
