package io.upm.plugin.redis.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Divides the slots evenly among the masters. Has no side effects. */
final class SlotQuotas {
  private SlotQuotas() {}

  /**
   * Computes the number of slots for each master.
   *
   * @param masters their node IDs
   * @return the counts by node ID; the masters with the most slots get the remainder, so that the
   *     fewest slots move
   */
  static Map<String, Integer> of(List<String> masters, SlotOwnership table) {
    var order = new ArrayList<>(masters);
    order.sort(Comparator.comparingInt(id -> -table.of(id).count()));
    var quotas = new HashMap<String, Integer>();
    int remainder = Slots.COUNT % masters.size();
    for (String id : order) {
      quotas.put(id, Slots.COUNT / masters.size() + (quotas.size() < remainder ? 1 : 0));
    }
    return quotas;
  }
}
