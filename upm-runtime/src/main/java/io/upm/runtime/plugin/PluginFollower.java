package io.upm.runtime.plugin;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.upm.api.Plugin;
import io.upm.api.PluginPackageStatus;
import io.upm.host.plugin.PluginArchive;
import io.upm.host.plugin.PluginKey;
import io.upm.runtime.engine.Canary;
import io.upm.runtime.engine.Installation;
import io.upm.runtime.engine.PluginDirectory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  /**
   * How long to wait for a build that another replica has activated. A webhook times out after 5 s.
   */
  private static final Duration CATCHING_UP = Duration.ofSeconds(3);

  private final KubernetesClient client;
  private final PluginDirectory plugins;
  private final Stages stages;
  private final Wishes wishes;
  private final PluginCache cache;
  private final Consumer<String> gone;
  private final ExecutorService mailbox =
      Executors.newSingleThreadExecutor(Thread.ofVirtual().name("plugin-follower").factory());

  /** The last seen Plugin objects. Confined to the mailbox thread. */
  private final Map<String, Plugin> objects = new HashMap<>();

  /** The last active archive of each object. Confined to the mailbox thread. */
  private final Map<String, PluginArchive> served = new HashMap<>();

  /** The plugins whose active build is decided by an object. Confined to the mailbox thread. */
  private final Set<String> decided = new HashSet<>();

  /** The callers that wait for builds to become active. Confined to the mailbox thread. */
  private final List<Awaited> awaited = new ArrayList<>();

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
  private record Awaited(Map<String, String> digests, CountDownLatch over) {
    Set<String> late() {
      return Set.copyOf(digests.keySet());
    }
  }

  /**
   * @param onDeleted receives the id of a deleted object
   */
  PluginFollower(
      KubernetesClient client,
      PluginDirectory plugins,
      Stages stages,
      PluginCache cache,
      Wishes wishes,
      Consumer<String> gone) {
    this.client = client;
    this.plugins = plugins;
    this.stages = stages;
    this.wishes = wishes;
    this.cache = cache;
    this.gone = gone;
    stages.onChange(id -> post(() -> again(id)));
  }

  /**
   * Activates the previously active builds, and then starts watching. Returns when the cached
   * builds are active, after a limited wait for the others.
   */
  void start() throws InterruptedException {
    if (!InstalledPlugins.isServed(client)) {
      LOG.warn(
          "the Plugin CRD is not installed: install it and restart the runtime to use"
              + " Plugin objects");
      return;
    }
    List<Plugin> there = client.resources(Plugin.class).list().getItems();
    there.forEach(plugin -> post(() -> seen(plugin)));
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    for (Plugin plugin : there) {
      for (Wish wish : wishes.serving(plugin).stream().toList()) {
        stages.of(wish);
        stages.await(wish, Duration.ofNanos(Math.max(0, deadline - System.nanoTime())));
      }
    }
    // The mailbox runs in order, so everything downloaded so far is installed before this task.
    post(() -> started = true);
    awaitMailbox();
    informer = client.resources(Plugin.class).inform(new Handler());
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
        wishes
            .serving(plugin)
            .flatMap(Wish::digest)
            .ifPresent(digest -> digests.put(Wishes.id(plugin), digest));
      }
      var waiter = new Awaited(digests, new CountDownLatch(1));
      post(() -> awaited.add(waiter));
      if (!waiter.over().await(CATCHING_UP.toMillis(), TimeUnit.MILLISECONDS)) {
        waiter.over().countDown();
        Set<String> late = waiter.late();
        LOG.warn("plugins {} are active in other replicas, but not here yet", late);
        return late;
      }
    } catch (KubernetesClientException e) {
      LOG.warn("cannot check which plugins are active in other replicas: {}", e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return Set.of();
  }

  private void release() {
    awaited.removeIf(waiter -> {
      waiter.digests().entrySet().removeIf(this::serves);
      if (waiter.digests().isEmpty()) {
        waiter.over().countDown();
      }
      return waiter.over().getCount() == 0;
    });
  }

  private boolean serves(Map.Entry<String, String> digest) {
    PluginArchive archive = served.get(digest.getKey());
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
    stages.close();
  }

  private final class Handler implements ResourceEventHandler<Plugin> {
    @Override
    public void onAdd(Plugin plugin) {
      post(() -> seen(plugin));
    }

    @Override
    public void onUpdate(Plugin before, Plugin plugin) {
      post(() -> seen(plugin));
    }

    @Override
    public void onDelete(Plugin plugin, boolean finalStateUnknown) {
      post(() -> gone(plugin));
    }
  }

  private void post(Runnable work) {
    try {
      mailbox.execute(() -> {
        try {
          work.run();
          release();
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
          LOG.error("cannot apply a Plugin object", e);
        }
      });
    } catch (RejectedExecutionException e) {
      LOG.debug("the runtime is shutting down", e);
    }
  }

  private void again(String id) {
    Plugin plugin = objects.get(id);
    if (plugin != null) {
      seen(plugin);
    }
  }

  private void gone(Plugin plugin) {
    String id = Wishes.id(plugin);
    objects.remove(id);
    stages.keepOnly(id, Set.of());
    leave(id);
    gone.accept(id);
    LOG.info("Plugin {} was deleted", id);
  }

  private void seen(Plugin plugin) {
    String id = Wishes.id(plugin);
    objects.put(id, plugin);
    if (plugin.getSpec() == null) {
      return;
    }
    var wanted = new HashSet<Wish>();
    wanted(plugin).ifPresent(wanted::add);
    Optional<Wish> serving = wishes.serving(plugin);
    if (serving.isPresent()) {
      wanted.add(serving.get());
      var archives = new ArrayList<PluginArchive>();
      Optional<PluginArchive> first = first(id, serving.get());
      first.ifPresent(archives::add);
      for (Wish other : others(plugin)) {
        wanted.add(other);
        arrived(other).ifPresent(archives::add);
      }
      if (first.isPresent() || decides(id)) {
        decided.add(id);
        plugins.install(
            id,
            new Installation(
                first.map(PluginArchive::key),
                archives,
                plugin.getSpec().images(),
                canary(plugin)));
      }
    } else {
      leave(id);
    }
    stages.keepOnly(id, wanted);
    clean();
  }

  /** Reactivates the bundled build. */
  private void leave(String id) {
    served.remove(id);
    decided.remove(id);
    plugins.uninstall(id);
  }

  /**
   * Returns whether an object disables the bundled build before its own is available. During
   * startup it does, because the bundled build is no substitute for the one that was active before.
   * Later, the bundled build is already active and stays so until the download finishes.
   */
  private boolean decides(String id) {
    return !started || decided.contains(id);
  }

  private static Optional<Canary> canary(Plugin plugin) {
    PluginPackageStatus.Rollout rollout = DecideRollback.rollout(plugin);
    return rollout == null || !DecideCanary.isOn(plugin)
        ? Optional.empty()
        : DecideCanary.rule(plugin.getSpec())
            .map(rule ->
                new Canary(
                    new PluginKey(
                        Wishes.id(plugin), rollout.version(), Wishes.bare(rollout.digest())),
                    rule));
  }

  /**
   * Returns the active build's archive. A build is verified again before use, and the previous one
   * stays active until then, so there is no gap.
   */
  private Optional<PluginArchive> first(String id, Wish serving) {
    Optional<PluginArchive> arrived = arrived(serving);
    arrived.ifPresent(archive -> served.put(id, archive));
    return arrived.or(() -> Optional.ofNullable(served.get(id)));
  }

  /** Returns the other builds. Unused ones are not fetched again once they have left the cache. */
  private List<Wish> others(Plugin plugin) {
    Set<String> used = new HashSet<>();
    Wishes.entries(plugin).stream()
        .filter(entry -> entry.unitSets() > 0)
        .forEach(entry -> used.add(Wishes.bare(entry.digest())));
    return wishes.others(plugin).stream()
        .filter(wish ->
            used.contains(wish.digest().orElseThrow()) || cache.has(wish.digest().orElseThrow()))
        .toList();
  }

  /**
   * Returns the build that the leader's reconciler is fetching, so that its download is not
   * cancelled here.
   */
  private Optional<Wish> wanted(Plugin plugin) {
    try {
      return Optional.of(wishes.wanted(plugin));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private Optional<PluginArchive> arrived(Wish wish) {
    return stages.of(wish) instanceof Stages.State.Ready ready
        ? Optional.of(ready.staged().archive())
        : Optional.empty();
  }

  private void clean() {
    var digests = new HashSet<String>(stages.digests());
    objects.values().stream()
        .flatMap(plugin -> Wishes.entries(plugin).stream())
        .forEach(entry -> digests.add(Wishes.bare(entry.digest())));
    cache.keepOnly(digests);
  }
}
