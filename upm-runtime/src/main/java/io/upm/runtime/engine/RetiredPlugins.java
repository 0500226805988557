package io.upm.runtime.engine;

import io.upm.host.archive.PluginKey;
import io.upm.host.plugin.LoadedPlugin;
import io.upm.host.plugin.PluginHost;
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
  private static final Duration DRAIN_POLL_INTERVAL = Duration.ofMinutes(1);

  private final PluginHost host;
  private final Duration reclaimTimeout;
  private final ExecutorService threads =
      Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("retired-plugin-", 0).factory());

  private final Map<PluginKey, LoadedPlugin> last = new ConcurrentHashMap<>();
  private final List<Consumer<PluginKey>> listeners = new CopyOnWriteArrayList<>();

  /**
   * Retires the plugins of a host.
   *
   * @param reclaimTimeout how long a plugin's class loader may take to be garbage collected
   */
  RetiredPlugins(PluginHost host, Duration reclaimTimeout) {
    this.host = host;
    this.reclaimTimeout = reclaimTimeout;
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
    threads.execute(() -> drainAndUnload(plugin));
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }

  private void drainAndUnload(LoadedPlugin plugin) {
    try {
      if (!plugin.drain(Duration.ZERO)) {
        notifyListeners(plugin);
      }
      while (!plugin.drain(DRAIN_POLL_INTERVAL)) {
        notifyListeners(plugin);
        LOG.warn("retired plugin {} is still busy with {}", plugin.key(), plugin.running());
      }
      plugin.unload();
      host.prune();
      notifyListeners(plugin);
      if (plugin.reclaimed(reclaimTimeout)) {
        LOG.info("plugin {} was garbage collected", plugin.key());
      } else {
        LOG.warn(
            "Plugin {} is unloaded, but is still in memory. Its Plugin status says how to find the cause.",
            plugin.key());
      }
      notifyListeners(plugin);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IllegalStateException e) {
      LOG.warn("retired plugin {} stays loaded: {}", plugin.key(), e.getMessage());
    }
  }

  private void notifyListeners(LoadedPlugin plugin) {
    listeners.forEach(listener -> listener.accept(plugin.key()));
  }
}
