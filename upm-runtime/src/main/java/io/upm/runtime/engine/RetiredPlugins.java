package io.upm.runtime.engine;

import io.upm.host.plugin.LoadedPlugin;
import io.upm.host.plugin.PluginHost;
import io.upm.host.plugin.PluginKey;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Drains and unloads plugins that are no longer active. */
final class RetiredPlugins implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RetiredPlugins.class);

  /** Interval between checks of a plugin that still has calls in flight. */
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final PluginHost host;
  private final Duration patience;
  private final ExecutorService threads =
      Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("retired-plugin-", 0).factory());

  private final Map<PluginKey, LoadedPlugin> last = new ConcurrentHashMap<>();
  private final List<Consumer<PluginKey>> listeners = new CopyOnWriteArrayList<>();

  /**
   * Retires the plugins of a host.
   *
   * @param reclaimTimeout how long a plugin's class loader may take to be garbage collected
   */
  RetiredPlugins(PluginHost host, Duration patience) {
    this.host = host;
    this.patience = patience;
  }

  /** Calls the listener when a plugin enters a new phase. */
  void onChange(Consumer<PluginKey> listener) {
    listeners.add(listener);
  }

  /**
   * Returns the last retired instance of a build. After unload, it no longer refers to the plugin's
   * code.
   */
  Optional<LoadedPlugin> last(PluginKey key) {
    return Optional.ofNullable(last.get(key));
  }

  void add(LoadedPlugin plugin) {
    last.put(plugin.key(), plugin);
    threads.execute(() -> seeOff(plugin));
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }

  private void seeOff(LoadedPlugin plugin) {
    try {
      if (!plugin.drain(Duration.ZERO)) {
        tell(plugin);
      }
      while (!plugin.drain(PATIENCE)) {
        tell(plugin);
        LOG.warn("retired plugin {} is still busy with {}", plugin.key(), plugin.running());
      }
      plugin.unload();
      host.prune();
      tell(plugin);
      if (plugin.reclaimed(patience)) {
        LOG.info("plugin {} was garbage collected", plugin.key());
      } else {
        LOG.warn(
            "Plugin {} is unloaded, but is still in memory. Its Plugin status says how to find the cause.",
            plugin.key());
      }
      tell(plugin);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IllegalStateException e) {
      LOG.warn("retired plugin {} stays loaded: {}", plugin.key(), e.getMessage());
    }
  }

  private void tell(LoadedPlugin plugin) {
    listeners.forEach(listener -> listener.accept(plugin.key()));
  }
}
