package io.upm.host.plugin;

import io.upm.host.archive.PluginArchive;
import io.upm.host.archive.PluginKey;
import io.upm.host.codec.DetachedThrowable;
import io.upm.spi.EnginePlugin;
import io.upm.spi.engine.EngineDescriptor;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.pf4j.PluginState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads each plugin build into its own class loader. Several versions of a plugin, and several
 * builds of a version, can be loaded at the same time.
 *
 * <p>Thread-safe. Plugins are loaded one at a time.
 */
public final class PluginHost implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PluginHost.class);
  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(10);

  private final Path workDirectory;
  private final String spiVersion;
  private final Optional<Containment> containment;
  private final List<Consumer<PluginKey>> listeners = new CopyOnWriteArrayList<>();
  private final ExpandedArchives expanded;
  private final Map<PluginKey, LoadedPlugin> active = new ConcurrentHashMap<>();
  private final ReentrantLock loading = new ReentrantLock();

  /**
   * @param workDirectory where archives are unpacked; used only by this host
   * @param spiVersion {@link EnginePlugin#SPI_VERSION} of this host
   */
  public PluginHost(Path workDirectory, String spiVersion) {
    this(workDirectory, spiVersion, Optional.empty());
  }

  /**
   * Creates a host for several engines.
   *
   * @param containment the limits for each plugin; if empty, plugin code runs on the caller's
   *     thread
   */
  public PluginHost(Path workDirectory, String spiVersion, Optional<Containment> containment) {
    if (spiVersion.equals("0.0.0")) {
      throw new IllegalArgumentException("with version 0.0.0 pf4j would not check any range");
    }
    this.containment = containment;
    this.workDirectory = workDirectory;
    this.spiVersion = spiVersion;
    this.expanded = new ExpandedArchives(workDirectory);
    // On first use, DriverManager searches the context class loader for drivers and keeps them
    // forever. That must not be a plugin's loader.
    DriverManager.drivers().close();
  }

  /**
   * Loads a plugin and reads its descriptor. Returns the existing instance if the build is already
   * active.
   *
   * @throws PluginLoadException if the SPI range does not match, there is not exactly one {@link
   *     EnginePlugin}, classes are missing, or the constructor or descriptor fails
   */
  public LoadedPlugin load(PluginArchive archive) {
    loading.lock();
    try {
      LoadedPlugin loaded = active.get(archive.key());
      if (loaded != null && loaded.phase() == PluginPhase.ACTIVE) {
        return loaded;
      }
      LoadedPlugin fresh = loadContained(archive);
      active.put(archive.key(), fresh);
      LOG.info("loaded plugin {}", archive.key());
      return fresh;
    } finally {
      loading.unlock();
    }
  }

  /** Returns the plugins that are currently loaded. */
  public List<LoadedPlugin> loaded() {
    return List.copyOf(active.values());
  }

  /** Deletes the unpacked archives of plugins that are not loaded. */
  public void prune() {
    loading.lock();
    try {
      expanded.keepOnly(active.keySet());
    } finally {
      loading.unlock();
    }
  }

  /**
   * Drains and unloads every plugin. A plugin whose calls do not end within ten seconds stays
   * loaded.
   */
  @Override
  public void close() {
    for (LoadedPlugin plugin : loaded()) {
      try {
        plugin.drain(DRAIN_TIMEOUT);
        plugin.unload();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      } catch (IllegalStateException e) {
        LOG.warn("a plugin stays loaded: {}", e.getMessage());
      }
    }
  }

  /** Calls the listener when a plugin's {@link LoadedPlugin#misbehavior} may have changed. */
  public void onMisbehavior(Consumer<PluginKey> listener) {
    listeners.add(listener);
  }

  /** Returns whether contained plugins get their own carrier threads in this process. */
  public static boolean hasDedicatedCarriers() {
    return PluginThreads.hasDedicatedCarriers();
  }

  /** Loads the plugin on its own executor, so that even its initializers are contained. */
  private LoadedPlugin loadContained(PluginArchive archive) {
    if (containment.isEmpty()) {
      return open(archive, null);
    }
    PluginKey key = archive.key();
    var executor = new PluginExecutor(key, containment.get(), () -> notifyListeners(key));
    try {
      return executor.within("load", containment.get().load(), () -> open(archive, executor));
    } catch (StuckCallException e) {
      throw new PluginLoadException(String.valueOf(e.getMessage()), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new PluginLoadException("plugin %s: loading was interrupted".formatted(key), e);
    }
  }

  private void notifyListeners(PluginKey key) {
    listeners.forEach(listener -> listener.accept(key));
  }

  private LoadedPlugin open(PluginArchive archive, @Nullable PluginExecutor executor) {
    Path directory = expanded.of(archive);
    var manager = new SinglePluginManager(workDirectory, spiVersion);
    PluginKey key = archive.key();
    boolean done = false;
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    try {
      manager.loadPlugin(directory);
      if (manager.getPlugin(key.id()).getPluginState() == PluginState.DISABLED) {
        throw PluginLoadException.incompatibleSpi(
            "plugin %s needs SPI %s, this host has %s"
                .formatted(key, archive.requires(), spiVersion));
      }
      ClassLoader loader = manager.getPluginClassLoader(key.id());
      thread.setContextClassLoader(loader);
      EnginePlugin plugin = instantiateSinglePlugin(key, loader);
      EngineDescriptor descriptor = plugin.descriptor();
      var contents = new LoadedPlugin.Contents(manager, plugin);
      done = true;
      return new LoadedPlugin(key, descriptor, contents, executor, this::onUnloaded);
    } catch (PluginLoadException e) {
      throw e;
    } catch (Throwable e) {
      throw new PluginLoadException(
          "plugin %s can't be loaded: %s".formatted(key, DetachedThrowable.summary(e)),
          DetachedThrowable.copyOf(e));
    } finally {
      thread.setContextClassLoader(before);
      if (!done) {
        manager.unloadPlugins();
      }
    }
  }

  private void onUnloaded(LoadedPlugin plugin) {
    active.remove(plugin.key(), plugin);
  }

  private static EnginePlugin instantiateSinglePlugin(PluginKey key, ClassLoader loader) {
    List<ServiceLoader.Provider<EnginePlugin>> found;
    try {
      found = ServiceLoader.load(EnginePlugin.class, loader).stream().toList();
    } catch (ServiceConfigurationError e) {
      throw new PluginLoadException(
          "plugin %s can't be loaded: %s".formatted(key, DetachedThrowable.summary(e)),
          DetachedThrowable.copyOf(e));
    }
    if (found.size() != 1) {
      throw new PluginLoadException(
          found.isEmpty()
              ? "plugin %s names no EnginePlugin in META-INF/services/%s"
                  .formatted(key, EnginePlugin.class.getName())
              : "plugin %s has more than one EnginePlugin: %s"
                  .formatted(key, found.stream().map(one -> one.type().getName()).toList()),
          null);
    }
    return found.getFirst().get();
  }
}
