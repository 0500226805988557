package io.upm.runtime.topology;

import io.upm.host.plugin.PluginFault;
import io.upm.runtime.topology.TopologyStatusWriter.StatusConflictException;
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
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out what a topology manager has decided for one object: routes clients, persists the
 * memory or performs a step, and reports the outcome in status. {@link TopologyReconciler} lists
 * the invariants. Not thread-safe.
 */
final class TopologyActor {
  private static final Logger LOG = LoggerFactory.getLogger(TopologyActor.class);

  /** After a longer wait for proxies, the observation is stale and the step is decided again. */
  private static final Duration STALE_AFTER = Duration.ofSeconds(3);

  private final ObjectKey key;
  private final TopologyDependencies dependencies;
  private final Supplier<Collection<String>> objectNames;
  private final ReportRegistry.Subscription subscription;
  private final TopologyObserver observer;
  private final ClientPriority priority;
  private final TopologyPublisher publisher;
  private final RequeuePolicy requeue;
  private final NodeActions actions;
  private final FailoverRecorder failoverRecorder;
  private @Nullable TopologyFailure lastFailure;
  private long epoch;

  /**
   * @param objectNames the names of all objects of this kind in the namespace
   */
  TopologyActor(
      ObjectKey key,
      TopologyDependencies dependencies,
      Supplier<Collection<String>> objectNames,
      ReportRegistry.Subscription subscription,
      TopologyObserver observer,
      ClientPriority priority,
      TopologyPublisher publisher,
      RequeuePolicy requeue) {
    this.key = key;
    this.dependencies = dependencies;
    this.objectNames = objectNames;
    this.subscription = subscription;
    this.observer = observer;
    this.priority = priority;
    this.publisher = publisher;
    this.requeue = requeue;
    this.actions = new NodeActions(dependencies);
    this.failoverRecorder =
        new FailoverRecorder(dependencies.caches().records(), dependencies.clock());
  }

  /** Writes an observation to status before acting on it, and returns the updated context. */
  ReconcileContext reportObserved(ReconcileContext context, ReconcileResult result)
      throws StatusConflictException {
    return publisher.writeStatus(
        context,
        TopologyConditions.observed(context, result, List.of(), Optional.ofNullable(lastFailure)),
        List.of());
  }

  /** Reports a failure of the spec or the plugin, and returns the delay until the next attempt. */
  Duration reportUnobserved(ReconcileContext context, RuntimeException cause)
      throws StatusConflictException {
    TopologyFailure failure =
        TopologyFailure.of(cause, context.topology().plugin(), Optional.empty());
    logFailure(failure, cause);
    subscription.invalidate(failure.message());
    publisher.writeStatus(
        context,
        TopologyConditions.unobserved(context.object(), context.memory(), failure),
        List.of());
    return delayAfterFailure(failure);
  }

  /**
   * Updates the routing and carries out the decision. Returns the delay until the next
   * reconciliation.
   */
  Duration routeAndAct(ReconcileContext context, ReconcileResult result)
      throws InterruptedException, StatusConflictException {
    failoverRecorder.onObserved(observation(context, result), result.decision());
    if (result.endpoints().isEmpty() || !result.services().enabled()) {
      return actUnlessPaused(context, result, List.of());
    }
    ServiceRouter.Request request =
        new RoutingRequestFactory(context, result)
            .request(objectNames.get(), lastFailure != null, now());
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
      publisher.writeStatus(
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
        publisher.writeStatus(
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
        publisher.writeStatus(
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
    publisher.writeStatus(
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
                    || (!context.object().ready() && publisher.hasJustWritten(context.object())))
            ? context
            : publisher.writeStatus(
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
      publisher.writeStatus(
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
    publisher.publishEvents(
        context.object(), List.of(TopologyConditions.note(step, Optional.empty())));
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

  Memory readMemory(TopologyResource object) {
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
