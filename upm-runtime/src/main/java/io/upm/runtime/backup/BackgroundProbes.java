package io.upm.runtime.backup;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Runs probes in the background, and keeps each result until it is collected or has expired. Nobody
 * collects the result for an object that was changed or deleted during its probe.
 */
final class BackgroundProbes<T> {
  private final Map<String, CompletableFuture<T>> probes = new ConcurrentHashMap<>();
  private final Duration resultRetention;

  BackgroundProbes(Duration resultRetention) {
    this.resultRetention = resultRetention;
  }

  /** Starts the probe unless the key has one, and returns its result once it has ended. */
  Optional<T> poll(String key, Supplier<T> probe) {
    CompletableFuture<T> running = probes.computeIfAbsent(key, _ -> start(key, probe));
    if (!running.isDone()) {
      return Optional.empty();
    }
    probes.remove(key, running);
    return Optional.of(running.join());
  }

  private CompletableFuture<T> start(String key, Supplier<T> probe) {
    CompletableFuture<T> started = CompletableFuture.supplyAsync(probe, Thread::startVirtualThread);
    var _ =
        started.whenCompleteAsync(
            (_, _) -> probes.remove(key, started),
            CompletableFuture.delayedExecutor(resultRetention.toMillis(), TimeUnit.MILLISECONDS));
    return started;
  }

  boolean isEmpty() {
    return probes.isEmpty();
  }
}
