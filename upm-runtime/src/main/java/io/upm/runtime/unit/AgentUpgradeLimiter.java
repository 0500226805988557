package io.upm.runtime.unit;

import io.upm.runtime.agent.UnitKey;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Limits concurrent agent upgrades to one in each set and a few in total. A failed upgrade keeps
 * its slot, so a broken image reaches only a few Pods. Thread-safe.
 */
final class AgentUpgradeLimiter {
  /** The limit across all sets. */
  static final int MAX_CONCURRENT = 10;

  private final Map<UnitKey, UnitKey> holders = new HashMap<>();
  private final Set<UnitKey> waiting = new HashSet<>();
  private final Consumer<UnitKey> requestReconcile;

  /**
   * Creates a limiter.
   *
   * @param requestReconcile called for each waiting Unit when a slot is released
   */
  AgentUpgradeLimiter(Consumer<UnitKey> requestReconcile) {
    this.requestReconcile = requestReconcile;
  }

  /** Returns whether the Unit has a slot. If not, it is notified when one is released. */
  synchronized boolean tryAcquire(UnitKey set, UnitKey unit) {
    UnitKey holder = holders.get(set);
    if (unit.equals(holder)) {
      return true;
    }
    if (holder != null || holders.size() >= MAX_CONCURRENT) {
      waiting.add(unit);
      return false;
    }
    hold(set, unit);
    return true;
  }

  /**
   * Gives a slot to an upgrade that has already started, for example before the runtime restarted.
   */
  synchronized void hold(UnitKey set, UnitKey unit) {
    waiting.remove(unit);
    holders.putIfAbsent(set, unit);
  }

  /** Releases the Unit's slot, if it has one. */
  void release(UnitKey unit) {
    List<UnitKey> next;
    synchronized (this) {
      waiting.remove(unit);
      if (!holders.values().remove(unit)) {
        return;
      }
      next = List.copyOf(waiting);
      waiting.clear();
    }
    next.forEach(requestReconcile);
  }
}
