package io.upm.runtime.plugin;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.upm.api.Plugin;
import io.upm.api.PluginPackageStatus;
import io.upm.host.archive.PluginArchive;
import io.upm.host.archive.PluginKey;
import io.upm.runtime.engine.Canary;
import io.upm.runtime.engine.FallbackVersions;
import io.upm.runtime.engine.PluginDirectory;
import io.upm.runtime.engine.PluginInstallation;
import io.upm.runtime.kube.Informers;
import io.upm.runtime.plugin.source.DesiredBuild;
import io.upm.runtime.plugin.source.PluginCache;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Activates exactly the builds that the statuses of the Plugin objects name. It runs in every
 * replica: the leader decides by writing a status, and all replicas, including the leader, follow
 * that status. A restarted runtime therefore activates the same builds as its predecessor.
 */
final class PluginFollower implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PluginFollower.class);

  /** How long startup waits for builds that are not in the cache. */
  private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(20);

  /**
   * How long to wait for a build that another replica has activated. A webhook times out after 5 s.
   */
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(3);

  private final KubernetesClient client;
  private final PluginDirectory plugins;
  private final PluginDownloads downloads;
  private final DesiredBuilds desiredBuilds;
  private final PluginCache cache;
  private final Consumer<String> onDeleted;
  private final ExecutorService mailbox =
      Executors.newSingleThreadExecutor(Thread.ofVirtual().name("plugin-follower").factory());

  /** The last seen Plugin objects. Confined to the mailbox thread. */
  private final Map<String, Plugin> objects = new HashMap<>();

  /** The last active archive of each object. Confined to the mailbox thread. */
  private final Map<String, PluginArchive> activeArchives = new HashMap<>();

  /** The plugins whose active build is decided by an object. Confined to the mailbox thread. */
  private final Set<String> controlledIds = new HashSet<>();

  /** The plugins whose probation will be checked again. Confined to the mailbox thread. */
  private final Set<String> scheduledRechecks = new HashSet<>();

  /** The callers that wait for builds to become active. Confined to the mailbox thread. */
  private final List<Waiter> waiters = new ArrayList<>();

  /**
   * Whether startup is over, so that bundled builds may be active. Confined to the mailbox thread.
   */
  private boolean started;

  private volatile @Nullable SharedIndexInformer<Plugin> informer;

  /**
   * A caller that waits for builds.
   *
   * @param digests digests of the builds that are not active yet, by object name; thread-safe
   * @param done counted down when all are active, or the caller gives up
   */
  private record Waiter(Map<String, String> digests, CountDownLatch done) {
    Set<String> pending() {
      return Set.copyOf(digests.keySet());
    }
  }

  /**
   * @param onDeleted receives the id of a deleted object
   */
  PluginFollower(
      KubernetesClient client,
      PluginDirectory plugins,
      PluginDownloads downloads,
      PluginCache cache,
      DesiredBuilds desiredBuilds,
      Consumer<String> onDeleted) {
    this.client = client;
    this.plugins = plugins;
    this.downloads = downloads;
    this.desiredBuilds = desiredBuilds;
    this.cache = cache;
    this.onDeleted = onDeleted;
    downloads.onChange(id -> post(() -> resync(id)));
  }

  /**
   * Activates the previously active builds, and then starts watching. Returns when the cached
   * builds are active, after a limited wait for the others.
   */
  void start() throws InterruptedException {
    if (!InstalledPlugins.isCrdInstalled(client)) {
      LOG.warn(
          "the Plugin CRD is not installed: install it and restart the runtime to use"
              + " Plugin objects");
      return;
    }
    List<Plugin> existing = client.resources(Plugin.class).list().getItems();
    existing.forEach(plugin -> post(() -> sync(plugin)));
    long deadline = System.nanoTime() + STARTUP_TIMEOUT.toNanos();
    for (Plugin plugin : existing) {
      for (DesiredBuild build : desiredBuilds.active(plugin).stream().toList()) {
        downloads.stateOf(build);
        downloads.await(build, Duration.ofNanos(Math.max(0, deadline - System.nanoTime())));
      }
    }
    // The mailbox runs in order, so everything downloaded so far is installed before this task.
    post(() -> started = true);
    awaitMailbox();
    informer =
        Informers.startOrFail(
            client.resources(Plugin.class).runnableInformer(0).addEventHandler(new Handler()));
  }

  /**
   * Waits briefly until the builds that the API server currently lists as active are active here.
   * Another replica may have just activated them.
   *
   * @return names of the Plugin objects whose build did not become active in time
   */
  Set<String> catchUp() {
    try {
      var digests = new ConcurrentHashMap<String, String>();
      for (Plugin plugin : client.resources(Plugin.class).list().getItems()) {
        desiredBuilds
            .active(plugin)
            .flatMap(DesiredBuild::digest)
            .ifPresent(digest -> digests.put(DesiredBuilds.id(plugin), digest));
      }
      var waiter = new Waiter(digests, new CountDownLatch(1));
      post(() -> waiters.add(waiter));
      if (!waiter.done().await(CATCH_UP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        waiter.done().countDown();
        Set<String> pending = waiter.pending();
        LOG.warn("plugins {} are active in other replicas, but not here yet", pending);
        return pending;
      }
    } catch (KubernetesClientException e) {
      LOG.warn("cannot check which plugins are active in other replicas: {}", e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return Set.of();
  }

  private void releaseWaiters() {
    waiters.removeIf(waiter -> {
      waiter.digests().entrySet().removeIf(this::isActive);
      if (waiter.digests().isEmpty()) {
        waiter.done().countDown();
      }
      return waiter.done().getCount() == 0;
    });
  }

  private boolean isActive(Map.Entry<String, String> digest) {
    PluginArchive archive = activeArchives.get(digest.getKey());
    return archive != null && archive.key().digest().equals(digest.getValue());
  }

  private void awaitMailbox() throws InterruptedException {
    var reached = new CountDownLatch(1);
    post(reached::countDown);
    reached.await();
  }

  @Override
  public void close() {
    SharedIndexInformer<Plugin> current = informer;
    if (current != null) {
      current.close();
    }
    mailbox.shutdownNow();
    downloads.close();
  }

  private final class Handler implements ResourceEventHandler<Plugin> {
    @Override
    public void onAdd(Plugin plugin) {
      post(() -> sync(plugin));
    }

    @Override
    public void onUpdate(Plugin before, Plugin plugin) {
      post(() -> sync(plugin));
    }

    @Override
    public void onDelete(Plugin plugin, boolean finalStateUnknown) {
      post(() -> onPluginDeleted(plugin));
    }
  }

  private void post(Runnable work) {
    try {
      mailbox.execute(() -> {
        try {
          work.run();
          releaseWaiters();
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
          LOG.error("cannot apply a Plugin object", e);
        }
      });
    } catch (RejectedExecutionException e) {
      LOG.debug("the runtime is shutting down", e);
    }
  }

  private void resync(String id) {
    Plugin plugin = objects.get(id);
    if (plugin != null) {
      sync(plugin);
    }
  }

  private void onPluginDeleted(Plugin plugin) {
    String id = DesiredBuilds.id(plugin);
    objects.remove(id);
    downloads.keepOnly(id, Set.of());
    revertToBundled(id);
    endProbationUnless(id, Optional.empty());
    onDeleted.accept(id);
    LOG.info("Plugin {} was deleted", id);
  }

  private void sync(Plugin plugin) {
    String id = DesiredBuilds.id(plugin);
    objects.put(id, plugin);
    if (plugin.getSpec() == null) {
      return;
    }
    Optional<FallbackVersions.Probation> probation =
        DecideRollback.probation(plugin, plugins.builtIn(id), Instant.now());
    probation.ifPresent(plugins.fallbacks()::begin);
    var needed = new HashSet<DesiredBuild>();
    desiredBuild(plugin).ifPresent(needed::add);
    Optional<DesiredBuild> activeBuild = desiredBuilds.active(plugin);
    if (activeBuild.isPresent()) {
      needed.add(activeBuild.get());
      var archives = new ArrayList<PluginArchive>();
      Optional<PluginArchive> first = activeArchive(id, activeBuild.get());
      first.ifPresent(archives::add);
      for (DesiredBuild other : otherBuilds(plugin)) {
        needed.add(other);
        downloadedArchive(other).ifPresent(archives::add);
      }
      if (first.isPresent() || overridesBundled(id)) {
        controlledIds.add(id);
        plugins.install(
            id,
            new PluginInstallation(
                first.map(PluginArchive::key),
                archives,
                plugin.getSpec().images(),
                canary(plugin)));
      }
    } else {
      revertToBundled(id);
    }
    endProbationUnless(id, probation);
    downloads.keepOnly(id, needed);
    pruneCache();
  }

  /** No change of the object marks the end of a probation, so it is checked periodically. */
  private void endProbationUnless(String id, Optional<FallbackVersions.Probation> current) {
    plugins.fallbacks().endUnless(id, current);
    if (current.isPresent() && scheduledRechecks.add(id)) {
      CompletableFuture.delayedExecutor(10, TimeUnit.SECONDS, this::post)
          .execute(() -> {
            scheduledRechecks.remove(id);
            resync(id);
          });
    }
  }

  /** Reactivates the bundled build. */
  private void revertToBundled(String id) {
    activeArchives.remove(id);
    controlledIds.remove(id);
    plugins.uninstall(id);
  }

  /**
   * Returns whether an object disables the bundled build before its own is available. During
   * startup it does, because the bundled build is no substitute for the one that was active before.
   * Later, the bundled build is already active and stays so until the download finishes.
   */
  private boolean overridesBundled(String id) {
    return !started || controlledIds.contains(id);
  }

  private static Optional<Canary> canary(Plugin plugin) {
    PluginPackageStatus.Rollout rollout = DecideRollback.rollout(plugin);
    return rollout == null || !DecideCanary.isInProgress(plugin)
        ? Optional.empty()
        : DecideCanary.rule(plugin.getSpec())
            .map(rule ->
                new Canary(
                    new PluginKey(
                        DesiredBuilds.id(plugin),
                        rollout.version(),
                        DesiredBuilds.bare(rollout.digest())),
                    rule));
  }

  /**
   * Returns the active build's archive. A build is verified again before use, and the previous one
   * stays active until then, so there is no gap.
   */
  private Optional<PluginArchive> activeArchive(String id, DesiredBuild activeBuild) {
    Optional<PluginArchive> arrived = downloadedArchive(activeBuild);
    arrived.ifPresent(archive -> activeArchives.put(id, archive));
    return arrived.or(() -> Optional.ofNullable(activeArchives.get(id)));
  }

  /**
   * Returns the other builds. Those that the cluster keeps no copy of are not fetched again once
   * they have left the cache.
   */
  private List<DesiredBuild> otherBuilds(Plugin plugin) {
    Set<String> used = new HashSet<>();
    ArchiveRetention.needed(plugin.getStatus().versions())
        .forEach(entry -> used.add(DesiredBuilds.bare(entry.digest())));
    return desiredBuilds.others(plugin).stream()
        .filter(build ->
            used.contains(build.digest().orElseThrow()) || cache.has(build.digest().orElseThrow()))
        .toList();
  }

  /**
   * Returns the build that the leader's reconciler is fetching, so that its download is not
   * cancelled here.
   */
  private Optional<DesiredBuild> desiredBuild(Plugin plugin) {
    try {
      return Optional.of(desiredBuilds.fromSpec(plugin));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private Optional<PluginArchive> downloadedArchive(DesiredBuild build) {
    return downloads.stateOf(build) instanceof PluginDownloads.State.Ready ready
        ? Optional.of(ready.verified().archive())
        : Optional.empty();
  }

  private void pruneCache() {
    var digests = new HashSet<String>(downloads.digests());
    objects.values().stream()
        .flatMap(plugin -> DesiredBuilds.entries(plugin).stream())
        .forEach(entry -> digests.add(DesiredBuilds.bare(entry.digest())));
    cache.keepOnly(digests);
  }
}
