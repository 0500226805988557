package io.upm.plugin.redis.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Divides the slots evenly among the masters. Has no side effects. */
final class Quotas {
  private Quotas() {}

  /**
   * Computes the number of slots for each master.
   *
   * @param masters their node IDs
   * @return the counts by node ID; the masters with the most slots get the remainder, so that the
   *     fewest slots move
   */
  static Map<String, Integer> of(List<String> heads, ClusterTable table) {
    var order = new ArrayList<>(heads);
    order.sort(Comparator.comparingInt(id -> -table.of(id).count()));
    var quotas = new HashMap<String, Integer>();
    int over = Slots.COUNT % heads.size();
    for (String id : order) {
      quotas.put(id, Slots.COUNT / heads.size() + (quotas.size() < over ? 1 : 0));
    }
    return quotas;
  }
}
