package io.upm.testkit.simulation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The simulated network: which processes run, and which links deliver packets. A link that was cut
 * twice must be healed twice.
 */
public final class Network {
  private record Link(String from, String to) {}

  private final Map<Link, Integer> cuts = new HashMap<>();
  private final Map<String, Integer> frozen = new HashMap<>();
  private final Set<String> down = new HashSet<>();

  /** Whether the process exists, even if it is paused. */
  public boolean isUp(String place) {
    return !down.contains(place);
  }

  /** Whether the process exists and isn't paused. */
  public boolean runs(String place) {
    return !down.contains(place) && !frozen.containsKey(place);
  }

  /** Whether packets from one running process reach another running one. */
  public boolean carries(String from, String to) {
    return runs(from) && runs(to) && !cuts.containsKey(new Link(from, to));
  }

  /** Whether the two can open a connection. */
  public boolean connects(String one, String other) {
    return carries(one, other) && !cuts.containsKey(new Link(other, one));
  }

  /** Whether a connection is refused: the target's host is reachable, but its process is down. */
  public boolean refuses(String from, String to) {
    return down.contains(to)
        && !cuts.containsKey(new Link(from, to))
        && !cuts.containsKey(new Link(to, from));
  }

  /**
   * Stops or starts a process. Use it for what nodes do by themselves; faults cover everything
   * else.
   */
  public void setUp(String place, boolean up) {
    if (up) {
      down.remove(place);
    } else {
      down.add(place);
    }
  }

  void freeze(String place) {
    frozen.merge(place, 1, Integer::sum);
  }

  void thaw(String place) {
    decrement(frozen, place);
  }

  void cut(String from, String to) {
    cuts.merge(new Link(from, to), 1, Integer::sum);
  }

  void heal(String from, String to) {
    decrement(cuts, new Link(from, to));
  }

  private static <K> void decrement(Map<K, Integer> counts, K key) {
    counts.computeIfPresent(key, (same, count) -> count > 1 ? count - 1 : null);
  }
}
