package io.upm.agent.plugin;

import io.upm.host.archive.PluginArchive;
import io.upm.host.archive.PluginArchiveException;
import io.upm.host.archive.PluginKey;
import io.upm.host.plugin.LoadedPlugin;
import io.upm.host.plugin.PluginFault;
import io.upm.host.plugin.PluginHost;
import io.upm.host.plugin.PluginLoadException;
import io.upm.host.plugin.PluginPhase;
import io.upm.spi.PluginException;
import io.upm.spi.instance.AgentContext;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the active plugin. It can be replaced without affecting the engine, and running calls
 * finish on the old plugin. Thread-safe.
 */
public final class PluginSlot {
  private static final Logger LOG = LoggerFactory.getLogger(PluginSlot.class);

  /** An initialization on the old plugin may take long, and is never aborted. */
  private static final Duration DRAIN_TIMEOUT = Duration.ofHours(12);

  private final PluginStore store;
  private final PluginHost host;
  private final AgentContext context;
  private volatile @Nullable ActivePlugin active;
  private volatile String problem = "";
  private volatile Runnable onChange = () -> {};
  private volatile FaultListener onFault = (_, _, _) -> {};
  private final AtomicInteger retiring = new AtomicInteger();

  /** Is notified of each fault of a loaded plugin, on the failing call's thread. */
  public interface FaultListener {
    void accept(LoadedPlugin plugin, String operation, RuntimeException fault);
  }

  public PluginSlot(PluginStore store, PluginHost host, AgentContext context) {
    this.store = store;
    this.host = host;
    this.context = context;
  }

  /** Sets a listener that runs after each change, on the thread that made it. */
  public void onChange(Runnable listener) {
    onChange = listener;
  }

  public void onFault(FaultListener listener) {
    onFault = listener;
  }

  public Optional<ActivePlugin> active() {
    return Optional.ofNullable(active);
  }

  /** Returns why the last active plugin could not be loaded, or an empty string. */
  public String problem() {
    return problem;
  }

  /** Loads the last active plugin or, if that fails, the desired one. */
  public void recover(Optional<PluginKey> desired) throws IOException {
    var candidates = new ArrayList<PluginKey>();
    store.lastActive().ifPresent(candidates::add);
    desired.filter(key -> !candidates.contains(key)).ifPresent(candidates::add);
    List<PluginKey> stored = store.list();
    for (PluginKey key : candidates) {
      if (!stored.contains(key)) {
        continue;
      }
      try {
        activate(key);
        return;
      } catch (PluginArchiveException
          | PluginLoadException
          | PluginException
          | PluginFault
          | IllegalArgumentException e) {
        problem = String.valueOf(e.getMessage());
        LOG.error("{}", problem);
      }
    }
  }

  /**
   * Activates a stored plugin.
   *
   * @throws PluginArchiveException if it is not stored, or is corrupt
   * @throws PluginLoadException if it cannot be loaded into this agent
   * @throws PluginException or {@link PluginFault} if it fails to create its lifecycle
   * @throws IllegalArgumentException if the stored archive has another id or version
   */
  public synchronized void activate(PluginKey key) throws IOException {
    if (active().filter(current -> current.key().equals(key)).isEmpty()) {
      LoadedPlugin plugin = load(key);
      try {
        switchTo(createLifecycle(plugin));
      } catch (PluginException | PluginFault e) {
        retire(plugin);
        throw e;
      }
    }
  }

  /** Makes a loaded plugin the active one, and retires the previous one. */
  public synchronized void switchTo(ActivePlugin next) throws IOException {
    Optional<ActivePlugin> before = active();
    active = next;
    problem = "";
    before.map(ActivePlugin::plugin).ifPresent(this::retire);
    LOG.info("plugin {} is in use", next.key());
    onChange.run();
    store.recordActive(next.key());
  }

  /** Returns whether the active plugin has this digest. */
  public boolean uses(String digest) {
    ActivePlugin current = active;
    return current != null && current.key().digest().equals(digest);
  }

  /** Loads a stored plugin without activating it. The caller activates or retires it. */
  public LoadedPlugin load(PluginKey key) {
    PluginArchive archive = store.archive(key);
    if (!archive.key().equals(key)) {
      throw new IllegalArgumentException(
          "the archive of plugin %s contains %s".formatted(key, archive.key()));
    }
    LoadedPlugin plugin = host.load(archive);
    plugin.onFault((operation, fault) -> onFault.accept(plugin, operation, fault));
    return plugin;
  }

  public ActivePlugin createLifecycle(LoadedPlugin plugin) {
    return new ActivePlugin(
        plugin,
        plugin.hold("lifecycle", loaded -> Objects.requireNonNull(loaded.lifecycle(context))));
  }

  /** Retires the plugins that were loaded beside the active one. */
  public synchronized void retireInactive() {
    host.loaded().stream()
        .filter(plugin -> plugin.phase() == PluginPhase.ACTIVE && !uses(plugin.key().digest()))
        .forEach(this::retire);
  }

  /** Returns the loaded plugins, including retired ones whose calls have not ended. */
  public List<LoadedPlugin> loaded() {
    return host.loaded();
  }

  private void retire(LoadedPlugin plugin) {
    rejectNewCalls(plugin);
    retiring.incrementAndGet();
    Thread.ofVirtual().name("retire " + plugin.key()).start(() -> drainAndUnload(plugin));
  }

  /**
   * Closes the plugin before it can be requested again, so that such a request loads a new
   * instance.
   */
  private static void rejectNewCalls(LoadedPlugin plugin) {
    try {
      plugin.drain(Duration.ZERO);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void drainAndUnload(LoadedPlugin old) {
    try {
      if (old.drain(DRAIN_TIMEOUT)) {
        old.unload();
        // Another instance of the same build may still be running an action from the same files.
        if (retiring.decrementAndGet() == 0) {
          host.prune();
        }
        LOG.info("plugin {} is unloaded", old.key());
      } else {
        LOG.error("plugin {} is still busy with {}", old.key(), old.running());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      LOG.error("cannot unload plugin {}", old.key(), e);
    }
  }
}
