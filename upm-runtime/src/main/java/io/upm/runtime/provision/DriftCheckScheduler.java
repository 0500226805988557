package io.upm.runtime.provision;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/**
 * Schedules the periodic comparison of declared objects with their engines. Each comparison is a
 * GrpcCall, so objects that are due get time slots at a fixed rate, in the order of their requests.
 * With thousands of objects the interval grows, but the load on the API server does not.
 * Thread-safe.
 */
final class DriftCheckScheduler {
  /** The minimum time between two comparisons of one object. */
  static final Duration INTERVAL = Duration.ofMinutes(5);

  /** The time between two consecutive slots. */
  static final Duration SLOT_SPACING = Duration.ofSeconds(2);

  private final Map<String, Slot> slots = new HashMap<>();
  private Instant nextFree = Instant.MIN;

  private record Slot(Instant applied, Instant at) {}

  /**
   * Returns when to ask again, or to compare if that time has come. An object keeps its slot until
   * it has been applied again.
   *
   * @param applied when the object was last applied
   */
  synchronized Instant next(String uid, Instant applied, Instant now) {
    Instant due = applied.plus(INTERVAL);
    if (now.isBefore(due)) {
      return due;
    }
    Slot slot = slots.get(uid);
    if (slot == null || !slot.applied().equals(applied)) {
      slot = new Slot(applied, nextFree.isAfter(now) ? nextFree : now);
      slots.put(uid, slot);
      nextFree = slot.at().plus(SLOT_SPACING);
    }
    return slot.at();
  }

  synchronized void forget(String uid) {
    slots.remove(uid);
  }
}
