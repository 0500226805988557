package io.upm.runtime.topology;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.host.plugin.PluginDrainedException;
import io.upm.host.plugin.PluginFault;
import io.upm.runtime.kube.Events;
import io.upm.runtime.kube.Events.Note;
import io.upm.runtime.kube.LegacyOperator;
import io.upm.runtime.topology.TopologyStatusWriter.StatusConflictException;
import io.upm.runtime.topology.catalog.ManagedTopology;
import io.upm.runtime.topology.catalog.ObjectKey;
import io.upm.runtime.topology.history.FailoverObservation;
import io.upm.runtime.topology.history.FailoverRecorder;
import io.upm.spi.PluginException;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.FollowedTopology;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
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

    /** Called after the first reconciliation that observed a new engine process, or succeeded again. */
    void onEnginesObserved(ObjectKey key);
  }

  private static final Logger LOG = LoggerFactory.getLogger(TopologyReconciler.class);

  /** After a longer wait for proxies, the observation is stale and the step is decided again. */
  private static final Duration STALE_AFTER = Duration.ofSeconds(3);

  private final ObjectKey key;
  private final TopologyDependencies dependencies;
  private final Controller controller;
  private final TopologyStatusWriter statusWriter;
  private final ReportRegistry.Subscription subscription;
  private final TopologyObserver observer;
  private final NodeActions actions;
  private final ReplacementCheck replacementCheck;
  private final ClientPriority priority;
  private final FailoverRecorder failoverRecorder;
  private final Semaphore reconcileRequests = new Semaphore(0);
  private final RequeuePolicy requeue = new RequeuePolicy();
  private final LegacyOperator legacyOperator = new LegacyOperator();
  private final Thread thread;
  private volatile Set<String> nodeNames = Set.of();
  private volatile @Nullable ObservedEngines observedEngines;
  private volatile boolean observed;
  private volatile boolean nodeChanged;
  private volatile boolean closed;
  private @Nullable TopologyFailure lastFailure;
  private long epoch;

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
    this.actions = new NodeActions(dependencies);
    this.failoverRecorder =
        new FailoverRecorder(dependencies.caches().records(), dependencies.clock());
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
        publishEvents(
            current.get(), legacyOperator.noteOnce(current.get().raw()).stream().toList());
        return RequeuePolicy.IDLE_INTERVAL;
      }
      return reconcileOnce(
          new ReconcileContext(current.get(), controller.topology(key), readMemory(current.get())));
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
        context =
            writeStatus(
                context,
                TopologyConditions.observed(
                    context, result, List.of(), Optional.ofNullable(lastFailure)),
                List.of());
      }
      subscription.publish(result.forFollowers(context.topology().kind().name(), context.memory()));
      priority.yieldToClients();
      failoverRecorder.onObserved(observation(context, result), result.decision());
      Duration delay = routeAndAct(context, result);
      recordObservedEngines(result.nodes().engines());
      return delay;
    } catch (InvalidSpecException | PluginException | PluginFault e) {
      observed = false;
      TopologyFailure topologyFailure =
          TopologyFailure.of(e, context.topology().plugin(), Optional.empty());
      logFailure(topologyFailure, e);
      subscription.invalidate(topologyFailure.message());
      writeStatus(
          context,
          TopologyConditions.unobserved(context.object(), context.memory(), topologyFailure),
          List.of());
      return delayAfterFailure(topologyFailure);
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
          .recordObservation(context.topology().kind().name(), outcome, since(startNanos));
    }
  }

  private Duration routeAndAct(ReconcileContext context, ReconcileResult result)
      throws InterruptedException, StatusConflictException {
    if (result.endpoints().isEmpty() || !result.services().enabled()) {
      return actUnlessPaused(context, result, List.of());
    }
    ServiceRouter.Request request =
        new RoutingRequestFactory(context, result)
            .request(
                controller.objectNames(context.object().namespace()), lastFailure != null, now());
    if (!priority.isUrgent()
        || !request.isAwaitingPrimary()
        || !(result.decision() instanceof Decision.Perform)) {
      return actUnlessPaused(context, result, dependencies.router().updateRouting(request));
    }
    // No step can rely on the Service, which kube-proxy applies later anyway. The next
    // reconciliation repeats and reports a failed update.
    var routing =
        new PromotionRouting(
            context.memory().source(),
            result.nodes().engines().watchForRestart(result.unreachableNodeNames()),
            promotion -> dependencies.router().updateRouting(request, promotion));
    result.nodes().onWritable(routing::onWritable);
    try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
      Duration delay = priority.serviceDelay(context.memory());
      var _ =
          executor.submit(() -> {
            routing.run(delay);
            return true;
          });
      try {
        return actUnlessPaused(context, result, List.of());
      } finally {
        routing.onStepEnded();
      }
    }
  }

  private Duration actUnlessPaused(
      ReconcileContext context, ReconcileResult result, List<String> routingProblems)
      throws InterruptedException, StatusConflictException {
    if (context.object().pauseAnnotation().isPresent()) {
      writeStatus(
          context,
          TopologyConditions.observed(context, result, routingProblems, Optional.empty()),
          List.of());
      return delayWhenIdle(result, Optional.empty());
    }
    // Let proxies pause their clients first, because both a step and a call can stop the primary.
    if (subscription.awaitDrainedFollowers(FollowedTopology.FOLLOWER_TIMEOUT).compareTo(STALE_AFTER)
        > 0) {
      return requeue.afterProgress();
    }
    return executeDecision(context, actions.reconcileCalls(context, result), routingProblems);
  }

  private Duration executeDecision(
      ReconcileContext context, ReconcileResult result, List<String> routingProblems)
      throws InterruptedException, StatusConflictException {
    return switch (result.decision()) {
      case Decision.Perform perform ->
          performStep(context, result, routingProblems, perform.step());
      case Decision.Remember remember -> persistMemory(context, result, routingProblems, remember);
      case Decision.WaitFor awaited -> {
        writeStatus(
            context,
            TopologyConditions.observed(context, result, routingProblems, Optional.empty()),
            List.of());
        yield context.memory().intent().isPresent()
            ? delayDuringOperation(awaited.deadline())
            : delayWhenIdle(result, awaited.deadline());
      }
      case Decision.Nothing _ when priority.isRerouting() ->
          RequeuePolicy.min(
              delayWhenIdle(result, Optional.empty()), RequeuePolicy.FOLLOWER_INTERVAL);
      case Decision.Nothing _, Decision.Call _ -> {
        writeStatus(
            context,
            TopologyConditions.observed(context, result, routingProblems, Optional.empty()),
            List.of());
        yield delayWhenIdle(result, Optional.empty());
      }
    };
  }

  private Duration persistMemory(
      ReconcileContext context,
      ReconcileResult result,
      List<String> routingProblems,
      Decision.Remember remember)
      throws StatusConflictException {
    Memory next = withMonotonicEpoch(remember.memory());
    ReconcileContext after = new ReconcileContext(context.object(), context.topology(), next);
    writeStatus(
        after,
        TopologyConditions.observed(after, result, routingProblems, Optional.empty()),
        List.of(TopologyConditions.note(remember)));
    failoverRecorder.onRemembered(
        observation(context, result), new Decision.Remember(next, remember.reason()));
    return next.equals(context.memory())
        ? delayWhenIdle(result, Optional.empty())
        : requeue.afterProgress();
  }

  /** Performs a step. If it failed before, status keeps showing that until it succeeds. */
  private Duration performStep(
      ReconcileContext context, ReconcileResult result, List<String> routingProblems, Step step)
      throws InterruptedException, StatusConflictException {
    String kind = context.topology().kind().name();
    Optional<TopologyFailure> before =
        Optional.ofNullable(lastFailure)
            .filter(last -> last.step().equals(Optional.of(step.kind())));
    // The memory is already persisted, and clients are waiting, so the rest of the status can be
    // written after the step. But status must not still say ready, because others rely on that.
    ReconcileContext written =
        before.isEmpty()
                && (priority.isRerouting()
                    || (!context.object().ready() && statusWriter.hasJustWritten(context.object())))
            ? context
            : writeStatus(
                context,
                TopologyConditions.observed(context, result, routingProblems, before),
                List.of());

    LOG.info("topology {}: {} on {}: {}", key, step.kind(), step.node(), step.reason());
    long startNanos = System.nanoTime();
    try {
      priority.beforeStep(result.nodes(), context.memory());
      observer.act(context.topology(), step, result);
    } catch (PluginException | PluginFault e) {
      TopologyFailure failure =
          TopologyFailure.of(e, context.topology().plugin(), Optional.of(step.kind()));
      failoverRecorder.onStepAttempted(
          observation(context, result), step, since(startNanos), Optional.of(failure.message()));
      logFailure(failure, e);
      lastFailure = failure;
      dependencies.meters().countStep(kind, step.kind(), false);
      writeStatus(
          written,
          TopologyConditions.observed(written, result, routingProblems, Optional.of(failure)),
          List.of(TopologyConditions.note(step, Optional.of(failure.message()))));
      return RequeuePolicy.withinIntent(
          delayAfterFailure(failure), context.memory().intent(), now());
    }
    lastFailure = null;
    failoverRecorder.onStepAttempted(
        observation(context, result), step, since(startNanos), Optional.empty());
    dependencies.meters().countStep(kind, step.kind(), true);
    publishEvents(context.object(), List.of(TopologyConditions.note(step, Optional.empty())));
    priority.yieldToClients();
    Duration delay = requeue.afterStep(step);
    // A proxy is notified of the next change. Until then, observing it only takes CPU time.
    return delay.isZero() && priority.isRerouting() ? RequeuePolicy.FOLLOWER_INTERVAL : delay;
  }

  private Duration delayWhenIdle(ReconcileResult result, Optional<Instant> deadline) {
    lastFailure = null;
    return result.nodes().hasReachableNodeWithoutPod()
        ? delayDuringOperation(deadline)
        : requeue.afterIdle(result.isHealthyAndIdle(), deadline, now());
  }

  private Duration delayDuringOperation(Optional<Instant> deadline) {
    lastFailure = null;
    return requeue.duringOperation(deadline, now());
  }

  private Duration delayAfterFailure(TopologyFailure lastFailure) {
    return switch (lastFailure.kind()) {
      case SPEC -> requeue.afterInvalidSpec(now());
      case INPUT -> requeue.afterIdle(false, Optional.empty(), now());
      case TRANSIENT, FAULT -> requeue.afterFailure();
    };
  }

  private void logFailure(TopologyFailure lastFailure, RuntimeException failure) {
    LOG.warn("topology {}: {}", key, lastFailure.message());
    LOG.debug("topology {}", key, failure);
  }

  /** Writes status if needed, publishes Events, and returns the context with the updated object. */
  private ReconcileContext writeStatus(
      ReconcileContext context, TopologyStatus desiredStatus, List<Note> notes)
      throws StatusConflictException {
    JsonNode before = context.object().status();
    JsonNode after = StatusDocument.render(desiredStatus, before, now());
    if (!statusWriter.write(context.object(), after)) {
      return context;
    }
    var all =
        new ArrayList<>(
            TopologyConditions.transitions(
                StatusDocument.conditions(before), StatusDocument.conditions(after)));
    all.addAll(notes);
    publishEvents(context.object(), all);
    return new ReconcileContext(
        statusWriter.current().orElse(context.object()), context.topology(), context.memory());
  }

  private void publishEvents(TopologyResource object, List<Note> notes) {
    Instant now = now();
    Events events = dependencies.events();
    priority.runWhenCalm(() -> events.publish(object.raw(), notes, now));
  }

  private Memory readMemory(TopologyResource object) {
    return withMonotonicEpoch(MemoryFields.read(object.status()));
  }

  /** Keeps the epoch from decreasing, even if someone else writes an older status. */
  private Memory withMonotonicEpoch(Memory memory) {
    epoch = Math.max(epoch, memory.epoch());
    return memory.withEpoch(epoch);
  }

  private static Duration since(long nanoTime) {
    return Duration.ofNanos(System.nanoTime() - nanoTime);
  }

  private Instant now() {
    return dependencies.clock().instant();
  }

  private static FailoverObservation observation(ReconcileContext context, ReconcileResult result) {
    return new FailoverObservation(
        context.object().raw(),
        context.topology().kind().name(),
        context.memory(),
        result.report(),
        result.unreachableNodeNames());
  }
}
