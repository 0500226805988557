package io.upm.agent.plugin;

import io.upm.host.document.InstanceDocument;
import io.upm.host.document.InstanceDocuments;
import io.upm.spi.PluginException;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Instance;
import java.nio.file.Path;

/**
 * The desired state of the engine, together with the plugin that implements it.
 *
 * @param document the instance document
 * @param plugin the active plugin
 * @param instance the instance as the plugin sees it
 */
public record EngineTarget(InstanceDocument document, ActivePlugin plugin, Instance instance) {
  /**
   * Combines a document and a plugin.
   *
   * @param run directory for sockets and pid files
   * @throws PluginException of kind USER if they do not match
   */
  public static EngineTarget of(InstanceDocument document, ActivePlugin plugin, Path run) {
    EngineDescriptor descriptor = plugin.plugin().descriptor();
    if (!descriptor.engine().equals(document.engine())) {
      throw PluginException.user(
          "plugin %s is for %s, but the instance is %s"
              .formatted(plugin.key(), descriptor.engine(), document.engine()));
    }
    if (EngineVersion.tryParse(document.version()).filter(descriptor::serves).isEmpty()) {
      throw PluginException.user(
          "plugin %s does not support version %s of %s"
              .formatted(plugin.key(), document.version(), document.engine()));
    }
    try {
      return new EngineTarget(
          document,
          plugin,
          InstanceDocuments.toInstance(document, descriptor.dataVolume().name(), run));
    } catch (IllegalArgumentException | IllegalStateException e) {
      throw PluginException.user("instance document: " + e.getMessage(), e);
    }
  }

  /** Returns the inputs of the configuration. If the key changes, it must be rendered again. */
  public Key key() {
    return new Key(document.revision(), plugin.key().digest());
  }

  /** Revision of the document and digest of the plugin. */
  public record Key(long revision, String plugin) {}
}
