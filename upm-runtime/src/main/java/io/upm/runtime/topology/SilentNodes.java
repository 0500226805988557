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
final class SilentNodes {
  static final Duration WHILE = Duration.ofSeconds(15);

  private final InstantSource clock;
  private final Map<String, Instant> since = new HashMap<>();

  SilentNodes(InstantSource clock) {
    this.clock = clock;
  }

  /** Returns the nodes that stopped answering recently. */
  Set<String> recent() {
    Instant limit = clock.instant().minus(WHILE);
    return since.entrySet().stream()
        .filter(entry -> entry.getValue().isAfter(limit))
        .map(Map.Entry::getKey)
        .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Called after each observation.
   *
   * @param unreachable the nodes that didn't answer
   */
  void note(Set<String> unread) {
    since.keySet().retainAll(unread);
    Instant now = clock.instant();
    unread.forEach(name -> since.putIfAbsent(name, now));
  }
}
