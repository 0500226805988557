package io.upm.runtime.topology;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.upm.runtime.agent.UnitKey;
import io.upm.runtime.topology.catalog.ManagedTopology;
import io.upm.runtime.topology.catalog.ObjectKey;
import io.upm.runtime.topology.catalog.TopologyCatalog;
import io.upm.runtime.topology.routing.TopologyServices;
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
final class TopologyControllers implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TopologyControllers.class);

  private final TopologyCatalog catalog;
  private final Supplier<TopologyDependencies> dependenciesFactory;
  private final BiConsumer<String, ObjectKey> statusChanged;
  private final Map<String, TopologyController> controllers = new ConcurrentHashMap<>();
  private final Semaphore refresh = new Semaphore(1);
  private final Thread thread;
  private volatile boolean leader;

  /**
   * Creates an instance that doesn't run yet.
   *
   * @param dependenciesFactory creates the reconcilers' dependencies, whose caches this class
   *     starts
   * @param statusChanged called with kind and object after each change of an object's status
   */
  TopologyControllers(
      TopologyCatalog catalog,
      Supplier<TopologyDependencies> dependenciesFactory,
      BiConsumer<String, ObjectKey> statusChanged) {
    this.catalog = catalog;
    this.dependenciesFactory = dependenciesFactory;
    this.statusChanged = statusChanged;
    this.thread = Thread.ofVirtual().name("topologies").unstarted(this::run);
  }

  /** Starts watching in the background. */
  void start() {
    thread.start();
  }

  /** Starts reconciling all watched kinds in the background. Idempotent. */
  void lead() {
    leader = true;
    refresh();
  }

  boolean isLeader() {
    return leader;
  }

  /** Asks for the catalog to be read again. */
  void refresh() {
    refresh.release();
  }

  Optional<TopologyResource> find(String kind, ObjectKey key) {
    return Optional.ofNullable(controllers.get(kind)).flatMap(controller -> controller.find(key));
  }

  Optional<ReplacementCheck> replacementCheck(String kind, ObjectKey key) {
    return Optional.ofNullable(controllers.get(kind))
        .flatMap(controller -> controller.replacementCheck(key));
  }

  boolean hasObservedEngine(String kind, ObjectKey key, String node) {
    TopologyController controller = controllers.get(kind);
    return controller != null && controller.hasObservedEngine(key, node);
  }

  boolean hasObserved(String kind, ObjectKey key) {
    TopologyController controller = controllers.get(kind);
    return controller != null && controller.hasObserved(key);
  }

  void requestReconcile(UnitKey unit) {
    controllers.values().forEach(kind -> kind.requestReconcile(unit));
  }

  /** Triggers a reconciliation of the object that owns a Service, EndpointSlice or GrpcCall. */
  void requestReconcileOfOwner(HasMetadata child) {
    controllers.forEach(
        (name, kind) -> TopologyServices.ownerOf(child, name).ifPresent(kind::requestReconcile));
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
    var backoff = new RequeuePolicy();
    while (!Thread.currentThread().isInterrupted()) {
      try {
        manage(dependenciesFactory.get());
      } catch (InterruptedException e) {
        break;
      } catch (RuntimeException e) {
        LOG.error("the topology controllers failed and will be restarted", e);
      }
      try {
        Thread.sleep(backoff.afterFailure());
        refresh();
      } catch (InterruptedException e) {
        break;
      }
    }
    LOG.info("the topology controllers have stopped");
  }

  private void manage(TopologyDependencies dependencies) throws InterruptedException {
    try {
      dependencies.caches().start();
      while (true) {
        refresh.acquire();
        refresh.drainPermits();
        syncWithCatalog(dependencies);
      }
    } finally {
      controllers.values().forEach(TopologyController::close);
      controllers.clear();
      dependencies.caches().close();
    }
  }

  private void syncWithCatalog(TopologyDependencies dependencies) {
    Map<String, ManagedTopology> desired = catalog.all();
    Set<String> removed = new TreeSet<>(controllers.keySet());
    removed.removeAll(desired.keySet());
    for (String kind : removed) {
      TopologyController controller = controllers.remove(kind);
      if (controller != null) {
        LOG.info("no plugin manages {} any more, so its objects are left as they are", kind);
        controller.close();
      }
    }
    desired.forEach((kind, topology) -> syncWithCatalog(dependencies, kind, topology));
    if (leader) {
      controllers.values().forEach(TopologyController::lead);
    }
  }

  private void syncWithCatalog(
      TopologyDependencies dependencies, String kind, ManagedTopology topology) {
    TopologyController controller = controllers.get(kind);
    if (controller == null) {
      var created =
          new TopologyController(
              topology, dependencies, key -> statusChanged.accept(kind, key), catalog::versionFor);
      controllers.put(kind, created);
      created.start();
      created.setCanary(catalog.canary(kind));
    } else if (controller.topology() != topology) {
      controller.switchPluginVersion(topology);
      controller.setCanary(catalog.canary(kind));
    } else {
      controller.setCanary(catalog.canary(kind));
    }
  }
}
