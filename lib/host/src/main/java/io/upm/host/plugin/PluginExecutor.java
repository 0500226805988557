package io.upm.host.plugin;

import io.upm.host.archive.PluginKey;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the code of one plugin build in a shared process, on dedicated threads, with timeouts and a
 * log rate limit.
 */
final class PluginExecutor {
  private static final ScopedValue<PluginExecutor> CURRENT = ScopedValue.newInstance();

  /** Interval between two samples of the carriers' CPU time. */
  private static final Duration CPU_SAMPLE_INTERVAL = Duration.ofSeconds(1);

  private final PluginKey key;
  private final Containment limits;
  private final Runnable onMisbehavior;
  private final PluginThreads threads;
  private final Semaphore slowCallPermits;
  private final LogRateLimiter log;
  private final Set<Run<?>> abandoned = ConcurrentHashMap.newKeySet();

  /**
   * @param onMisbehavior called when the result of {@link #misbehavior} may have changed
   */
  PluginExecutor(PluginKey key, Containment limits, Runnable onMisbehavior) {
    this.key = key;
    this.limits = limits;
    this.onMisbehavior = onMisbehavior;
    this.threads = new PluginThreads(key);
    this.slowCallPermits = new Semaphore(limits.maxSlowCalls());
    this.log = new LogRateLimiter(limits.logBurst(), limits.logPerSecond());
  }

  /** A task on one of the plugin's threads. */
  private final class Run<T> {
    private final String operation;
    private final FutureTask<T> task;
    private final Thread thread;

    Run(String operation, Supplier<T> work) {
      this.operation = operation;
      this.task = new FutureTask<>(() -> runAsPlugin(work));
      this.thread = threads.unstarted("plugin-" + key.id() + "-" + operation, this::run);
    }

    private void run() {
      try {
        task.run();
      } finally {
        if (abandoned.remove(this)) {
          onMisbehavior.run();
        }
      }
    }

    /** Waits for the result. If that takes long, samples the carriers' CPU time twice. */
    T await(Duration limit) throws TimeoutException, InterruptedException {
      Duration remaining = limit;
      for (Duration interval : List.of(limits.fastCall(), CPU_SAMPLE_INTERVAL)) {
        if (remaining.compareTo(interval) > 0) {
          try {
            return get(interval);
          } catch (TimeoutException e) {
            threads.sampleCpu();
            remaining = remaining.minus(interval);
          }
        }
      }
      return get(remaining);
    }

    private T get(Duration limit) throws TimeoutException, InterruptedException {
      try {
        return task.get(Math.max(limit.toNanos(), 0), TimeUnit.NANOSECONDS);
      } catch (ExecutionException e) {
        throw unchecked(e.getCause());
      }
    }

    /** Interrupts the task and stops waiting for it. */
    StuckCallException abandon(Duration after) {
      threads.sampleCpu();
      abandoned.add(this);
      thread.interrupt();
      // The task may have finished, and checked whether it was abandoned, just before it was added.
      if (!running()) {
        abandoned.remove(this);
      }
      onMisbehavior.run();
      return StuckCallException.after(after, key, operation, this::running);
    }

    boolean running() {
      return !task.isDone();
    }
  }

  /** Returns the executor whose plugin code is running on this thread. */
  static Optional<PluginExecutor> current() {
    return CURRENT.isBound() ? Optional.of(CURRENT.get()) : Optional.empty();
  }

  boolean isCurrent() {
    return CURRENT.isBound() && CURRENT.get() == this;
  }

  /** Runs work on this thread, and attributes it to the plugin. */
  <T> T runAsPlugin(Supplier<T> work) {
    return ScopedValue.where(CURRENT, this).call(work::get);
  }

  /**
   * Runs a short call from any host thread.
   *
   * @throws StuckCallException if it times out, or too many abandoned calls are still running
   */
  <T> T call(String operation, Supplier<T> work) throws InterruptedException {
    rejectIfTooManyAbandoned(operation);
    Run<T> run = start(operation, work);
    try {
      return awaitWithSlowCallLimit(run);
    } catch (InterruptedException e) {
      run.thread.interrupt();
      throw e;
    }
  }

  /**
   * Runs work that calls the plugin, with its own timeout.
   *
   * @throws StuckCallException if it times out
   */
  <T> T within(String operation, Duration limit, Supplier<T> work) throws InterruptedException {
    Run<T> run = start(operation, work);
    try {
      return run.await(limit);
    } catch (TimeoutException e) {
      throw run.abandon(limit);
    } catch (InterruptedException e) {
      run.thread.interrupt();
      throw e;
    }
  }

  /** Describes the plugin's misbehavior. The text is stable while the cause lasts. */
  Optional<String> misbehavior() {
    var findings = new TreeSet<String>();
    if (!abandoned.isEmpty()) {
      findings.add(describeAbandoned());
    }
    if (log.hasDroppedRecently()) {
      findings.add("it exceeds its log rate limit, so part of its log is dropped");
    }
    return findings.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", findings));
  }

  /** Returns whether the plugin may log this many bytes now. */
  boolean mayLog(int bytes) {
    boolean before = log.hasDroppedRecently();
    boolean allowed = log.tryAcquire(bytes);
    if (!allowed && !before) {
      onMisbehavior.run();
    }
    return allowed;
  }

  private <T> T awaitWithSlowCallLimit(Run<T> run) throws InterruptedException {
    try {
      return run.await(limits.fastCall());
    } catch (TimeoutException e) {
      threads.sampleCpu();
      if (!slowCallPermits.tryAcquire()) {
        throw run.abandon(limits.fastCall());
      }
    }
    try {
      return run.await(limits.call().minus(limits.fastCall()));
    } catch (TimeoutException e) {
      throw run.abandon(limits.call());
    } finally {
      slowCallPermits.release();
    }
  }

  private <T> Run<T> start(String operation, Supplier<T> work) {
    var run = new Run<>(operation, work);
    run.thread.start();
    return run;
  }

  private void rejectIfTooManyAbandoned(String operation) {
    if (abandoned.size() >= limits.maxAbandonedCalls()) {
      throw StuckCallException.refused(
          key,
          operation,
          describeAbandoned(),
          () -> abandoned.size() >= limits.maxAbandonedCalls());
    }
  }

  private String describeAbandoned() {
    var operations = new TreeSet<String>();
    abandoned.forEach(run -> operations.add(run.operation));
    return "calls are still running although they were interrupted: "
        + String.join(", ", operations);
  }

  /** Calls throw only unchecked exceptions, because {@link LoadedPlugin} wraps the others. */
  private static RuntimeException unchecked(@Nullable Throwable failure) {
    if (failure instanceof Error error) {
      throw error;
    }
    return failure instanceof RuntimeException e ? e : new IllegalStateException(failure);
  }
}
