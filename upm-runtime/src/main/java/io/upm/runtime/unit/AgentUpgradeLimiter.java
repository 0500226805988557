package io.upm.runtime.unit;

import io.upm.runtime.agent.UnitKey;
import io.upm.runtime.rollout.RolloutSlots;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Gives agent upgrades their {@link RolloutSlots}, and notifies the Units that wait for one. A
 * failed upgrade keeps its slot, so a broken image reaches only a few Pods. Thread-safe.
 */
final class AgentUpgradeLimiter {
  /** The limit across all sets. */
  static final int MAX_CONCURRENT = 10;

  private final RolloutSlots slots = new RolloutSlots(MAX_CONCURRENT);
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
    if (slots.tryAcquire(set, unit)) {
      waiting.remove(unit);
      return true;
    }
    waiting.add(unit);
    return false;
  }

  /**
   * Gives a slot to an upgrade that has already started, for example before the runtime restarted.
   */
  synchronized void hold(UnitKey set, UnitKey unit) {
    waiting.remove(unit);
    slots.hold(set, unit);
  }

  /** Releases the Unit's slot, if it has one. */
  void release(UnitKey unit) {
    List<UnitKey> next;
    synchronized (this) {
      waiting.remove(unit);
      if (!slots.release(unit)) {
        return;
      }
      next = List.copyOf(waiting);
      waiting.clear();
    }
    next.forEach(requestReconcile);
  }
}
