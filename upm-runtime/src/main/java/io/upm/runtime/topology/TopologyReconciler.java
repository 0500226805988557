package io.upm.runtime.topology;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.host.plugin.PluginDrainedException;
import io.upm.host.plugin.PluginFault;
import io.upm.runtime.kube.LegacyOperator;
import io.upm.runtime.topology.TopologyStatusWriter.StatusConflictException;
import io.upm.runtime.topology.catalog.ManagedTopology;
import io.upm.runtime.topology.catalog.ObjectKey;
import io.upm.runtime.topology.routing.RoutePlan;
import io.upm.runtime.topology.routing.TopologyServices;
import io.upm.spi.PluginException;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles one topology object, on its own virtual thread. A reconciliation runs when one is
 * requested, and otherwise after the delay that {@link RequeuePolicy} chooses:
 *
 * <pre>observe → decide → report → update routing → write status → act</pre>
 *
 * <p>This class has the loop and the observation. {@link TopologyActor} carries out the decision.
 *
 * <ol>
 *   <li>Each reconciliation performs at most one step, and the next one follows immediately.
 *   <li>Memory is persisted in status before any step that depends on it, because a step is only
 *       decided by a reconciliation that read the memory from status.
 *   <li>A runtime that can't write status performs no step. A write that has just succeeded shows
 *       that it still can, so consecutive steps share one write. A proxy shares its database's.
 *   <li>Every failure of the plugin is caught here, and results in a condition and a backoff.
 * </ol>
 */
final class TopologyReconciler implements AutoCloseable {
  /**
   * What a reconciler needs from its kind's controller: the current topology manager of an object,
   * and the names of all objects of the kind in a namespace.
   */
  interface Controller {
    ManagedTopology topology(ObjectKey key);

    Collection<String> objectNames(String namespace);

    /**
     * Called after the first reconciliation that observed a new engine process, or succeeded again.
     */
    void onEnginesObserved(ObjectKey key);
  }

  private static final Logger LOG = LoggerFactory.getLogger(TopologyReconciler.class);

  private final ObjectKey key;
  private final TopologyDependencies dependencies;
  private final Controller controller;
  private final TopologyStatusWriter statusWriter;
  private final ReportRegistry.Subscription subscription;
  private final TopologyObserver observer;
  private final ReplacementCheck replacementCheck;
  private final ClientPriority priority;
  private final TopologyPublisher publisher;
  private final TopologyActor actor;
  private final Semaphore reconcileRequests = new Semaphore(0);
  private final RequeuePolicy requeue = new RequeuePolicy();
  private final LegacyOperator legacyOperator = new LegacyOperator();
  private final Thread thread;
  private volatile Set<String> nodeNames = Set.of();
  private volatile @Nullable ObservedEngines observedEngines;
  private volatile boolean observed;
  private volatile boolean nodeChanged;
  private volatile boolean closed;

  /** Whether the last reconciliation ended in a conflict and is retried immediately. */
  private boolean retrying;

  TopologyReconciler(
      ObjectKey key,
      TopologyDependencies dependencies,
      Controller controller,
      TopologyStatusWriter statusWriter) {
    this.key = key;
    this.dependencies = dependencies;
    this.controller = controller;
    this.statusWriter = statusWriter;
    this.subscription = dependencies.reports().register(key, this::requestReconcile);
    this.observer =
        new TopologyObserver(dependencies, new ExclusivePluginCalls(), subscription::follow);
    this.priority = new ClientPriority(dependencies.quiet(), key.namespace(), subscription);
    this.replacementCheck = new ReplacementCheck(dependencies);
    this.publisher = new TopologyPublisher(dependencies, statusWriter, priority);
    this.actor =
        new TopologyActor(
            key,
            dependencies,
            () -> controller.objectNames(key.namespace()),
            subscription,
            observer,
            priority,
            publisher,
            requeue);
    this.thread = Thread.ofVirtual().name("topology-" + key).unstarted(this::run);
  }

  void start() {
    thread.start();
  }

  void requestReconcile() {
    reconcileRequests.release();
  }

  /** Requests a reconciliation, and lets a running observation know that a node has changed. */
  void onNodeChanged() {
    nodeChanged = true;
    requestReconcile();
  }

  /** Requests a reconciliation, unless the change is this reconciler's own status write. */
  void onObjectChanged(TopologyResource object) {
    if (!statusWriter.isOwnWrite(object)) {
      requestReconcile();
    }
  }

  ReplacementCheck replacementCheck() {
    return replacementCheck;
  }

  boolean hasNode(String node) {
    return nodeNames.contains(node);
  }

  /** Whether the last reconciliation succeeded. After a failure, status keeps its old nodes. */
  boolean hasObserved() {
    return observed;
  }

  /** Whether a completed reconciliation observed the node's current engine process. */
  boolean hasObservedEngine(String node) {
    ObservedEngines last = observedEngines;
    return last != null && last.isCurrent(node);
  }

