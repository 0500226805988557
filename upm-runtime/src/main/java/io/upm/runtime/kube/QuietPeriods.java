package io.upm.runtime.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Postpones a namespace's other reconciliations while clients wait for a new primary. Each report
 * of an agent would otherwise start several of them, and they need more CPU time than the change of
 * the primary itself. Thread-safe.
 */
public final class QuietPeriods {
  private final Duration limit;
  private final Map<String, Long> endNanos = new HashMap<>();
  private final List<String> running = new ArrayList<>();

  /**
   * @param limit the length of a period
   */
  public QuietPeriods(Duration limit) {
    this.limit = limit;
  }

  /**
   * Does nothing until as much time as a period has passed since the last one, so that many
   * failovers starve nothing.
   */
  public synchronized void begin(String namespace) {
    long now = System.nanoTime();
    endNanos.values().removeIf(end -> now - end > limit.toNanos());
    endNanos.putIfAbsent(namespace, now + limit.toNanos());
  }

  public synchronized boolean isQuiet(String namespace) {
    return remainingNanos(namespace) > 0;
  }

  /**
   * Like {@link #begin}, but first lets the running reconciliations end, because no client waits
   * yet.
   */
  public synchronized void beginWhenIdle(String namespace) throws InterruptedException {
    boolean wasQuiet = isQuiet(namespace);
    begin(namespace);
    if (wasQuiet || !isQuiet(namespace)) {
      return;
    }
    long deadline = System.nanoTime() + limit.toNanos() / 2;
    while (running.contains(namespace) && deadline - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
    }
    endNanos.put(namespace, System.nanoTime() + limit.toNanos());
  }

  private synchronized void enter(String namespace) {
    running.add(namespace);
  }

  private synchronized void leave(String namespace) {
    running.remove(namespace);
    notifyAll();
  }

  private synchronized long remainingNanos(String namespace) {
    Long end = endNanos.get(namespace);
    return end == null ? 0 : end - System.nanoTime();
  }

  /** Returns a reconciler that observes these periods. */
  public <R extends HasMetadata> Reconciler<R> around(Reconciler<R> reconciler) {
    return new Reconciler<>() {
      @Override
      public UpdateControl<R> reconcile(R object, Context<R> context) throws Exception {
        String namespace = Objects.toString(object.getMetadata().getNamespace(), "");
        Duration delay =
            context.isPrimaryResourceDeleted()
                ? Duration.ZERO
                : Duration.ofNanos(remainingNanos(namespace));
        // Unlike waiting, this keeps the worker free, and the reconciler gets a current object.
        if (delay.isPositive()) {
          return UpdateControl.<R>noUpdate().rescheduleAfter(delay.plusMillis(1));
        }
        enter(namespace);
        try {
          return reconciler.reconcile(object, context);
        } finally {
          leave(namespace);
        }
      }

      @Override
      public List<EventSource<?, R>> prepareEventSources(EventSourceContext<R> context) {
        return reconciler.prepareEventSources(context);
      }

      @Override
      public ErrorStatusUpdateControl<R> updateErrorStatus(
          R object, Context<R> context, Exception failure) {
        return reconciler.updateErrorStatus(object, context, failure);
      }
    };
  }
}
