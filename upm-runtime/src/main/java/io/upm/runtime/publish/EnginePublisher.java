package io.upm.runtime.publish;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.host.archive.PluginKey;
import io.upm.operations.planner.KnownEngine;
import io.upm.runtime.engine.LoadedVersion;
import io.upm.runtime.engine.PluginDirectory;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one Engine object for each loaded plugin version, and the rules of the hub's role for
 * topologies. It runs only in the leader, on a thread of its own, and no database depends on it.
 */
public final class EnginePublisher implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(EnginePublisher.class);

  /**
   * How soon a failed write is retried, and a CRD or a role that was installed later is noticed.
   */
  private static final Duration RESYNC_INTERVAL = Duration.ofSeconds(10);

  private final PluginDirectory plugins;
  private final EngineObjects objects;
  private final TopologyRole role;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofVirtual().name("engine-publisher").factory());
  private final AtomicBoolean started = new AtomicBoolean();
  private final AtomicBoolean requested = new AtomicBoolean();

  /** Descriptors never change, so each plugin is asked once. Confined to the thread. */
  private final Map<SpecKey, KnownEngine> specs = new HashMap<>();

  /** The tasks whose last run failed, so that a failure is logged once. Confined to the thread. */
  private final Set<String> failing = new HashSet<>();

  /** Identifies a spec without a reference to its plugin, which must stay collectable. */
  private record SpecKey(PluginKey build, boolean active, boolean bundled) {
    static SpecKey of(LoadedVersion version) {
      return new SpecKey(version.plugin().key(), version.active(), version.bundled());
    }
  }

  public EnginePublisher(KubernetesClient client, PluginDirectory plugins) {
    this.plugins = plugins;
    this.objects = new EngineObjects(client, this::requestSync);
    this.role = new TopologyRole(client);
  }

  /** Starts to publish. Further calls do nothing. */
  public void start() {
    if (started.compareAndSet(false, true)) {
      plugins.onLoadedVersionsChange(this::requestSync);
      thread.scheduleWithFixedDelay(this::sync, 0, RESYNC_INTERVAL.toSeconds(), TimeUnit.SECONDS);
    }
  }

  private void requestSync() {
    try {
      if (requested.compareAndSet(false, true)) {
        thread.execute(this::sync);
      }
    } catch (RejectedExecutionException e) {
      LOG.debug("The runtime is shutting down", e);
    }
  }

  private void sync() {
    requested.set(false);
    List<LoadedVersion> versions = plugins.loadedVersions();
    specs.keySet().retainAll(versions.stream().map(SpecKey::of).toList());
    for (LoadedVersion version : versions) {
      attempt(
          "describe plugin " + version.plugin().key(),
          () -> specs.computeIfAbsent(SpecKey.of(version), _ -> EngineSpecs.of(version)));
    }
    List<KnownEngine> described =
        versions.stream().map(SpecKey::of).map(specs::get).filter(Objects::nonNull).toList();
    attempt("publish the Engine objects", () -> objects.sync(described));
    attempt(
        "update ClusterRole " + TopologyRole.NAME,
        () -> role.sync(described.stream().map(KnownEngine::spec).toList()));
  }

  private void attempt(String task, Runnable work) {
    try {
      work.run();
      failing.remove(task);
    } catch (RuntimeException e) {
      if (failing.add(task) && !thread.isShutdown()) {
        LOG.warn("The runtime can't {}, and keeps trying: {}", task, e.getMessage());
      }
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
    thread.close();
    objects.close();
  }
}