  @Override
  public void close() {
    closed = true;
    subscription.close();
    thread.interrupt();
  }

  /** Waits until the reconciler's thread has ended. */
  void awaitTermination(Duration timeout) throws InterruptedException {
    thread.join(timeout);
  }

  private void run() {
    try {
      while (!closed) {
        Duration planned = reconcileOnce();
        Duration delay = observer.prepareForDelay(planned);
        if (!retrying) {
          subscription.reconciled();
        }

        if (reconcileRequests.tryAcquire(delay.toNanos(), TimeUnit.NANOSECONDS)) {
          reconcileRequests.drainPermits();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      observer.closeSessions();
      dependencies.meters().forgetStandby(key);
      dependencies.meters().recordRefusal(key, /* isRefusing= */ false);
    }
  }

  /** Runs one reconciliation, and returns the delay until the next. */
  private Duration reconcileOnce() throws InterruptedException {
    retrying = false;
    try {
      Optional<TopologyResource> current = statusWriter.current();
      if (current.isEmpty() || current.get().deleting() || !dependencies.manages(key.namespace())) {
        return RequeuePolicy.IDLE_INTERVAL;
      }
      if (hasLegacyNodes(current.get())) {
        publisher.publishEvents(
            current.get(), legacyOperator.noteOnce(current.get().raw()).stream().toList());
        return RequeuePolicy.IDLE_INTERVAL;
      }
      followClientRoute(current.get());
      return reconcileOnce(
          new ReconcileContext(
              current.get(), controller.topology(key), actor.readMemory(current.get())));
    } catch (StatusConflictException e) {
      retrying = true;
      return requeue.afterConflict();
    } catch (PluginDrainedException e) {
      retrying = true;
      LOG.debug("topology {}: {}", key, e.getMessage());
      return requeue.afterConflict();
    } catch (KubernetesClientException e) {
      observed = false;
      LOG.warn("topology {}: {}", key, e.getMessage());
      statusWriter.invalidate();
      return requeue.afterFailure();
    } catch (RuntimeException e) {
      observed = false;
      LOG.error("the reconciliation of topology {} failed", key, e);
      statusWriter.invalidate();
      return requeue.afterFailure();
    }
  }

  /** It comes first, because this topology's own servers may be down for their upgrade. */
  private void followClientRoute(TopologyResource object) {
    subscription.route(ClientRoute.of(object));
    subscription.wakeServed();
    ClientRoute.otherServerOf(object)
        .ifPresent(other -> {
          ManagedTopology topology = controller.topology(key);
          var labels = new RoutePlan.Labels(topology.kind().labelPrefix(), key.name());
          dependencies
              .router()
              .copyTargets(new TopologyServices(object.raw(), labels, topology.ports()), other);
        });
  }

  /**
   * The legacy operator may manage these databases too, and the two would undo each other's work.
   */
  private boolean hasLegacyNodes(TopologyResource object) {
    return LegacyNodes.isNamedIn(
        object.spec(), name -> dependencies.caches().isLegacyUnit(object.namespace(), name));
  }

  private Duration reconcileOnce(ReconcileContext context)
      throws InterruptedException, StatusConflictException {
    try {
      if (context.object().ready()
          && context
              .memory()
              .source()
              .filter(unit -> observer.isEngineDown(key.namespace(), unit))
              .isPresent()) {
        dependencies.quiet().begin(key.namespace());
      }
      ReconcileResult result = observe(context);
      nodeNames = result.nodeNames();
      if (priority.prepare(result, context.memory())) {
        // The first step needs a recent write, for which the clients shouldn't be held.
        context = actor.reportObserved(context, result);
      }
      subscription.publish(result.forFollowers(context.topology().kind().name(), context.memory()));
      priority.yieldToClients();
      Duration delay = actor.routeAndAct(context, result);
      recordObservedEngines(result.nodes().engines());
      return delay;
    } catch (InvalidSpecException | PluginException | PluginFault e) {
      observed = false;
      return actor.reportUnobserved(context, e);
    }
  }

  private void recordObservedEngines(ObservedEngines engines) {
    ObservedEngines before = observed ? observedEngines : null;
    observedEngines = engines;
    observed = true;
    if (before == null || !before.sameAs(engines)) {
      controller.onEnginesObserved(key);
    }
  }

  private ReconcileResult observe(ReconcileContext context) throws InterruptedException {
    long startNanos = System.nanoTime();
    String outcome = "failed";
    nodeChanged = false;
    try {
      ReconcileResult result =
          observer.observeAndDecide(
              context.topology(), context.object(), context.memory(), () -> nodeChanged);
      outcome = result.report().ready() ? "ready" : "not-ready";
      return result;
    } finally {
      dependencies
          .meters()
          .recordObservation(
              context.topology().kind().name(),
              outcome,
              Duration.ofNanos(System.nanoTime() - startNanos));
    }
  }
}
