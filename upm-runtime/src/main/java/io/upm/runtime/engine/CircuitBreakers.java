package io.upm.runtime.engine;

import io.upm.host.archive.PluginKey;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Holds the circuit breaker of each plugin build. */
final class CircuitBreakers {
  private final Map<PluginKey, CircuitBreaker> breakers = new ConcurrentHashMap<>();
  private final List<Consumer<PluginKey>> listeners = new CopyOnWriteArrayList<>();

  CircuitBreaker of(PluginKey key) {
    return breakers.computeIfAbsent(key, one -> new CircuitBreaker(() -> tripped(one)));
  }

  /** Calls the listener when a build's breaker trips. */
  void onTrip(Consumer<PluginKey> listener) {
    listeners.add(listener);
  }

  private void tripped(PluginKey key) {
    listeners.forEach(listener -> listener.accept(key));
  }
}
