package io.upm.plugin.redis.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers slots whose migration failed on a key. Each attempt can block two servers, so such a
 * slot is skipped for a while and others are migrated. Redis doesn't report this state, so a
 * restarted runtime finds it by trying again. Thread-safe.
 */
final class BlockedSlots {
  static final Duration RETRY_DELAY = Duration.ofMinutes(15);

  private record Slot(String owner, int number) {}

  private record Reason(String text, Instant until) {}

  private final Map<Slot, Reason> slots = new ConcurrentHashMap<>();

  /**
   * Blocks slots for the retry delay.
   *
   * @param owner the node ID of the slots' owner
   * @param reasons the key and the owner's error, by slot
   */
  void add(String owner, Map<Integer, String> reasons, Instant now) {
    reasons.forEach(
        (slot, text) -> slots.put(new Slot(owner, slot), new Reason(text, now.plus(RETRY_DELAY))));
  }

  /** Returns the reasons for these owners' blocked slots, by slot. */
  Map<Integer, String> of(Collection<String> owners, Instant now) {
    slots.values().removeIf(reason -> !reason.until().isAfter(now));
    var blocked = new TreeMap<Integer, String>();
    slots.forEach((slot, reason) -> {
      if (owners.contains(slot.owner())) {
        blocked.put(slot.number(), reason.text());
      }
    });
    return blocked;
  }
}
