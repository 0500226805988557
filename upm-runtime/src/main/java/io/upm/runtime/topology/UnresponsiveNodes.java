package io.upm.runtime.topology;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Tracks which nodes don't answer, and since when. For a while after a node stops answering,
 * observations don't wait for it, because clients may be waiting for a failover. After that it gets
 * the full timeout again, because it may be distant or slow. Not thread-safe.
 */
final class UnresponsiveNodes {
  static final Duration SHORT_TIMEOUT_PERIOD = Duration.ofSeconds(15);

  /** Within this time, an agent reports a frozen engine, and its link fails in a partition. */
  static final Duration AGENT_DETECTION_TIME = Duration.ofSeconds(4);

  private final InstantSource clock;
  private final Map<String, Instant> since = new HashMap<>();

  UnresponsiveNodes(InstantSource clock) {
    this.clock = clock;
  }

  /** Returns the nodes that stopped answering recently. */
  Set<String> recent() {
    return stoppedWithin(SHORT_TIMEOUT_PERIOD);
  }

  /**
   * Returns the nodes that the next observation doesn't wait for. A node that is only slow isn't
   * among them, because it could never log in again within the short timeout. It counts as slow if
   * its agent finds it alive, and either has had time to notice a failure, or no node answers.
   *
   * @param alive whether a node's agent is connected, and reports that the engine responds
   */
  Set<String> notAwaited(Set<String> all, Predicate<String> alive) {
    Set<String> recent = recent();
    Set<String> suspects = recent.containsAll(all) ? Set.of() : stoppedWithin(AGENT_DETECTION_TIME);
    return recent.stream()
        .filter(name -> suspects.contains(name) || !alive.test(name))
        .collect(Collectors.toUnmodifiableSet());
  }

  private Set<String> stoppedWithin(Duration period) {
    Instant cutoff = clock.instant().minus(period);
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
