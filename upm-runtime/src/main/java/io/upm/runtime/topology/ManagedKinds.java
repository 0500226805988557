package io.upm.runtime.topology;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.upm.runtime.agent.UnitKey;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a {@link TopologyController} for each topology kind in the catalog. The controllers always
 * watch, and reconcile while this process is the leader. They are started, switched to another
 * plugin version and stopped as the catalog changes. The objects of a removed plugin are left as
 * they are.
 */
final class ManagedKinds implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ManagedKinds.class);

  private final TopologyCatalog catalog;
  private final Supplier<Tools> makeTools;
  private final BiConsumer<String, ObjectKey> statusChanged;
  private final Map<String, KindLoop> kinds = new ConcurrentHashMap<>();
  private final Semaphore refresh = new Semaphore(1);
  private final Thread thread;
  private volatile boolean leads;

  /**
   * Creates an instance that doesn't run yet.
   *
   * @param dependenciesFactory creates the reconcilers' dependencies, whose caches this class
   *     starts
   * @param statusChanged called with kind and object after each change of an object's status
   */
  ManagedKinds(
      TopologyCatalog catalog,
      Supplier<Tools> makeTools,
      BiConsumer<String, ObjectKey> statusChanged) {
    this.catalog = catalog;
    this.makeTools = makeTools;
    this.statusChanged = statusChanged;
    this.thread = Thread.ofVirtual().name("topologies").unstarted(this::run);
  }

  /** Starts watching in the background. */
  void start() {
    thread.start();
  }

  /** Starts reconciling all watched kinds in the background. Idempotent. */
  void lead() {
    leads = true;
    refresh();
  }

  boolean leads() {
    return leads;
  }

  /** Asks for the catalog to be read again. */
  void refresh() {
    refresh.release();
  }

  Optional<TopologyResource> find(String kind, ObjectKey key) {
    return Optional.ofNullable(kinds.get(kind)).flatMap(loop -> loop.find(key));
  }

  boolean hasSeen(String kind, ObjectKey key, String node) {
    KindLoop loop = kinds.get(kind);
    return loop != null && loop.hasSeen(key, node);
  }

  void wake(UnitKey unit) {
    kinds.values().forEach(kind -> kind.wake(unit));
  }

  /** Triggers a reconciliation of the object that owns a Service, EndpointSlice or GrpcCall. */
  void wakeOwner(HasMetadata child) {
    kinds.forEach((name, kind) -> Children.ownerOf(child, name).ifPresent(kind::wake));
  }

  @Override
  public void close() {
    thread.interrupt();
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void run() {
    var pace = new Pace();
    while (!Thread.currentThread().isInterrupted()) {
      try {
        manage(makeTools.get());
      } catch (InterruptedException e) {
        break;
      } catch (RuntimeException e) {
        LOG.error("the topology controllers failed and will be restarted", e);
      }
      try {
        Thread.sleep(pace.afterFailure());
        refresh();
      } catch (InterruptedException e) {
        break;
      }
    }
    LOG.info("the topology controllers have stopped");
  }

  private void manage(Tools tools) throws InterruptedException {
    try {
      tools.caches().start();
      while (true) {
        refresh.acquire();
        refresh.drainPermits();
        follow(tools);
      }
    } finally {
      kinds.values().forEach(KindLoop::close);
      kinds.clear();
      tools.caches().close();
    }
  }

  private void follow(Tools tools) {
    Map<String, ManagedTopology> wanted = catalog.all();
    Set<String> ended = new TreeSet<>(kinds.keySet());
    ended.removeAll(wanted.keySet());
    for (String kind : ended) {
      KindLoop loop = kinds.remove(kind);
      if (loop != null) {
        LOG.info("no plugin manages {} any more, so its objects are left as they are", kind);
        loop.close();
      }
    }
    wanted.forEach((kind, topology) -> follow(tools, kind, topology));
    if (leads) {
      kinds.values().forEach(KindLoop::lead);
    }
  }

  private void follow(Tools tools, String kind, ManagedTopology topology) {
    KindLoop loop = kinds.get(kind);
    if (loop == null) {
      var fresh =
          new KindLoop(topology, tools, key -> statusChanged.accept(kind, key), catalog::chosen);
      kinds.put(kind, fresh);
      fresh.start();
      fresh.tries(catalog.tried(kind));
    } else if (loop.topology() != topology) {
      loop.swap(topology);
      loop.tries(catalog.tried(kind));
    } else {
      loop.tries(catalog.tried(kind));
    }
  }
}
