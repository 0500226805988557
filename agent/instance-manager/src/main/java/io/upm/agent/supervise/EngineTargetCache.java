package io.upm.agent.supervise;

import io.upm.agent.plugin.ActivePlugin;
import io.upm.agent.plugin.EngineTarget;
import io.upm.host.document.InstanceDocument;
import io.upm.spi.PluginException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Caches the target until the document or the plugin changes. It is requested several times a
 * second and rarely changes. Thread-safe.
 */
public final class EngineTargetCache {
  private final Path run;
  private volatile @Nullable EngineTarget last;

  /**
   * @param run directory for sockets and pid files
   */
  public EngineTargetCache(Path run) {
    this.run = run;
  }

  /**
   * Combines a document and a plugin.
   *
   * @throws PluginException of kind USER if they do not match
   */
  public EngineTarget of(InstanceDocument document, ActivePlugin plugin) {
    EngineTarget known = last;
    if (known != null && known.document().equals(document) && known.plugin().equals(plugin)) {
      return known;
    }
    EngineTarget created = EngineTarget.of(document, plugin, run);
    last = created;
    return created;
  }
}
