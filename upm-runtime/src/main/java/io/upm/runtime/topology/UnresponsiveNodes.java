package io.upm.runtime.topology;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tracks which nodes don't answer, and since when. For a while after a node stops answering,
 * observations don't wait for it, because clients may be waiting for a failover. After that it gets
 * the full timeout again, because it may be distant or slow. Not thread-safe.
 */
final class UnresponsiveNodes {
  static final Duration SHORT_TIMEOUT_PERIOD = Duration.ofSeconds(15);

  private final InstantSource clock;
  private final Map<String, Instant> since = new HashMap<>();

  UnresponsiveNodes(InstantSource clock) {
    this.clock = clock;
  }

  /** Returns the nodes that stopped answering recently. */
  Set<String> recent() {
    Instant cutoff = clock.instant().minus(SHORT_TIMEOUT_PERIOD);
    return since.entrySet().stream()
        .filter(entry -> entry.getValue().isAfter(cutoff))
        .map(Map.Entry::getKey)
        .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Called after each observation.
   *
   * @param unreachable the nodes that didn't answer
   */
  void update(Set<String> unreachable) {
    since.keySet().retainAll(unreachable);
    Instant now = clock.instant();
    unreachable.forEach(name -> since.putIfAbsent(name, now));
  }
}
