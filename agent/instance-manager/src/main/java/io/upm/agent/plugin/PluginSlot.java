package io.upm.agent.plugin;

import io.upm.host.archive.PluginArchive;
import io.upm.host.archive.PluginArchiveException;
import io.upm.host.archive.PluginKey;
import io.upm.host.plugin.LoadedPlugin;
import io.upm.host.plugin.PluginFault;
import io.upm.host.plugin.PluginHost;
import io.upm.host.plugin.PluginLoadException;
import io.upm.spi.PluginException;
import io.upm.spi.instance.AgentContext;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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

  public PluginSlot(PluginStore store, PluginHost host, AgentContext context) {
    this.store = store;
    this.host = host;
    this.context = context;
  }

  /** Sets a listener that runs after each change, on the thread that made it. */
  public void onChange(Runnable listener) {
    onChange = listener;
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
  public void activate(PluginKey key) throws IOException {
    ActivePlugin before;
    synchronized (this) {
      before = active;
      if (before != null && before.key().equals(key)) {
        return;
      }
      var archive = store.archive(key);
      if (!archive.key().equals(key)) {
        throw new IllegalArgumentException(
            "the archive of plugin %s contains %s".formatted(key, archive.key()));
      }
      active = load(archive);
      if (before != null) {
        rejectNewCalls(before.plugin());
      }
      problem = "";
      store.recordActive(key);
      LOG.info("plugin {} is in use", key);
    }
    onChange.run();
    if (before != null) {
      Thread.ofVirtual().name("retire " + before.key()).start(() -> drainAndUnload(before));
    }
  }

  /** Returns whether the active plugin has this digest. */
  public boolean uses(String digest) {
    ActivePlugin current = active;
    return current != null && current.key().digest().equals(digest);
  }

  private ActivePlugin load(PluginArchive archive) {
    LoadedPlugin plugin = host.load(archive);
    try {
      return new ActivePlugin(plugin, plugin.hold("lifecycle", p -> p.lifecycle(context)));
    } catch (PluginException | PluginFault e) {
      plugin.unload();
      throw e;
    }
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

  private void drainAndUnload(ActivePlugin old) {
    try {
      if (old.plugin().drain(DRAIN_TIMEOUT)) {
        old.plugin().unload();
        host.prune();
        LOG.info("plugin {} is unloaded", old.key());
      } else {
        LOG.error("plugin {} is still busy with {}", old.key(), old.plugin().running());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      LOG.error("cannot unload plugin {}", old.key(), e);
    }
  }
}
